package dev.requorum.core.backup;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Observation;
import dev.requorum.core.backup.BackupDecision.Start;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.kubernetes.DowngradeMark;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A backup for which a downgrade or a move waits")
class AwaitedBackupsTest extends BackupFixture {

  @Table(
      """
      # The downgrade began five minutes ago.
      6 | 0 | true
      4 | 0 | false
      6 | 1 | false
      """)
  @DisplayName("begins at once if the last one is from before the downgrade, unless a try failed")
  void downgrade(int minutesOld, int failures, boolean begins) {
    WorkloadView workload = seen().workload();
    var mark = Optional.of(DowngradeMark.beginning("v3.6.16", NOW.minusSeconds(300)));
    var marked = workload.statefulSet().map(found -> found.map(set -> set.withDowngrade(mark)));
    see(with(seen(), "workload", with(workload, "statefulSet", marked)));

    assertThat(decide(with(remembering(backup(minutesOld)), "failures", failures)).isUnderWay())
        .isEqualTo(begins);
  }

  @Test
  @DisplayName("begins at once before a move, from the addresses at which the old members answer")
  void move() {
    moving();

    assertThat(((Start) decide(remembering()).act()).order().sources())
        .containsEntry("demo-1", URI.create("http://10.0.0.1:2379"));
  }

  @Test
  @DisplayName("is not repeated during a move, and waits for the pause after a failed try")
  void moveKeepsSchedule() {
    moving();

    assertThat(List.of(remembering(backup(5)), with(remembering(), "failures", 1)))
        .allSatisfy(stored -> assertThat(decide(stored).next()).isEqualTo(stored));
  }

  /** The members of demo become the old members of a cluster with another name. */
  private void moving() {
    ClusterGoal target = with(seen().goal(), "cluster", with(Look.CLUSTER, "name", "target"));
    see(with(seen(), "goal", target));
  }

  private Observation seen() {
    return cluster.orElseThrow().observation();
  }

  private void see(Observation seen) {
    cluster = cluster.map(turn -> with(turn, "observation", seen));
  }
}
