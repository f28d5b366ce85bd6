package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Expected.assertStep;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("In a move, the cluster's own members")
class OwnMembersTest {

  @Table(
      """
      2 a learner | Promote 102                   | PROMOTING
      unsealed    | WriteInitialCluster seal      | SEALING
      1 gone      | Remove 101 and demo-1 claim-1 | MEMBER_REPLACED
      """)
  @DisplayName("are promoted, sealed in and replaced as in any cluster:")
  void bringUp(String look, String act, Reason reason) {
    assertStep(of(look).bringUp().orElseThrow(), act, reason, null);
  }

  @Test
  @DisplayName("are added as learners")
  void add() {
    assertStep(of("0 alone").add().orElseThrow(), "AddLearner demo-1", Reason.ADDING_LEARNER, null);
  }

  @Test
  @DisplayName("lose the ticket of a learner when the membership is sealed")
  void seal() {
    OwnMembers members = of("2 a new learner; 2 admitted");

    assertStep(members.seal().orElseThrow(), "WriteInitialCluster seal", Reason.SEALING, null);
  }

  @Test
  @DisplayName("lose their pod after they have left")
  void left() {
    OwnMembers members = of("2 not a member");

    assertStep(members.runMembersOnly().orElseThrow(), "Resize [0, 2)", Reason.RESIZING, null);
  }

  @Test
  @DisplayName("need nothing when all of them vote")
  void complete() {
    OwnMembers members = of("3 voters");

    assertThat(List.of(members.bringUp(), members.seal(), members.add(), members.runMembersOnly()))
        .allSatisfy(step -> assertThat(step).isEmpty());
  }

  private static OwnMembers of(String words) {
    Look look = Look.of(words);
    return new OwnMembers(look.seen(), look.assess(), look.record(), RecoveryPolicy.defaults());
  }
}
