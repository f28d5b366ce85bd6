package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("A voter that was restarted without a quorum")
class LastVoterProperties extends OperatedCluster {

  @Property
  @Tag("S12")
  @Tag("S24")
  @Label(
      "If a voter that was restarted without a quorum is the only member left, the cluster is rebuilt from it by either strategy, with all its data (2 to 7 members)")
  void theOnlyOneLeft(
      @ForAll @IntRange(min = 2, max = 7) int size,
      @ForAll @IntRange(max = 6) int any,
      @ForAll Strategy strategy) {
    givenHealthy(size).by(strategy).write();
    operator.steps(2);
    long had = world.revision().orElseThrow();
    restartWhileOthers(world::loseVolume, List.of(any % size));
    endsWellAfterAttempts(1);

    assertThat(survivor().ordinal()).isEqualTo(any % size);
    assertThat(survivor().basis()).isEqualTo(Survivor.Basis.LAST_SEEN);
    assertThat(plan().strategy()).isEqualTo(strategy);
    assertThat(dataLoss().retainedRevision()).isEqualTo(had);
    assertThat(world.revision()).contains(had + plan().revisionBump());
  }

  @Property
  @Tag("S26")
  @Label(
      "If two voters that were restarted without a quorum are left, or one and a member that is down, and no disk can be read, nothing is changed, however long it lasts (4 to 7 members)")
  void cannotBeRanked(
      @ForAll @IntRange(min = 4, max = 7) int size,
      @ForAll @IntRange(max = 6) int any,
      @ForAll @IntRange(max = 6) int further,
      @ForAll boolean oneIsDown) {
    int other = (any + 1 + further % (size - 1)) % size;
    givenHealthy(size);
    restartWhileOthers(world::loseVolume, List.of(any % size, other));
    if (oneIsDown) {
      world.breakProcess(other);
    }

    assertThat(doesNothingFor(60).reason()).isEqualTo(Reason.NO_SURVIVOR);
  }

  @Property
  @Tag("S06")
  @Label(
      "If other voters come back with their volumes before the survivor was started, the quorum is back and nothing was changed")
  void comesBack(@ForAll @IntRange(max = 2) int left) {
    List<String> acts = givenHealthy(3).acts();
    restartWhileOthers(world::breakProcess, List.of(left));
    operator.steps(60);
    IntStream.range(0, 3).forEach(world::mendProcess);
    endsWellAfterAttempts(0);

    assertThat(world.record().incident()).isEmpty();
    assertThat(world.acts()).isEqualTo(acts);
  }

  @Property
  @Tag("S02")
  @Tag("S24")
  @Label(
      "If the survivor loses its volume before it was started, the cluster is rebuilt from another"
          + " voter that the fence had stopped")
  void theOneThatTheFenceStopped(@ForAll Strategy strategy, @ForAll boolean fenced) {
    givenHealthy(5).by(strategy).startedMembersWait();
    List.of(0, 1, 2).forEach(world::loseVolume);
    operator.untilPhase(Phase.REBUILDING);
    if (fenced) {
      operator.until("the fence", () -> world.statefulSet().window().replicas() == 1);
      pass(1);
    }
    world.loseVolume(3);
    pass(1);
    endsWellAfterAttempts(2);

    assertThat(survivor().ordinal()).isEqualTo(4);
    assertThat(survivor().basis() == Survivor.Basis.LAST_SEEN).isEqualTo(fenced);
  }

  private void restartWhileOthers(IntConsumer fail, List<Integer> restarted) {
    world.startedMembersWait();
    IntStream.range(0, world.goal().size()).filter(one -> !restarted.contains(one)).forEach(fail);
    restarted.forEach(world::deletePodByForce);
    pass(1);
  }
}
