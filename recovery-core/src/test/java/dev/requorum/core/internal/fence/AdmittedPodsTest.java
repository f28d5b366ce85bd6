package dev.requorum.core.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.incident.WorkloadQueries;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.record.AdmittedPod;
import dev.requorum.ports.record.LastKnown;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pod of a learner")
class AdmittedPodsTest {
  private static final AdmittedPod THERE = new AdmittedPod("demo-2", "node-2", Optional.empty());
  private static final AdmittedPod GONE = goneSince(0);

  @Table(
      """
      2 pod waits                  | true
      2 pod runs                   | true
      2 no pod                     | false
      2 pod waits; 2 pod unbound   | false
      2 pod waits; PODS hidden     | false
      # it serves its peers, so it has joined
      2 restarted                  | false
      """)
  @DisplayName("is recorded while it is on a node and has not joined:")
  void recorded(String given, boolean recorded) {
    Look look = Look.of("2 a new learner; on record; " + given);

    assertThat(updated(look)).isEqualTo(recorded ? List.of(THERE) : List.of());
  }

  @Table(
      """
      2 a learner; on record; 2 down
      2 added by hand; 2 down; on record
      """)
  @DisplayName("is not recorded for a member that has answered before, or gets no ticket:")
  void notRecorded(Look look) {
    assertThat(updated(look)).isEmpty();
  }

  @Test
  @DisplayName("is recorded once, and forgotten when the learner answers in it")
  void joined() {
    assertThat(updated(Look.of("2 a new learner; on record; 2 pod runs"), THERE))
        .containsExactly(THERE);
    assertThat(updated(Look.of("2 a learner; on record"), THERE)).isEmpty();
  }

  @Table(
      """
      2 admitted
      INITIAL_CLUSTER hidden
      """)
  @DisplayName("is recorded although it has joined, while the next pod could join under its id:")
  void beforeTheSeal(String given) {
    assertThat(updated(Look.of("2 a learner; on record; " + given))).containsExactly(THERE);
  }

  @Test
  @DisplayName("stays on record while a member that is not listed answers in it")
  void stranger() {
    assertThat(updated(Look.of("2 not a member; on record; 2 pod runs"), THERE))
        .containsExactly(THERE);
  }

  @Table(
      """
      2 heartbeat 7 s ago | 7
      2 heartbeat unknown | 0
      """)
  @DisplayName("is gone since its node's last heartbeat, if the learner answers elsewhere:")
  void gone(String given, long seconds) {
    Look look = Look.of("2 a learner; on record; 2 pod on node-7; " + given);

    assertThat(updated(look, THERE)).containsExactly(goneSince(seconds));
    assertThat(updated(look, goneSince(30))).containsExactly(goneSince(30));
  }

  @Test
  @DisplayName("is no longer gone if its node has the next pod of that name")
  void sameNode() {
    assertThat(updated(Look.of("2 a new learner; on record; 2 pod waits"), GONE))
        .containsExactly(THERE);
  }

  @Table(
      """
      2 heartbeat 0 s ago                | true
      2 heartbeat 0 s ago; after 900 s   | true
      2 heartbeat -1 s ago               | false
      2 heartbeat -1 s ago; 2 node silent | true
      2 heartbeat unknown; after 54 s    | true
      2 heartbeat unknown; after 55 s    | false
      2 heartbeat unknown; after -55 s   | false
      2 node off                         | false
      2 no node                          | false
      NODES hidden; after 900 s          | true
      no right to list nodes             | false
      """)
  @DisplayName("stays on record once it is gone, until its node is off or was heard from:")
  void forgotten(Look look, boolean stays) {
    LastKnown known = look.lastKnown().withAdmitted(List.of(GONE, THERE));

    assertThat(
            new AdmittedPods(look.seen(), known).withoutEnded(RecoveryPolicy.defaults()).admitted())
        .isEqualTo(stays ? List.of(GONE, THERE) : List.of(THERE));
  }

  @Test
  @DisplayName("has the heartbeat of its node read")
  void heartbeatIsRead() {
    Look look = Look.of("3 voters");
    LastKnown known = look.lastKnown().withAdmitted(List.of(THERE));

    assertThat(WorkloadQueries.of(look.record().withLastKnown(known)).nodes())
        .containsExactly("node-2");
  }

  private static AdmittedPod goneSince(long secondsAgo) {
    return new AdmittedPod("demo-2", "node-2", Optional.of(Look.AT.minusSeconds(secondsAgo)));
  }

  private static List<AdmittedPod> updated(Look look, AdmittedPod... before) {
    LastKnown known = look.lastKnown().withAdmitted(List.of(before));
    return new AdmittedPods(look.seen(), known).updated().admitted();
  }
}
