package dev.requorum.core.internal.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.move.OldMember;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.RecoveryRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("M03")
@DisplayName("A turn of a move")
class MoveTest {
  @Table(
      """
      allowed: old.etcd.svc       | wait  | MOVE_REFUSED        | The operator may not connect to http://old-0.old.etcd.svc:2379. Ask its owner to add that host to JOIN_HOSTS
      old-1 old-2 at revision: 1  | block | SOURCE_DIVERGED     | An etcd with other data answers in the place of old-1, old-2, ...
      STATEFUL_SET hidden         | wait  | EVIDENCE_INCOMPLETE | Kubernetes cannot be read: STATEFUL_SET is unreadable
      PODS hidden                 | wait  | EVIDENCE_INCOMPLETE | Kubernetes cannot be read: PODS is unreadable
      VOLUMES hidden              | wait  | EVIDENCE_INCOMPLETE | Kubernetes cannot be read: VOLUMES is unreadable
      Services fail               | wait  | EVIDENCE_INCOMPLETE | Kubernetes cannot be read: timed out
      old StatefulSet fails       | wait  | EVIDENCE_INCOMPLETE | Kubernetes cannot be read: timed out
      no StatefulSet              | wait  | MOVING              | Waiting for the StatefulSet of the new members
      old-2 not on record         | wait  | MOVING              | An old member has joined
      """)
  @DisplayName("changes no member while something is in doubt")
  void doubts(String scene, String act, Reason reason, String message) {
    Scene.of("3+1").but(scene).assertDecides(act, reason, message, null);
  }

  @Table(
      """
      1 not a member                      | demo-1         | ...approve-move...
      1 not a member; Service pointed     | demo-1         | ...approve-move...
      0 1 not a member                    | demo-0, demo-1 | ...approve-move...
      0 1 not a member; Service pointed   | demo-0, demo-1 | ...service old app=old && ...approve-move...
      0 1 not a member; removing: 101     | demo-0         | ...approve-move...
      1 not a member; approved; 0 not a member | demo-0, demo-1 | ...approve-move...
      """)
  @DisplayName("keeps new members on record that others have removed, until the owner approves")
  void removedByOthers(String words, String names, String commands) {
    Scene scene = Scene.of("3+2").but(words);
    scene.assertDecides(
        "block",
        Reason.MEMBERS_REMOVED,
        "The source no longer lists %s, which the operator did not remove...".formatted(names),
        commands);
    assertThat(scene.decide().decision().next()).isEqualTo(scene.record);
  }

  @Table(
      """
      1 not a member; approved      | old-0 old-1 old-2 demo-0
      1 not a member; removing: 101 | old-0 old-1 old-2 demo-0
      old-2 not a member            | old-0 old-1 demo-0 demo-1
      """)
  @DisplayName("forgets a member whose removal needs no approval, or has it")
  void forgets(String scene, String left) {
    assertThat(Scene.of("3+2").but(scene).decide().decision().next().lastKnown().members())
        .extracting(KnownMember::name)
        .containsExactly(left.split(" ", -1));
  }

  @Table(
      """
      3+2                      | old-0 old-1 old-2
      3+2; old-2 not on record | old-0 old-1 old-2
      3+2; old-1 not a member  | old-0 old-2
      """)
  @DisplayName("records the old members that the quorum lists")
  void oldMembers(String scene, String names) {
    assertThat(Scene.of(scene).decide().move().members())
        .extracting(OldMember::name)
        .containsExactly(names.split(" ", -1));
  }

  @Test
  @DisplayName("ends the move when the last old member has left")
  void ends() {
    Scene scene = Scene.of("1+3; leader: demo-0; old-0 silent; old-0 not a member");
    assertThat(scene.decide().move()).isEqualTo(scene.move().ended(MoveRecord.Phase.MOVED_IN));
  }

  @Test
  @DisplayName("records the cluster as bootstrapped before any new member starts")
  void bootstrapped() {
    Scene scene = Scene.of("2+0");
    scene.record = RecoveryRecord.empty();
    assertThat(scene.decide().decision().next().lastKnown().bootstrapped()).isTrue();
  }

  @Test
  @DisplayName("forgets a loss that was being observed, once a quorum is back")
  void quorumIsBack() {
    Scene scene = Scene.of("3+2");
    scene.record = scene.record.withIncident(Recorded.overdue(Look.of("lost")).incident());
    assertThat(scene.record.ongoing()).isPresent();
    assertThat(scene.decide().decision().next().ongoing()).isEmpty();
  }

  @Table(
      """
      no quorum; all old silent; pods 0 to 0   | Resize [0, 2)     | RESIZING
      old-2 silent; 1 down; 1 node off         | RestartPod demo-1 | ROLLING_OUT
      # A step of the move comes first.
      leader: old-2; 2 pod waits; 2 node off   | MoveLeader        | MOVING
      """)
  @DisplayName("brings new voters back while it waits, and asks nothing of the owner meanwhile")
  void repairs(String scene, String act, Reason reason) {
    Scene.of("3+2").but(scene).assertDecides(act, reason, null, null);
  }

  @Table(
      """
      3+2                      | false
      3+1                      | true
      3+2; old-2 not on record | true
      """)
  @DisplayName("is followed by the next one at once if it acts, or changes the record of the move")
  void recheck(String scene, boolean atOnce) {
    assertThat(Scene.of(scene).decide().decision().recheckAfter())
        .isEqualTo(atOnce ? Situation.AT_ONCE : RecoveryPolicy.defaults().incidentInterval());
  }
}
