package dev.requorum.ports.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What each {@link MoveRecords} must do. */
public abstract class MoveRecordsContract {
  protected abstract MoveRecords records();

  protected abstract ClusterRef newCluster();

  @Test
  @DisplayName("A record comes back whole, and is replaced only by a caller that has seen it")
  void replaces() {
    MoveRecords records = records();
    ClusterRef cluster = newCluster();
    OldMember old =
        new OldMember(
            new MemberId(-2),
            "old-0",
            URI.create("https://old-0.example:2380"),
            URI.create("http://old-0.example:2379"));
    MoveRecord first =
        MoveRecord.begin(
            new MoveRecord.Plan(
                "0123",
                "size 3",
                new ClusterId(-1),
                1,
                Map.of("old", Map.of("app.kubernetes.io/name", "etcd"))),
            List.of(old));
    MoveRecord full =
        first
            .withClientsMoved(true)
            .withRemoving(old.id())
            .withLostAt(Optional.of(Instant.parse("2026-01-31T12:00:00.123456789Z")));
    Optional<MoveRecord> seen = Optional.empty();
    for (MoveRecord next : List.of(first, full, full.ended(MoveRecord.Phase.MOVED_IN))) {
      assertThat(records.replace(cluster, seen, next)).isTrue();
      assertThat(records.replace(cluster, seen, first.ended(MoveRecord.Phase.MOVED_BACK)))
          .isFalse();
      seen = records.load(cluster);
      assertThat(seen).contains(next);
    }
  }
}
