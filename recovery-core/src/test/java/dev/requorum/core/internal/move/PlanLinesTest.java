package dev.requorum.core.internal.move;

import static dev.requorum.core.model.Expected.assertSays;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.move.MoveRecord;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("M01")
@DisplayName("A plan without obstacles")
class PlanLinesTest {
  private static final int STEPS = 7;

  @Table(
      """
      3+0                                    | 0 | New members (size 3, version 3.6.16, a quota of 2147483648 bytes) take the place of old-0, old-1, old-2, one at a time
      3+0                                    | 1 | No backup is made first, since the manifest has no spec.backup
      3+0; awaits backup                     | 1 | A backup of the source is made first
      3+0                                    | 2 | You will be asked to scale StatefulSet etcd/old down, and to point Service old at the new members
      3+0; key written; in another namespace | 2 | You will be asked to scale StatefulSet shop/old down, and to point the clients at the new members
      3+0; key written; on machines          | 2 | You will be asked to stop each old member, and to point the clients at the new members
      3+0                                    | 3 | The old members must reach http://demo-0.demo.etcd.svc...:2380 and its siblings...
      3+0                                    | 4 | No member joins or stops before all voters are found to have the same data
      3+0                                    | 5 | Options of the source, such as its compaction, are not copied...--heartbeat-interval...
      3+0                                    | 6 | A NetworkPolicy that selects the old pods does not protect the new ones...
      """)
  @DisplayName("says what will happen, and what the owner has to do")
  void steps(String scene, int line, String text) {
    List<String> lines = Scene.of(scene).plan().lines();
    assertThat(lines).hasSize(STEPS);
    assertSays(lines.get(line), text);
  }

  @Table(
      """
      1+0                                   | Until the second new member votes, the cluster needs both...
      3+0; all over TLS                     | The names that clients use must be among the altNames of spec.tls
      3+0; all over TLS; certificate of: op | ...altNames of spec.tls, and each client needs a certificate
      3+0; peers over TLS                   | The old peers use TLS without checking each other. The new ones listen in plain text...
      3+0; v2 keys                          | The source has keys of the v2 API...
      3+0; trait: HELM                      | Suspend Helm and GitOps for the source...
      3+0; trait: BITNAMI                   | ...each helm upgrade removes the new members...
      3+0; trait: STOP_HOOK                 | The old pods have a preStop hook...
      3+0; trait: ETCD_CLUSTER              | Keep the old EtcdCluster paused...
      """)
  @DisplayName("warns of what is special about this source")
  void warnings(String scene, String warning) {
    List<String> lines = Scene.of(scene).plan().lines();
    assertThat(lines).hasSize(STEPS + 1);
    assertSays(lines.get(STEPS), warning);
  }

  @Table(
      """
      spec.auth                                          | ...anybody can guess at the old members...
      all over TLS; certificate of: op; operator is root | ...can guess at the new members. They restart after the move...
      """)
  @DisplayName("says what happens to tokens, and where they can be guessed")
  void tokens(String scene, String guessable) {
    List<String> lines = Scene.of("3+0; authentication on; " + scene).plan().lines();

    assertSays(
        lines.get(STEPS),
        "Users and passwords stay, but tokens of the old members may not work...");
    assertSays(lines.get(STEPS + 1), guessable);
  }

  @Test
  @DisplayName("begins the move when it is approved, with a record of the source as it is")
  void approved() {
    Scene scene = Scene.of("3+0");
    MovePlan planned = scene.plan();
    assertThat(planned.begun()).isEmpty();

    MovePlan approved = scene.but("plan approved").plan();
    MoveRecord begun = approved.begun().orElseThrow();
    assertThat(approved.reason()).isEqualTo(Reason.MOVING);
    assertThat(planned.message()).endsWith("approve-move=" + begun.plan().hash());
    assertThat(begun)
        .usingRecursiveComparison()
        .ignoringFields("plan.hash")
        .isEqualTo(scene.move());
  }

  @Test
  @DisplayName("needs another approval if a member has another address")
  void otherAddress() {
    Scene scene = Scene.of("3+0; plan approved; old-1 peer URLs: http://old-1.other.etcd.svc:2380");
    assertThat(scene.plan().reason()).isEqualTo(Reason.MOVE_PLANNED);
  }
}
