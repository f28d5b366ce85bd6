package dev.requorum.core.internal.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("M02")
@DisplayName("An old member")
class DeparturesTest {
  @Table(
      """
      3+2; old-2 named: a                       | Stop the old member a                       | ...old --replicas=2
      3+2; old-0 peer URLs: http://old-3.old.etcd.svc:2380; first ordinal: 1; leader: old-1 | Stop the old member old-0 | ...old --replicas=2
      3+2; on machines                          | Stop the old member old-2 for good, and confirm that | ...approve-move...
      3+2; on machines; old-1 named: z          | Stop the old member z for good, and confirm that     | ...approve-move...
      1+3; Service pointed; leader: demo-0      | Stop the old member old-0. It is the last one, so this ends the way back | ...old --replicas=0
      1+3; on machines; clients moved; leader: demo-0 | Stop the old member old-0 for good, and confirm that. It is the last one, so this ends the way back | ...approve-move...
      """)
  @DisplayName("is stopped by its owner, the one in the last pod first")
  void stopped(String scene, String message, String commands) {
    Scene.of(scene).assertDecides("wait", Reason.MOVE_AWAITS_OWNER, message, commands);
  }

  @Test
  @DisplayName("hands the leadership to a new member before it is to stop")
  void handsOver() {
    Scene.of("3+2; leader: old-2")
        .assertDecides(
            "MoveLeader old-2 to 100",
            Reason.MOVING,
            "Moving the leadership from old-2 to demo-0",
            null);
  }

  @Table(
      """
      scaled to: 2; old-2 silent; old-2 no pod
      old-2 silent; approved
      on machines; approved; old-2 silent
      """)
  @DisplayName("is removed when its pod is gone for good, or the owner says that it has stopped")
  void removed(String words) {
    Scene scene = Scene.of("3+2").but(words);
    scene.assertDecides(
        "Remove a2", Reason.REMOVING_MEMBER, "Removing member old-2, which has stopped", null);
    assertThat(scene.decide().move().removing()).contains(MemberId.parse("a2"));
  }

  @Table(
      """
      scaled to: 2                                          | MOVING | Waiting until the old member old-2 has stopped, and its pod is gone
      scaled to: 2; old-2 silent                            | MOVING | Waiting until the old member old-2 has stopped...
      scaled to: 2; old-2 no pod                            | MOVING | Waiting until the old member old-2 has stopped...
      scaled to: 2; old-2 no pod; old-2 refuses             | MOVING | Waiting until the old member old-2 has stopped...
      scaled to: 2; old-2 no pod; old-2 serves only peers   | MOVING | Waiting until the old member old-2 has stopped...
      scaled to: 2; old-2 no pod; old-2 certificate expired | MOVING | Waiting until the old member old-2 has stopped...
      old-2 silent; old-2 no pod      | MOVE_AWAITS_OWNER | The old member old-2 does not answer. Bring it back, or confirm that it has stopped for good | ...approve-move...
      old-2 answers as another member | MOVE_AWAITS_OWNER | The old member old-2 does not answer... | ...approve-move...
      old-2 refuses                   | MOVE_REFUSED      | The old member old-2 refuses the operator: permission denied. Correct its login
      old-2 a learner                 | MOVE_AWAITS_OWNER | The old member old-2 is a learner. Promote or remove it
      on machines; approved           | MOVE_AWAITS_OWNER | Stop the old member old-2 for good...   | ...approve-move...
      # The approval is for old-2.
      on machines; approved; old-1 silent             | MOVE_AWAITS_OWNER | The old member old-1 does not answer... | ...approve-move...
      # The owner has just added it, and has yet to scale the StatefulSet up.
      scaled to: 2; old-2 no pod; old-2 never started | MOVE_AWAITS_OWNER | The old member old-2 does not answer... | ...approve-move...
      """)
  @DisplayName("stays as long as it may run, and the move waits for it")
  void awaited(String scene, Reason reason, String message, String commands) {
    Scene.of("3+2").but(scene).assertDecides("wait", reason, message, commands);
  }
}
