package dev.requorum.e2e.year;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Watches all that a person could read of a cluster: its conditions, explanation and Events. */
final class Shown implements AutoCloseable {

  private static final Set<String> FAILURES =
      Set.of(
          "ActRefused",
          "BackupFailed",
          "BackupOverdue",
          "CertificateUntrusted",
          "EvidenceIncomplete",
          "InvalidSpec",
          "LockedOut",
          "LogBehind",
          "LogBroken",
          "LogNotProven",
          "MemberCorrupt",
          "MemberDamaged",
          "MemberListUnusable",
          "MemberUnhealthy",
          "MemberUnreachable",
          "NameTaken",
          "PortFailed",
          "QuorumLost",
          "QuorumUndetermined",
          "RecoveryAtRisk",
          "RecoveryBlocked");

  private static final Pattern DESTRUCTIVE =
      Pattern.compile(
          "(?im)^.*(volumes? aside|put aside|delete the (node|claim)|start a new cluster).*$");

  /** The first message of each reason, by where it was shown. */
  private final Map<String, String> failures = new TreeMap<>();

  private final Map<String, String> advice = new TreeMap<>();
  private final List<Watch> watches;

  Shown(TestCluster cluster) {
    var events =
        cluster
            .client()
            .v1()
            .events()
            .withField("involvedObject.kind", "EtcdCluster")
            .withField("type", "Warning");
    watches =
        List.of(
            cluster.client().resources(EtcdCluster.class).watch(each(this::note)),
            events.watch(
                each((Event event) -> note("Event", event.getReason(), event.getMessage()))));
  }

  /** What was shown since the last call that a change of this kind does not allow. */
  synchronized List<String> take(Change.Kind kind) {
    Stream<String> wrong =
        switch (kind) {
          case PLANNED -> Stream.concat(failures.values().stream(), advice.values().stream());
          case STOPS_MEMBERS -> advice.values().stream();
          case ACCIDENT -> Stream.empty();
        };
    List<String> all = wrong.toList();
    failures.clear();
    advice.clear();
    return all;
  }

  private synchronized void note(EtcdCluster cluster) {
    if (cluster.getStatus() == null || cluster.getStatus().conditions == null) {
      return;
    }
    for (Condition one : cluster.getStatus().conditions) {
      note(one.getType(), one.getReason(), one.getMessage());
    }
    if (cluster.getStatus().explanation != null) {
      String text = cluster.getStatus().explanation.text;
      DESTRUCTIVE.matcher(text).results().forEach(line -> advice.putIfAbsent(line.group(), text));
    }
  }

  private synchronized void note(String where, String reason, String message) {
    if (FAILURES.contains(reason)) {
      failures.putIfAbsent(where + reason, "%s says %s: %s".formatted(where, reason, message));
    }
  }

  private <T> Watcher<T> each(Consumer<T> take) {
    return new Watcher<>() {
      @Override
      public void eventReceived(Action action, T object) {
        if (action != Action.DELETED) {
          take.accept(object);
        }
      }

      @Override
      public void onClose(WatcherException cause) {
        synchronized (Shown.this) {
          advice.put("watch", "the watch has ended: " + cause);
        }
      }
    };
  }

  @Override
  public void close() {
    watches.forEach(Watch::close);
  }
}
