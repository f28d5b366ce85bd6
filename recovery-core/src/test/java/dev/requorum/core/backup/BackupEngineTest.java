package dev.requorum.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.core.model.Look;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.BackupOrder;
import dev.requorum.ports.backup.BackupPods;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.BackupTry;
import dev.requorum.ports.backup.BackupTry.Starting;
import dev.requorum.ports.backup.BackupTry.Stored;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The engine of backups")
class BackupEngineTest extends BackupFixture implements BackupPods {

  private final BackupEngine engine = new BackupEngine(this, () -> NOW.plusMillis(500));
  private final List<String> calls = new ArrayList<>();
  private Outcome started = Outcome.done();
  private String failingCall = "";

  @Test
  @DisplayName(
      "starts a try at a whole second, completes its start, and discards it once its result is stored")
  void lifeOfATry() {
    turn(due());
    current = Optional.of(attempt(new Starting(Optional.empty())));
    turn(due());
    current = Optional.of(attempt(new Stored(backup(0), Optional.empty())));
    BackupTurn ended = turn(due());
    turn(ended.record());

    assertThat(calls).containsExactly("start " + NOW, "complete try", "discard try");
    assertThat(ended.condition().message()).startsWith("The last backup is from " + NOW);
    assertThat(ended.failure()).isEmpty();
  }

  @Test
  @DisplayName("counts a pod that is refused as a failed try")
  void refused() {
    started = Outcome.refused("exceeded quota");

    assertThat(turn(due()).record().failure()).contains("exceeded quota");
  }

  @ParameterizedTest
  @ValueSource(strings = {"find", "start"})
  @DisplayName("reports a call that failed, and counts no try")
  void callFails(String call) {
    failingCall = call;

    BackupTurn turn = turn(due());

    assertThat(turn.failure()).isPresent();
    assertThat(turn.record()).isEqualTo(due());
    assertThat(calls).isEmpty();
  }

  @Test
  @DisplayName("ends the try of a cluster that gets no more backups")
  void stops() {
    current = Optional.of(attempt(new Starting(Optional.empty())));

    engine.stop(Look.CLUSTER);

    assertThat(calls).containsExactly("discard try");
  }

  @Test
  @DisplayName("takes no interval that is too short for a schedule")
  void shortInterval() {
    assertThat(everySeconds(12).every()).hasSeconds(12);
    assertThatThrownBy(() -> everySeconds(11)).hasMessageStartingWith("every must be 12 s or more");
  }

  private static BackupGoal everySeconds(int seconds) {
    return new BackupGoal(
        Look.CLUSTER, "uid", NOW, Duration.ofSeconds(seconds), HOUR, Fact.known(BUCKET));
  }

  private BackupTurn turn(BackupRecord stored) {
    return engine.turn(goal, stored, cluster, requests);
  }

  private void mayFail(String call) {
    if (call.equals(failingCall)) {
      throw new PortFailure(call, "connection refused");
    }
  }

  @Override
  public Optional<BackupTry> find(ClusterRef of) {
    mayFail("find");
    return current;
  }

  @Override
  public Outcome start(ClusterRef of, BackupOrder order) {
    mayFail("start");
    calls.add("start " + order.at());
    return started;
  }

  @Override
  public void completeStart(ClusterRef of, String uid) {
    calls.add("complete " + uid);
  }

  @Override
  public void discard(ClusterRef of, String uid) {
    calls.add("discard " + uid);
  }
}
