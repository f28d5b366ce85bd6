package dev.requorum.core.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.incident.WorkloadQueries;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RemovedMember;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A member that was removed")
class RemovedMembersTest {
  private static final RemovedMember REMOVED = new RemovedMember("demo-1", "node-1", Look.AT);

  @Test
  @DisplayName("is recorded with its node, after those that were removed earlier")
  void recorded() {
    LastKnown before = Look.of("3 voters").lastKnown().withRemoved(List.of(REMOVED));
    Look look = Look.of("2 not a member; on record; after 5 s");

    assertThat(new RemovedMembers(look.seen(), look.lastKnown()).since(before).removed())
        .containsExactly(REMOVED, new RemovedMember("demo-2", "node-2", Look.AT.plusSeconds(5)));
  }

  @Table(
      """
      2 new volume; 2 claim made 40 s ago  | 40
      2 new volume; 2 claim made -40 s ago | 0
      2 new volume                         | 0
      2 own volume; 2 claim made 40 s ago  | 0
      """)
  @DisplayName("is dated back by so many seconds, to when its claim was replaced:")
  void dated(String given, long seconds) {
    LastKnown before = Look.of("3 voters").lastKnown();
    Look look = Look.of("2 not a member; on record; " + given);

    assertThat(new RemovedMembers(look.seen(), look.lastKnown()).since(before).removed())
        .containsExactly(new RemovedMember("demo-2", "node-2", Look.AT.minusSeconds(seconds)));
  }

  /** The columns: the look, whether it stays on record, and whether it may run unseen. */
  @Table(
      """
      after 59999 ms             | true  | false
      after 60 s                 | false | false
      after 900 s; 1 node silent | true  | true
      1 node off                 | false | false
      1 no node                  | false | false
      after 900 s; NODES hidden  | true  | false
      # a clock that was set back does not prolong the wait
      after -60 s; 1 heartbeat unknown | false | false
      # a clock that has jumped ahead does not end it
      after 900 s; 1 heartbeat -1 s ago | true  | false
      after 900 s; 1 heartbeat -2 s ago | false | false
      after 900 s; 1 heartbeat -2 s ago; 1 claim made -5 s ago | true | false
      """)
  @DisplayName("stays on record until its node is gone or off, or reports after the grace period:")
  void forgotten(Look look, boolean stays, boolean unseen) {
    RemovedMembers removed = removedIn(look.but("1 pod on node-7"));

    assertThat(removed.withoutEnded(RecoveryPolicy.defaults()).removed())
        .isEqualTo(stays ? List.of(REMOVED) : List.of());
    ProcessState state =
        new FormerProcesses(removed.seen(), removed.known(), RecoveryPolicy.defaults())
            .stateOf(REMOVED);
    assertThat(state instanceof ProcessState.OnSilentNode).isEqualTo(unseen);
  }

  @Table(
      """
      after 54 s | true
      after 55 s | false
      """)
  @DisplayName("stays on record after a short grace period, until a silence would be noticed:")
  void shortGracePeriod(Look look, boolean stays) {
    RecoveryPolicy policy = RecoveryPolicy.builder().gracePeriod(Duration.ofSeconds(5)).build();

    assertThat(removedIn(look.but("1 pod on node-7")).withoutEnded(policy).removed())
        .isEqualTo(stays ? List.of(REMOVED) : List.of());
  }

  /** The columns: the look, in which another member is demo-1, and whether it stays on record. */
  @Table(
      """
      1 pod on node-1                        | false
      1 pod on node-1; 1 not a member; on record | true
      1 pod on node-1; 1 node silent         | true
      1 pod on node-7                        | true
      1 pod on node-7; 1 claim made 54 s ago | true
      1 pod on node-7; 1 claim made 55 s ago | false
      1 pod on node-7; 1 claim made 55 s ago; 1 heartbeat 54 s ago | true
      """)
  @DisplayName(
      "is forgotten once its successor answers on its node, or on a claim that is old enough:")
  void successor(Look look, boolean stays) {
    assertThat(removedIn(look).withoutEnded(RecoveryPolicy.defaults()).removed())
        .isEqualTo(stays ? List.of(REMOVED) : List.of());
  }

  @Test
  @DisplayName("has the heartbeat of its node read")
  void heartbeatIsRead() {
    Look look = Look.of("3 voters");
    LastKnown known = look.lastKnown().withRemoved(List.of(REMOVED));

    assertThat(WorkloadQueries.of(look.record().withLastKnown(known)).nodes())
        .containsExactly("node-1");
  }

  private static RemovedMembers removedIn(Look look) {
    return new RemovedMembers(look.seen(), look.lastKnown().withRemoved(List.of(REMOVED)));
  }
}
