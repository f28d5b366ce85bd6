package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Reason;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("What never starts a recovery")
class NeverTriggersProperties extends OperatedCluster {

  @Property
  @Tag("S03")
  @Label(
      "No recovery starts for a cluster of one member without a backup: no other member has its data")
  void singleMember(@ForAll boolean volumeGone) {
    givenHealthy(1).breakProcess(0);
    if (volumeGone) {
      world.loseVolume(0);
    }
    pass(1);

    assertThat(doesNothingFor(80))
        .matches(Decision::blocked)
        .returns(Reason.SINGLE_MEMBER, Decision::reason);
    assertThat(everRecorded()).isEmpty();
  }

  @Property
  @Tag("S03")
  @Label(
      "No recovery starts for a cluster whose members were never all healthy, whatever it loses (2 to 9 members)")
  void neverBootstrapped(@ForAll @IntRange(min = 2, max = 9) int size) {
    given(new Operator(Sandbox.of(size))).breakProcess(0);
    pass(1);
    doesNothingFor(5);
    IntStream.range(1, size).forEach(world::breakProcess);

    assertThat(doesNothingFor(60).reason()).isEqualTo(Reason.NEVER_BOOTSTRAPPED);
    assertThat(everRecorded()).isEmpty();
  }

  @Property
  @Tag("S02")
  @Label(
      "No recovery starts if somebody scales the StatefulSet down, even to 0: its members are run again (1 to 5 members)")
  void scaledDown(
      @ForAll @IntRange(min = 1, max = 5) int size,
      @ForAll @IntRange(max = 4) int replicas,
      @ForAll @IntRange(min = 1, max = 60) int secondsUnseen) {
    givenHealthy(size).scale(Math.min(replicas, size - 1));
    pass(secondsUnseen);
    endsWellAfterAttempts(0);
  }
}
