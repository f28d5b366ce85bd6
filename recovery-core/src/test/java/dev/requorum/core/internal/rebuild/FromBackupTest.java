package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.rebuild.Rebuilds.DIRECTORY;
import static dev.requorum.core.internal.rebuild.Rebuilds.next;
import static dev.requorum.core.internal.rebuild.Rebuilds.pod;
import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S23")
@DisplayName("S23: the volume of demo-0, to which a backup is restored")
class FromBackupTest {

  private static final Backup BACKUP = new Backup("demo/1", Look.AT.minusSeconds(600), 33);
  private static final RecoveryPlan PLAN =
      with(Recorded.plan(Strategy.RESTORE, 0), "backup", Optional.of(BACKUP));

  @ParameterizedTest(name = "0 {0}")
  @ValueSource(strings = {"stranded", "in an empty zone"})
  @DisplayName("is replaced before if no node can mount it")
  void useless(String phrase) {
    Look look = lost().volume(0, "new").but("0 " + phrase + "; 0 no pod");

    Decision decision = next(look, Recorded.rebuilding(look, Step.STOP, PLAN, 0));

    assertThat(decision.action()).isEqualTo(new Action.ReplaceVolume("demo-0", "new"));
  }

  @Test
  @DisplayName("may be lost meanwhile: the backup is restored again, into another directory")
  void lostMeanwhile() {
    Look look = lost().restore(pod(DIRECTORY, RestoreView.State.SUCCEEDED, ""));
    RecoveryRecord made = Recorded.rebuilding(look, Step.RESTORE, PLAN, 1);

    Decision decision = next(look, made);
    Decision then = next(lost(), decision.next());

    assertThat(decision.action()).isInstanceOf(Action.DiscardRestore.class);
    assertThat(then.next().incident().flatMap(Incident::restore).map(RestoreTry::number))
        .contains(2);
  }

  @Test
  @DisplayName(
      "may be lost after the start: if nothing else is left, the backup is used again, and members"
          + " that come back find their data")
  void lostAfterTheStart() {
    Look look =
        lost()
            .window(0, 1)
            .initialCluster(Optional.of(InitialCluster.sealed().in(Optional.of(DIRECTORY))));
    RecoveryRecord started = Recorded.rebuilding(look, Step.VERIFY, PLAN, 1);

    Decision calledOff = next(look, started);
    Decision pointedBack = next(look.calledOff(Recorded.INCIDENT), calledOff.next());

    assertThat(calledOff.next().incident().orElseThrow().abandoned()).isTrue();
    assertThat(pointedBack.action())
        .isInstanceOfSatisfying(
            Action.WriteInitialCluster.class,
            write -> assertThat(write.content()).isEqualTo(InitialCluster.sealed()));
  }

  @Test
  @DisplayName("is not taken for lost after the start while its PersistentVolume is there")
  void keptAfterTheStart() {
    Look look = lost().window(0, 1).remains(left(Map.of("claim-0", "pvc-claim-0")));

    Decision decision = next(look, Recorded.rebuilding(look, Step.VERIFY, PLAN, 1));

    assertThat(decision.next().incident().orElseThrow().abandoned()).isFalse();
    assertThat(decision.blocked()).isTrue();
  }

  @ParameterizedTest(name = "{0}: {1} ({2})")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 new volume; restoring                       | None           | RESTORING
          0 new volume; 0 stranded; 0 no pod; restoring | DiscardRestore | RESTORING
          0 new volume; 0 claim doomed                  | None           | RESTORING
          1 node silent                                 | CallOff        | MEMBER_UNREACHABLE
          """)
  void meanwhile(String given, String act, Reason reason) {
    Look look =
        Rebuilds.look("stopped; 2 gone; " + given, Strategy.RESTORE).remains(left(Map.of()));
    Decision decision = next(look, Recorded.rebuilding(look, Step.RESTORE, PLAN, 1));
    assertThat(decision.action().getClass().getSimpleName()).isEqualTo(act);
    assertThat(decision.reason()).isEqualTo(reason);
  }

  @Test
  @DisplayName("is recorded as the member's own with the point of no return")
  void adopted() {
    Look look = lost().but("0 new volume").restore(pod(DIRECTORY, RestoreView.State.SUCCEEDED, ""));
    RecoveryRecord after = next(look, Recorded.rebuilding(look, Step.RESTORE, PLAN, 1)).next();
    assertThat(after.lastKnown().member(Look.id(0)).orElseThrow().volumeUid()).contains("new");
  }

  /** All members, and the StatefulSet runs none. */
  private static Look lost() {
    return healthy(3).but("0 1 2 gone").leaderless().window(0, 0).remains(left(Map.of()));
  }

  private static Fact<Remains> left(Map<String, String> volumes) {
    return Fact.known(new Remains(Optional.of(BACKUP), volumes, volumes.keySet()));
  }
}
