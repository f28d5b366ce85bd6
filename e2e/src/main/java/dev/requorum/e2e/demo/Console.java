package dev.requorum.e2e.demo;

import dev.requorum.fabric8.status.RecoveryStatus;
import dev.requorum.ports.Reason;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/** Prints the lines of the demo: time since its start, phase, what happens. */
final class Console implements Watcher<EtcdCluster> {
  private static final String RESET = "\u001b[0m";
  private static final String DIM = "\u001b[2m";

  /** Steps in between, which say little to a newcomer. */
  private static final Set<Reason> IN_BETWEEN =
      Set.of(
          Reason.FENCING,
          Reason.ADOPTING,
          Reason.VERIFYING,
          Reason.DISCARDING_VOLUME,
          Reason.STARTING_LEARNER,
          Reason.RESIZING,
          Reason.LEARNER_CATCHING_UP,
          Reason.SEALING);

  private static final Duration SILENCE = Duration.ofSeconds(15);

  private final boolean coloured = System.getenv("DEMO_COLOUR") != null;
  private final Instant start = Instant.now();
  private Instant lastLine = start;
  private String lastTransition = "";
  private String awaited = "the control plane";

  /** Something that the demo does. */
  synchronized void step(String what) {
    line("demo", what);
  }

  /** Something that the demo waits for. It is printed only after a long silence. */
  synchronized void waitFor(String what) {
    awaited = what;
  }

  /** Repeat this, so that a long wait does not look like a hang. */
  synchronized void remind() {
    if (lastLine.plus(SILENCE).isBefore(Instant.now())) {
      step("Still waiting for " + awaited);
    }
  }

  /** Prints each transition that the operator records. */
  @Override
  public synchronized void eventReceived(Action action, EtcdCluster cluster) {
    RecoveryStatus recovery = cluster.getStatus() == null ? null : cluster.getStatus().recovery;
    if (recovery == null || recovery.phase == null) {
      return;
    }
    String transition = recovery.phase + "/" + recovery.step + "/" + recovery.reason;
    if (!transition.equals(lastTransition)
        && IN_BETWEEN.stream().map(Reason::word).noneMatch(word -> word.equals(recovery.reason))) {
      line(recovery.phase, String.valueOf(recovery.message));
    }
    lastTransition = transition;
  }

  @Override
  public void onClose(WatcherException cause) {
    step("Further transitions are not shown: " + cause.getMessage());
  }

  synchronized void failure(String text) {
    System.out.println(paint("\u001b[31;1m", text));
  }

  synchronized void headline(String text) {
    System.out.println();
    System.out.println(paint("\u001b[1m", text));
  }

  private void line(String phase, String text) {
    lastLine = Instant.now();
    String time = "%6.1f s".formatted(Duration.between(start, lastLine).toMillis() / 1000.0);
    System.out.printf(
        "%s  %s  %s%n", paint(DIM, time), paint(colour(phase), "%-10s".formatted(phase)), text);
  }

  private static String colour(String phase) {
    return switch (phase) {
      case "Detecting" -> "\u001b[33m";
      case "Rebuilding" -> "\u001b[35m";
      case "ScalingOut" -> "\u001b[36m";
      case "Completed" -> "\u001b[32m";
      default -> DIM;
    };
  }

  private String paint(String code, String text) {
    return coloured ? code + text + RESET : text;
  }
}
