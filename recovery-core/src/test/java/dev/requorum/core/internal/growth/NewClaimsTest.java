package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Expected.assertSays;
import static dev.requorum.core.model.Expected.assertStep;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.DeletedClaims;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.VolumeView;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;

@DisplayName("If somebody deletes claims while their members run,")
class NewClaimsTest {

  @Table(
      """
      # followers first, and the leader after it has handed over to a member on a new claim
      0 1 2 claim doomed; 0 1 2 volume kept      | Remove 102               | MEMBER_REPLACED | ...since claim ... is deleted
      0 1 claim doomed; 0 1 volume kept          | Remove 101               | MEMBER_REPLACED
      0 claim doomed; 0 volume kept              | MoveLeader demo-0 to 101 | CLAIM_DELETED
      # before any restart, and also from a cordoned node
      1 claim doomed; 2 pod outdated; 1 cordoned | Remove 101               | MEMBER_REPLACED
      2 claim doomed; 0 at 3/1051/40             | wait                     | CLAIM_DELETED   | ...demo-1 lags 1001 raft entries behind the leader
      # a single member gets a second one first, which stays until the first has left
      1 voter; 0 claim doomed                    | AddLearner demo-1        | ADDING_LEARNER
      2 voters; size 1; 0 claim doomed; 0 volume kept; 1 leads | Remove 100 | MEMBER_REPLACED
      # a volume that is not kept is given up only if two other voters have all that is on it
      2 voters; 1 claim doomed                   | wait                     | CLAIM_DELETED   | ...its volume could not be kept
      1 claim doomed; 1 keeps data               | wait                     | CLAIM_DELETED   | ...its volume could not be kept
      1 claim doomed; 1 keeps data; 1 volume kept | Remove 101              | MEMBER_REPLACED
      1 claim doomed; one claim for all          | wait                     | CLAIM_DELETED   | ...the members do not have a claim each
      # the pod of the removed member holds the claim
      1 claim doomed; 1 not a member; on record  | RestartPod demo-1        | DISCARDING_VOLUME
      """)
  @DisplayName("they move to new claims, one at a time:")
  void move(Look look, String act, Reason reason, String message) {
    assertStep(look.decide(look.record()), act, reason, message);
  }

  @Table(
      """
      1 claim doomed                     | 3 | The claims of demo-1 are deleted...Set the reclaim policy of the PersistentVolumes to Retain
      1 2 claim doomed; 1 2 volume kept  | 3 | The claims of demo-1, demo-2 are deleted...The volumes are kept
      1 voter; 0 claim doomed            | 1 | The claims of demo-0 are deleted...
      # the operator deletes a claim together with its pod
      1 claim doomed; 1 pod ends         | 2
      """)
  @DisplayName("the owner is warned, and no pod may be evicted:")
  void warning(Look look, int minAvailable, String warning) {
    Turn turn = look.turn();

    assertThat(turn.minAvailable()).isEqualTo(minAvailable);
    assertThat(turn.deletedClaims().isPresent()).isEqualTo(warning != null);
    turn.deletedClaims().ifPresent(said -> assertSays(said, warning));
  }

  @Table(
      """
      1 claim doomed                            | demo-1
      lost; 2 claim doomed; 2 pod ends          | demo-2
      # it is no member's, has none of its data, or is no claim
      1 not a member; on record; 1 claim doomed
      1 down; 1 new volume; 1 claim doomed
      1 claim doomed; data in the pods
      """)
  @DisplayName("their volumes are kept, with or without a quorum:")
  void kept(Look look, String members) {
    String toKeep =
        new DeletedClaims(look.seen(), look.record().lastKnown())
            .all().stream().map(VolumeView::member).collect(Collectors.joining(" "));

    assertThat(toKeep).isEqualTo(members == null ? "" : members);
  }
}
