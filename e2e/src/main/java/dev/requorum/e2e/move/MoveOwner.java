package dev.requorum.e2e.move;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.fabric8.controlplane.Await;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A person who reads the explanation of a move, and does what it says. */
public final class MoveOwner {
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^(?:Type)? +((?:kubectl|etcdctl) .*)$");

  private final TestCluster cluster;
  private final OldEtcd old;
  private final Consumer<String> shell;
  private String said = "";

  /** The shell runs a command of kubectl. */
  public MoveOwner(TestCluster cluster, OldEtcd old, Consumer<String> shell) {
    this.cluster = cluster;
    this.old = old;
    this.shell = shell;
  }

  public void followUntil(String words) {
    followUntil(words, () -> {});
  }

  /**
   * Follows the usual requests until the explanation has these words.
   *
   * @param atEachStep runs whenever the operator says something new
   */
  public void followUntil(String words, Runnable atEachStep) {
    Await.until(
        "the explanation says: " + words,
        TestCluster.LIMIT,
        () -> {
          String text = explanation();
          if (text.contains(words)) {
            return true;
          }
          String message =
              text.lines().filter(line -> line.startsWith("Operator")).findFirst().orElse("");
          if (!message.equals(said)) {
            said = message;
            System.out.println(
                Instant.now().truncatedTo(ChronoUnit.SECONDS)
                    + " "
                    + cluster.namespace()
                    + " "
                    + message);
            if (message.matches(
                "Operator +Move(Refused|Planned|AwaitsOwner): (?!.*Bring it back).*")) {
              old.follow(message);
              type(text);
            }
            atEachStep.run();
          }
          return false;
        },
        cluster::describe);
  }

  /** Waits until the explanation has these words, and types its commands. */
  public void typeAt(String words) {
    followUntil(words);
    type(explanation());
  }

  public String explanation() {
    return Optional.ofNullable(cluster.status().explanation).map(stored -> stored.text).orElse("");
  }

  private void type(String explanation) {
    for (String command :
        COMMAND.matcher(explanation).results().map(found -> found.group(1)).toList()) {
      if (command.startsWith("etcdctl")) {
        old.etcdctl(command.substring("etcdctl".length()));
      } else {
        shell.accept(command);
      }
    }
  }
}
