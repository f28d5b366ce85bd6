package dev.requorum.e2e.demo;

import dev.requorum.e2e.scenario.Timeline;
import dev.requorum.ports.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the lines of the demo: time since its start, phase, what happens. */
final class Console {

  private static final String RESET = "\u001b[0m";
  private static final String DIM = "\u001b[2m";

  /** Steps in between, which say little to a newcomer. */
  private static final Set<String> IN_BETWEEN =
      Stream.of(
              Reason.FENCING,
              Reason.ADOPTING,
              Reason.VERIFYING,
              Reason.DISCARDING_VOLUME,
              Reason.STARTING_LEARNER,
              Reason.RESIZING,
              Reason.LEARNER_CATCHING_UP,
              Reason.SEALING)
          .map(Reason::word)
          .collect(Collectors.toUnmodifiableSet());

  private static final Duration SILENCE = Duration.ofSeconds(15);

  private final boolean coloured = System.getenv("DEMO_COLOUR") != null;
  private final Instant start = Instant.now();
  private Instant lastLine = start;
  private String awaited = "the control plane";

  Console() {
    remind();
  }

  /** Something that the demo does. */
  synchronized void step(String what) {
    line(Instant.now(), "demo", what);
  }

  /** Something that the demo waits for. It is printed only after a long silence. */
  synchronized void waitFor(String what) {
    awaited = what;
  }

  private synchronized void remind() {
    if (lastLine.plus(SILENCE).isBefore(Instant.now())) {
      step("Still waiting for " + awaited);
    }
    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run).execute(this::remind);
  }

  /** Something that the operator recorded. */
  synchronized void transition(Timeline.Entry entry) {
    if (!IN_BETWEEN.contains(entry.reason())) {
      line(entry.at(), entry.phase().isEmpty() ? "healthy" : entry.phase(), entry.message());
    }
  }

  synchronized void failure(String text) {
    System.out.println(paint("\u001b[31;1m", text));
  }

  synchronized void headline(String text) {
    System.out.println();
    System.out.println(paint("\u001b[1m", text));
  }

  private void line(Instant at, String phase, String text) {
    lastLine = Instant.now();
    String time = "%6.1f s".formatted(Duration.between(start, at).toMillis() / 1000.0);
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
