package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.internal.incident.WorkloadQueries;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S06")
@DisplayName("S06: the last pod was gone two seconds ago, and the restore pod has run on node-2")
class UnheardMembersTest {

  private static final String STOPPED = "no leader; 0 1 2 no pod; pods 2 to 1; restored; ";
  private static final RecoveryPlan PLAN = Recorded.plan(Strategy.RESTORE, 2);

  @Table(
      """
      0 1 2 heartbeat 1 s ago              | wait        | RESTORING | Waiting for a heartbeat from the nodes of demo-0, demo-1...
      # the other voters may have been removed
      0 2 heartbeat 1 s ago                | wait        | RESTORING | Waiting for a heartbeat from the nodes of demo-0, since...
      2 heartbeat 1 s ago                  | MarkVolumes | ADOPTING
      0 1 heartbeat 9 s ago; after 99 s    | wait        | RESTORING
      0 1 heartbeat unknown; after 52 s    | wait        | RESTORING
      0 1 heartbeat unknown; after 53 s    | MarkVolumes | ADOPTING
      1 heartbeat 9 s ago; 1 node off      | MarkVolumes | ADOPTING
      1 heartbeat 9 s ago; 1 no node       | MarkVolumes | ADOPTING
      # by the clock of the API server, the restore pod was made earlier
      0 1 heartbeat 9 s ago; restore pod made 11 s ago | MarkVolumes | ADOPTING
      # the pod of a voter with a new claim was gone when that was made
      1 heartbeat 9 s ago; 1 new volume; 1 claim made 10 s ago    | wait        | RESTORING
      1 heartbeat 9 s ago; 1 new volume; 1 claim made 11 s ago    | MarkVolumes | ADOPTING
      1 heartbeat unknown; 1 new volume; 1 claim made 56 s ago    | wait        | RESTORING
      1 heartbeat unknown; 1 new volume; 1 claim made 57 s ago    | MarkVolumes | ADOPTING
      # its pod may have moved, and have been deleted by force, between two looks
      1 attached to node-0; 0 no node                  | MarkVolumes | ADOPTING
      7 node back; 7 heartbeat unknown; 1 attached to node-7                             | wait        | RESTORING | Waiting for a heartbeat from the nodes of demo-1, since...
      7 node back; 7 heartbeat unknown; 1 attached to node-7; after 53 s                 | MarkVolumes | ADOPTING
      1 attached to node-2                             | MarkVolumes | ADOPTING
      7 node back; 7 heartbeat unknown; 1 new volume; 1 attached to node-7               | MarkVolumes | ADOPTING
      # an adapter that does not tell the age of claims
      1 heartbeat 9 s ago; 1 new volume               | wait        | RESTORING
      1 heartbeat unknown; 1 new volume; after 52 s   | wait        | RESTORING
      1 heartbeat unknown; 1 new volume; after 53 s   | MarkVolumes | ADOPTING
      """)
  @DisplayName("the new directory is used once no voter can run on in a pod that is gone")
  void awaitsHeartbeats(String given, String act, Reason reason, String message) {
    Look look = Look.of(STOPPED + given);

    assertStep(look.decide(restoring(PLAN)), act, reason, message);
  }

  @Table(
      """
      2 own volume              | MarkVolumes | ADOPTING
      0 not a member; on record | wait        | RESTORING
      """)
  @DisplayName("if that pod ran elsewhere, the survivor needs a heartbeat if it may lead alone")
  void restoredElsewhere(String given, String act, Reason reason) {
    Look look = Look.of(STOPPED + "2 heartbeat 9 s ago; restore pod on node-1; " + given);

    assertStep(look.decide(restoring(PLAN).withLastKnown(look.lastKnown())), act, reason, null);
  }

  @Test
  @DisplayName("a learner needs a heartbeat too, since it may have been promoted")
  void learner() {
    Look look = Look.of("3 a learner; on record; " + STOPPED + "3 no pod; 3 heartbeat 9 s ago");
    RecoveryRecord record = restoring(PLAN).withLastKnown(look.lastKnown());

    assertThat(WorkloadQueries.of(record).nodes()).contains("node-3");
    assertStep(look.decide(record), "wait", Reason.RESTORING, "...the nodes of demo-3...");
  }

  @Test
  @DisplayName("a voter whose disk is unusable needs no heartbeat")
  void damaged() {
    Look look = Look.of(STOPPED + "1 heartbeat 9 s ago");
    RecoveryPlan plan = with(PLAN, "unusableVolumes", List.of("claim-1"));

    assertStep(look.decide(restoring(plan)), "MarkVolumes", Reason.ADOPTING, null);
  }

  @Test
  @DisplayName("heartbeats are read only while the new directory is made")
  void readsHeartbeats() {
    assertThat(WorkloadQueries.of(Rebuilds.at(Step.STOP, Strategy.RESTORE)).nodes()).isEmpty();
    assertThat(WorkloadQueries.of(Rebuilds.at(Step.RESTORE, Strategy.RESTORE)).nodes())
        .containsExactlyInAnyOrder("node-0", "node-1", "node-2");
  }

  private static RecoveryRecord restoring(RecoveryPlan plan) {
    return Recorded.rebuilding(Look.of("lost"), Step.RESTORE, plan, 1);
  }
}
