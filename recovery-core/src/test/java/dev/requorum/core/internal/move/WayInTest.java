package dev.requorum.core.internal.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("M02")
@DisplayName("On the way in, a move")
class WayInTest {
  @Table(
      """
      3+0                   | AddLearner demo-0 | ADDING_LEARNER
      3+0; not compared | wait | MOVING | Comparing the data of all members...
      3+2; not compared | wait | MOVING | Comparing the data of all members...
      3+1                   | AddLearner demo-1 | ADDING_LEARNER
      4+1                   | AddLearner demo-1 | ADDING_LEARNER
      2+2                   | AddLearner demo-2 | ADDING_LEARNER
      3+3; size: 5          | AddLearner demo-3 | ADDING_LEARNER
      3+2                   | wait              | MOVE_AWAITS_OWNER | Stop the old member old-2 | kubectl -n etcd scale statefulset old --replicas=2
      3+1; pods 0 to 1      | Resize [0, 1)     | RESIZING
      3+0; awaits backup    | wait              | MOVING | Waiting for a backup of the source. See condition BackedUp
      3+1; 0 pod runs       | wait              | MOVING | Waiting for all members: demo-0 is not Ready
      3+2; leader: none     | wait              | MOVING | Waiting for all members: no leader is known
      """)
  @DisplayName("adds members to a healthy cluster, until it has two voters more than its size")
  void adds(String scene, String act, Reason reason, String message, String commands) {
    Scene.of(scene).assertDecides(act, reason, message, commands);
  }

  @Table(
      """
      1 a new learner                                  | WriteInitialCluster | STARTING_LEARNER
      1 a new learner; old-1 has no space              | WriteInitialCluster | STARTING_LEARNER
      1 a new learner; old-1 silent                    | WriteInitialCluster | STARTING_LEARNER
      1 a learner; 1 down; on record                   | wait        | MEMBER_UNHEALTHY  | Learner demo-1 does not answer...
      1 a learner; 1 down; on record; old-1 silent     | wait        | MOVE_AWAITS_OWNER | The old member old-1 does not answer... | ...approve-move...
      1 a learner                                      | Promote 101 | PROMOTING
      1 a learner; old-1 silent                        | wait        | MOVE_AWAITS_OWNER | The old member old-1 does not answer... | ...approve-move...
      1 a learner; old-1 has no space                  | wait        | MOVE_REFUSED      | etcd has raised the alarm NOSPACE...
      1 a learner; old-2 not connected to: demo-1      | wait        | MOVING | Waiting until the metrics of old-2 show a connection to http://demo-1.demo.etcd.svc...:2380. ...
      1 a learner; old-1 metrics unknown               | wait        | MOVING | Waiting until the metrics of old-1 show...
      """)
  @DisplayName("starts a learner, and promotes it only when each old member is connected to it")
  void promotes(String scene, String act, Reason reason, String message, String commands) {
    Scene.of("3+1; pods 0 to 1").but(scene).assertDecides(act, reason, message, commands);
  }

  @Table(
      """
      trait: DISASTER_RECOVERY | An old pod that starts would restore a snapshot...
      trait: DELETES_CLAIMS    | Scaling StatefulSet etcd/old down would delete its claims... | kubectl -n etcd patch statefulset old -p ..."whenScaled":"Retain"...
      trait: OPERATED          | EtcdCluster etcd/old would start its members again. Pause it | kubectl -n etcd annotate etcdcluster old operator.etcd.io/paused=true --overwrite
      """)
  @DisplayName("stands still if the source has become unsafe since the approval")
  void obstacles(String scene, String message, String commands) {
    Scene.of("3+2").but(scene).assertDecides("wait", Reason.MOVE_REFUSED, message, commands);
  }

  @Table(
      """
      2+3                             | All new members vote. Point the Service at them... | kubectl -n etcd set selector service old app=demo,tier=db
      2+3; Service pointed            | Stop the old member old-1                          | ...--replicas=1
      2+3; Service deleted            | Stop the old member old-1                          | ...--replicas=1
      2+3; on machines                | All new members vote. Point all clients at status.clientURL, and confirm that | kubectl -n etcd annotate etcdcluster demo operator.etcd.io/approve-move=... --overwrite
      2+3; on machines; clients moved | Stop the old member old-1 for good, and confirm that | ...approve-move...
      """)
  @DisplayName("keeps two old members until the clients use the new ones")
  void clients(String scene, String message, String commands) {
    Scene.of(scene).assertDecides("wait", Reason.MOVE_AWAITS_OWNER, message, commands);
  }

  @Test
  @DisplayName("records that the owner has confirmed the move of the clients")
  void clientsConfirmed() {
    Scene scene = Scene.of("2+3; on machines");
    assertThat(scene.decide().move().clientsMoved()).isFalse();

    scene.but("approved");
    scene.assertDecides("wait", Reason.MOVING, "The clients use the new members", null);
    assertThat(scene.decide().move()).isEqualTo(scene.move().withClientsMoved(true));
  }
}
