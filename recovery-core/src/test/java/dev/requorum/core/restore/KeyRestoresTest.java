package dev.requorum.core.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.database.Quota;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.core.restore.KeyRestoreAnswer.Act;
import dev.requorum.core.restore.RestoreAnswer.Phase;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.keys.KeyPod;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("B09")
@DisplayName("A request for the keys of one prefix")
class KeyRestoresTest extends KeyRestoreFixture {

  @Test
  @DisplayName("starts no pod until the log has its revision, unless it has begun to write")
  void waitsForLog() {
    assertAnswer(
        withoutPod(logBehind(planned())),
        Phase.PENDING,
        Act.NONE,
        "Waiting until all writes up to that moment are stored");
    assertAnswer(withoutPod(planned()), Phase.CHECKING, Act.START, "Starting the pod");
    assertAnswer(withoutPod(logBehind(begun())), Phase.RUNNING, Act.START, "Starting the pod");
  }

  @Test
  @DisplayName("gives its pod all voters, the leader first")
  void members() {
    assertThat(in(planned(), "2 leads").members().keySet())
        .containsExactly("demo-2", "demo-0", "demo-1");
  }

  @Test
  @DisplayName("does not begin to write while the cluster is paused")
  void paused() {
    Turn turn = approved().turn();
    Turn paused = Copy.with(turn, "decision", Copy.with(turn.decision(), "reason", Reason.PAUSED));

    assertAnswer(
        Copy.with(approved(), "turn", paused),
        Phase.PENDING,
        Act.NONE,
        "It is approved. Waiting, because the cluster is paused");
  }

  @Test
  @DisplayName("does not begin to write while etcd has an alarm")
  void alarm() {
    assertAnswer(
        in(approved(), HEALTHY + "; 1 has no space"),
        Phase.PENDING,
        Act.NONE,
        "It is approved. Waiting, because etcd has raised an alarm");
  }

  @Table(
      """
      after 29 s | Waiting for the pod
      after 30 s | Waiting for the pod (connection refused)
      """)
  @DisplayName("says why its pod does not answer once the pod has had 30 seconds to start")
  void silentPod(String look, String message) {
    var silent = with(planned(), new KeyPod.Reading(Optional.of("connection refused")));

    assertThat(KeyRestores.decide(in(silent, look)).message()).isEqualTo(message);
  }

  @Test
  @DisplayName("fails if the keys do not fit beside the largest database, and names the sizes")
  void noRoom() {
    Turn turn = Look.of(HEALTHY).answer(1, "dbSizeInUse", 85L << 20).turn();

    assertAnswer(
        Copy.with(Copy.with(approved(), "turn", turn), "quota", new Quota(100 << 20)),
        Phase.FAILED,
        Act.CLEAN_UP,
        "The keys may take 6 MiB beside the 85 MiB in use, which is too much for the quota of 100 MiB");
  }

  private static KeyRestoreObservation withoutPod(KeyRestoreObservation seen) {
    return Copy.with(seen, "pod", Optional.empty());
  }

  private static KeyRestoreObservation logBehind(KeyRestoreObservation seen) {
    var chain = new LogRecord.Chain(seen.timeline(), "bucket", Look.AT, 10, 19, Look.AT, false);
    return Copy.with(
        seen, "log", Optional.of(Copy.with(LogRecord.empty(), "chain", Optional.of(chain))));
  }
}
