package dev.requorum.core.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The first members")
class FirstMembersTest {

  private static final Optional<String> TOP = Optional.empty();
  private static final ClusterGoal GOAL =
      new ClusterGoal(new ClusterRef("test", "demo"), 3, ClusterGoal.Scheme.HTTP, Optional.empty());

  @Test
  @DisplayName("of a new cluster all start at once")
  void created() {
    FirstMembers first = new FirstMembers(GOAL, RecoveryRecord.empty(), Set.of(), TOP);

    assertThat(first.window()).isEqualTo(new OrdinalWindow(0, 3));
    assertThat(first.initialCluster(first.window()).state()).isEqualTo(InitialCluster.State.NEW);
    assertThat(first.initialCluster(first.window()).members())
        .containsOnlyKeys("demo-0", "demo-1", "demo-2");
  }

  @Test
  @DisplayName("of a cluster over the volumes of a former one start only on those volumes")
  void madeAgain() {
    FirstMembers first =
        new FirstMembers(GOAL, RecoveryRecord.empty(), Set.of(1, 4), Optional.of("restored"));

    assertThat(first.window()).isEqualTo(new OrdinalWindow(0, 5));
    assertThat(first.initialCluster(first.window()))
        .isEqualTo(InitialCluster.sealed().in(Optional.of("restored")));
  }

  @Test
  @DisplayName("of a cluster that has lived are those that it had, in the directory on record")
  void lived() {
    List<KnownMember> known = Look.of("5 voters; 0 1 3 not a member").knownNow().members();
    RecoveryRecord record =
        RecoveryRecord.empty()
            .withLastKnown(new LastKnown(true, Optional.empty(), known, Optional.of("recorded")));
    FirstMembers first = new FirstMembers(GOAL, record, Set.of(0), TOP);

    assertThat(first.window()).isEqualTo(new OrdinalWindow(2, 3));
    assertThat(first.initialCluster(first.window()))
        .isEqualTo(InitialCluster.sealed().in(Optional.of("recorded")));
  }

  @Test
  @DisplayName("of a cluster in a rebuild use the new directory once the survivor may run in it")
  void rebuilding() {
    RecoveryRecord record = SampleRecords.rebuilding();
    FirstMembers first = new FirstMembers(GOAL, record, Set.of(), TOP);

    assertThat(first.initialCluster(first.window()).directory())
        .isEqualTo(record.incident().orElseThrow().newDirectory());
  }

  @Test
  @DisplayName("of a cluster in a rebuild use the former directory before that")
  void rebuildingBeforeNoReturn() {
    RecoveryRecord record =
        Recorded.rebuilding(Look.lost(), Step.RESTORE, Recorded.plan(Strategy.RESTORE, 2), 1);
    FirstMembers first = new FirstMembers(GOAL, record, Set.of(), TOP);

    assertThat(record.incident().orElseThrow().newDirectory()).isPresent();
    assertThat(first.initialCluster(first.window()).directory())
        .isEqualTo(record.lastKnown().dataDirectory());
  }
}
