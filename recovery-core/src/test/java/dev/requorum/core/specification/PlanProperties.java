package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Loss;
import dev.requorum.ports.Reason;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Strategy;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("Who decides")
class PlanProperties extends OperatedCluster {

  @Property
  @Tag("S22")
  @Label("If a human has to approve, a plan is carried out only by its hash")
  void approved(@ForAll("losses") Loss loss, @ForAll Strategy strategy) {
    given(loss).by(strategy).askFor(RecoveryWish.Mode.APPROVE);
    world.approve("0123456789abcdef");
    assertThat(doesNothingFor(40).reason()).isEqualTo(Reason.AWAITING_APPROVAL);

    String hash = plan().hash();
    world.approve(hash);
    endsWellAfterAttempts(1);
    assertThat(plan().hash()).isEqualTo(hash);
  }

  @Property
  @Tag("S22")
  @Label(
      "If the facts of a loss change, there is another plan, and the approval of the old one does not count")
  void voided(@ForAll("crashes") Loss loss) {
    given(loss).askFor(RecoveryWish.Mode.APPROVE);
    until(Reason.AWAITING_APPROVAL);
    String first = plan().hash();
    world.approve(first);
    world.loseVolume(loss.broken().iterator().next());

    assertThat(doesNothingFor(30).reason()).isEqualTo(Reason.AWAITING_APPROVAL);
    assertThat(plan().hash()).isNotEqualTo(first);
    assertThat(incident().message()).contains("is void", plan().hash());
    world.approve(plan().hash());
    endsWellAfterAttempts(1);
  }

  @Property
  @Tag("S22")
  @Label("If recovery is off, the loss and the plan are reported, and nothing is done")
  void never(@ForAll("losses") Loss loss, @ForAll Strategy strategy) {
    given(loss).by(strategy).askFor(RecoveryWish.Mode.NEVER);
    assertThat(doesNothingFor(40).reason()).isEqualTo(Reason.RECOVERY_OFF);
    assertThat(plan().strategy()).isEqualTo(strategy);

    world.askFor(RecoveryWish.Mode.AUTOMATIC);
    endsWellAfterAttempts(1);
  }

  @Property
  @Tag("S06")
  @Label("A rebuild that has begun continues, whatever the mode becomes")
  void carriedOn(
      @ForAll("losses") Loss loss,
      @ForAll Strategy strategy,
      @ForAll @IntRange(max = 15) int turns,
      @ForAll boolean off) {
    given(loss).by(strategy);
    operator.untilPhase(Phase.REBUILDING);
    operator.steps(turns);
    world.askFor(off ? RecoveryWish.Mode.NEVER : RecoveryWish.Mode.APPROVE);
    endsWellAfterAttempts(1);
  }
}
