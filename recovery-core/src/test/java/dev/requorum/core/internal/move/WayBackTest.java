package dev.requorum.core.internal.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.move.MoveRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("M02")
@DisplayName("On the way back, a move")
class WayBackTest {
  @Table(
      """
      3+1; 1 a learner; old-1 silent | Remove 101               | REMOVING_MEMBER | Removing member demo-1, since the move goes back
      3+1; unsealed                  | WriteInitialCluster seal | SEALING
      3+2; 0 down                    | Remove 100               | REMOVING_MEMBER | Removing member demo-0, since the move goes back
      3+2                            | Remove 101               | REMOVING_MEMBER | Removing member demo-1, since the move goes back
      3+2; leader: demo-1            | MoveLeader demo-1 to a0  | MOVING          | Moving the leadership from demo-1 to old-0
      3+1; pods 0 to 1               | Resize [0, 1)            | RESIZING
      3+2; 0 pod runs                | wait                     | MOVING          | Waiting for all members: demo-0 is not Ready
      3+2; scaled to: 2; old-2 silent; old-2 no pod | Remove a2 | REMOVING_MEMBER | Removing member old-2, which has stopped
      2+2                            | Remove 101               | REMOVING_MEMBER
      2+1; approved                  | Remove 100               | REMOVING_MEMBER
      """)
  @DisplayName("removes the new members one at a time, first those that do not vote or answer")
  void removes(String scene, String act, Reason reason, String message) {
    goingBack(scene).assertDecides(act, reason, message, null);
  }

  @Table(
      """
      3+2; old-1 silent               | The old member old-1 does not answer... | ...approve-move...
      1+3; scaled to: 0; old-0 silent; old-0 no pod; leader: demo-0 | No old member answers, so the move cannot go back. Start one with its data, or remove goBack
      2+3; Service pointed            | Point the Service back at the old members | kubectl -n etcd set selector service old app=old
      2+3; on machines; clients moved | Point all clients back at the old members, and confirm that | ...approve-move...
      2+1                             | The source has 2 of its 3 members. Add the others again with empty disks, or confirm that it goes on without them | ...approve-move...
      # The approval is for two old members.
      2+1; approved; old-1 not a member | The source has 1 of its 3 members... | ...approve-move...
      """)
  @DisplayName("waits until the owner has made the source ready for its clients")
  void asks(String scene, String message, String commands) {
    goingBack(scene).assertDecides("wait", Reason.MOVE_AWAITS_OWNER, message, commands);
  }

  @Test
  @DisplayName("needs its own confirmation that the clients are back, and records it")
  void clientsConfirmed() {
    Scene scene = Scene.of("2+3; on machines; approved; clients moved; goes back");
    assertThat(scene.decide().move().clientsMoved()).isTrue();

    scene.but("approved");
    scene.assertDecides("wait", Reason.MOVING, "The clients use the old members", null);
    assertThat(scene.decide().move()).isEqualTo(scene.move().withClientsMoved(false));
  }

  @Test
  @DisplayName("ends when no new member is listed or runs")
  void ends() {
    assertThat(goingBack("3+0").decide().move().phase()).isEqualTo(MoveRecord.Phase.MOVED_BACK);
  }

  private static Scene goingBack(String scene) {
    return Scene.of(scene.replaceFirst("^...", "$0; goes back"));
  }
}
