package dev.requorum.core.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The first members")
class FirstMembersTest {

  private static final ClusterGoal GOAL = Look.of("3 voters").seen().goal();

  @Test
  @DisplayName("of a new cluster all start at once")
  void created() {
    FirstMembers first = new FirstMembers(GOAL, RecoveryRecord.empty(), Set.of(), Optional.empty());

    InitialCluster told = first.initialCluster(first.window());
    assertThat(first.window()).isEqualTo(new OrdinalWindow(0, 3));
    assertThat(told.state()).isEqualTo(InitialCluster.State.NEW);
    assertThat(told.members()).containsOnlyKeys("demo-0", "demo-1", "demo-2");
  }

  @Table(
      """
      # over the volumes of a former cluster, in the directory that is found there
      nothing on record                                                 |         | [0, 5) | found
      # those that the cluster had, in the directory on record
      5 voters; 0 1 3 not a member; on record; directory on record: old |         | [2, 5) | old
      # in a rebuild, in the new directory once the survivor may run in it
      lost; directory on record: old                                    | RESTORE | [0, 3) | old
      lost; directory on record: old                                    | ADOPT   | [0, 3) | i-1-1
      """)
  @DisplayName("of any other cluster start sealed; demo-1 and demo-4 have volumes")
  void sealed(Look look, Step step, String window, String directory) {
    RecoveryRecord record =
        step == null
            ? look.record()
            : Recorded.rebuilding(look, step, Recorded.plan(Strategy.RESTORE, 2), 1);

    FirstMembers first = new FirstMembers(GOAL, record, Set.of(1, 4), Optional.of("found"));

    assertThat(first.window()).hasToString(window);
    assertThat(first.initialCluster(first.window()))
        .isEqualTo(InitialCluster.sealed().in(Optional.of(directory)));
  }
}
