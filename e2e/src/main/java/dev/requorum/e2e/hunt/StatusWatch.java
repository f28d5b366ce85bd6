package dev.requorum.e2e.hunt;

import dev.requorum.e2e.clients.Loss;
import dev.requorum.e2e.fixture.Repeater;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.fabric8.status.IncidentStatus;
import dev.requorum.fabric8.status.RecoveryStatus;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reads the status of a recovery all through a round: when each incident was reported, and what the
 * operator may never take back.
 */
final class StatusWatch implements AutoCloseable {
  private final TestCluster cluster;
  private final Map<String, Long> detectedAt = new HashMap<>();
  private final Map<String, Long> committedAt = new HashMap<>();
  private final Map<String, String> accounts = new HashMap<>();
  private final Set<String> violations = new TreeSet<>();
  private final Repeater looks;
  private int attempts;

  StatusWatch(TestCluster cluster) {
    this.cluster = cluster;
    looks = new Repeater(Duration.ofMillis(150), this::look);
  }

  /** Returns all incidents, oldest first. */
  private synchronized List<IncidentStatus> look() {
    RecoveryStatus status = cluster.recovery();
    long now = System.nanoTime();
    int before = attempts;
    attempts = Objects.requireNonNullElse(status.attempts, 0);
    require(attempts >= before, "attempts went from %d to %d", before, attempts);
    var incidents =
        Stream.concat(status.history.stream(), Stream.of(status))
            .filter(incident -> incident.id != null)
            .toList();
    for (IncidentStatus incident : incidents) {
      detectedAt.putIfAbsent(incident.id, now);
      if (incident.startedAt != null) {
        committedAt.putIfAbsent(incident.id, now);
      }
      if (incident.dataLoss != null) {
        String account = Serialization.asJson(incident.dataLoss);
        String first = accounts.computeIfAbsent(incident.id, id -> account);
        require(first.equals(account), "the account %s became %s", first, account);
      }
    }
    return incidents;
  }

  private Stream<IncidentStatus> withLoss() {
    return look().stream().filter(incident -> incident.dataLoss != null);
  }

  /** The accounts of all losses up to now, oldest first. */
  synchronized List<Loss> losses() {
    return withLoss()
        .filter(i -> i.dataLoss.clusterIdAfter != null)
        .map(i -> Loss.of(i, detectedAt.get(i.id), committedAt.get(i.id)))
        .toList();
  }

  /** Empty if no report was taken back, each rebuild was counted, and each loss announced once. */
  synchronized List<String> violations() {
    long begun = look().stream().filter(incident -> incident.startedAt != null).count();
    require(begun == attempts, "%d rebuilds were begun, but %d are counted", begun, attempts);
    List<String> losses = withLoss().map(incident -> incident.dataLoss.message).sorted().toList();
    cluster.await("each loss is announced", () -> announced().containsAll(losses));
    require(announced().equals(losses), "the losses %s were announced as %s", losses, announced());
    return List.copyOf(violations);
  }

  private List<String> announced() {
    return cluster.events("PossibleDataLoss").stream().map(Event::getMessage).sorted().toList();
  }

  private void require(boolean holds, String otherwise, Object... arguments) {
    if (!holds) {
      violations.add(otherwise.formatted(arguments));
    }
  }

  @Override
  public void close() {
    looks.close();
  }
}
