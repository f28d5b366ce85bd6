package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Watcher.Point;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("A survivor that is lost")
class LostSurvivorProperties extends OperatedCluster {

  private static final int SURVIVOR = 3;
  private static final int OTHER = 4;

  @Property(tries = 50)
  @Tag("S06")
  @Tag("S22")
  @Label(
      "If the survivor is lost before the point of no return and another voter has its volume, the cluster is rebuilt from that one, after another grace period and as a second attempt, wherever the operator dies")
  void anotherTakesItsPlace(
      @ForAll("beforeTheStart") Step step,
      @ForAll @IntRange(min = 1, max = 30) int turn,
      @ForAll Point point) {
    givenRebuildAt(step, Set.of());
    world.loseVolume(SURVIVOR);
    pass(1);
    operatorDies(turn, point);
    endsWellAfterAttempts(2);

    assertThat(survivor().ordinal()).isEqualTo(OTHER);
    assertThat(world.revision()).contains(REVISION_AT_LOSS);
    assertThat(world.timesRebuilt()).isOne();
  }

  @Property
  @Tag("S06")
  @Label(
      "If the survivor only crashed, the cluster is still rebuilt from its data, which is the latest")
  void crashed(@ForAll("beforeTheStart") Step step) {
    givenRebuildAt(step, Set.of(OTHER));
    world.breakProcess(SURVIVOR);
    pass(1);
    until(Step.VERIFY);
    world.mendProcess(SURVIVOR);
    endsWellAfterAttempts(1);

    assertThat(survivor().ordinal()).isEqualTo(SURVIVOR);
    assertThat(world.revision()).contains(REVISION_AT_LOSS);
  }

  @Property
  @Tag("S20")
  @Label("If a survivor is lost, the writes that only it had are reported as lost")
  void accounted(@ForAll("beforeTheStart") Step step) {
    givenRebuildAt(step, Set.of(OTHER));
    world.loseVolume(SURVIVOR);
    pass(1);
    endsWellAfterAttempts(2);

    assertThat(survivor().ordinal()).isEqualTo(OTHER);
    assertThat(dataLoss().message()).contains("2 revisions are lost");
  }

  @Property(tries = 50)
  @Tag("S06")
  @Label(
      "After the point of no return the operator chooses no other survivor, whatever happens to either of them")
  void noReturn(
      @ForAll boolean losesItsVolume,
      @ForAll @IntRange(max = 4) int turnsAfter,
      @ForAll @IntRange(min = 1, max = 10) int turn,
      @ForAll Point point) {
    givenRebuildAt(Step.RESTORE, Set.of());
    until("the point of no return", incident -> incident.noReturnAt().isPresent());
    operator.steps(turnsAfter);
    String id = incident().id();
    if (losesItsVolume) {
      // While the survivor is told to start alone, it also does so on an empty volume.
      harmIsPossible = true;
      world.loseVolume(SURVIVOR);
    } else {
      world.breakProcess(SURVIVOR);
    }
    pass(1);
    operatorDies(turn, point);
    operator.steps(60);

    assertThat(incident().id()).isEqualTo(id);
    assertThat(survivor().ordinal()).isEqualTo(SURVIVOR);
    assertThat(world.record().attempts()).isOne();
    assertThat(world.acts()).doesNotContain("Arm demo-" + OTHER);
  }

  @Property
  @Tag("S06")
  @Tag("S20")
  @Label(
      "If the new directory is damaged before the survivor was seen to serve, and no other voter has its volume, the cluster is rebuilt from the original data again. Both rebuilds report a loss")
  void damagedDirectory(@ForAll Strategy strategy, @ForAll boolean anotherIsLeft) {
    givenReadable(5).by(strategy);
    world.write();
    operator.steps(3);
    (anotherIsLeft ? List.of(0, 1, 2) : List.of(0, 1, 2, OTHER)).forEach(world::loseVolume);
    pass(1);
    until("the point of no return", one -> one.noReturnAt().isPresent());
    operator.steps(2);
    world.damageDatabase(SURVIVOR);
    pass(1);
    if (anotherIsLeft) {
      until("the advice", one -> one.message().contains("choose the survivor"));
      assertThat(doesNothingFor(20).reason()).isEqualTo(Reason.VERIFYING);
      world.chooseSurvivor(SURVIVOR);
    }

    endsWellAfterAttempts(2);

    assertThat(survivor().ordinal()).isEqualTo(SURVIVOR);
    assertThat(world.record().incidents())
        .allMatch(Incident::unacknowledged)
        .extracting(Incident::served)
        .containsExactly(false, true);
  }

  @Property
  @Tag("S06")
  @Tag("S20")
  @Label(
      "If the survivor loses its volume after the point of no return, a human can choose another voter. The cluster is rebuilt from its former data, and both rebuilds report a loss")
  void humanChoosesAnother(@ForAll @IntRange(min = 1, max = 20) int turn, @ForAll Point point) {
    givenRebuildAt(Step.RESTORE, Set.of());
    until("the point of no return", one -> one.noReturnAt().isPresent());
    world.loseVolume(SURVIVOR);
    until("the advice", one -> one.message().endsWith("choose the survivor"));

    world.chooseSurvivor(OTHER);
    operatorDies(turn, point);
    endsWellAfterAttempts(2);

    assertThat(survivor().ordinal()).isEqualTo(OTHER);
    assertThat(world.record().incidents()).hasSize(2).allMatch(Incident::unacknowledged);
  }

  private void givenRebuildAt(Step step, Set<Integer> behind) {
    given(new Loss(5, Set.of(0, 1, 2), Set.of(), behind));
    until(step);
    assertThat(survivor().ordinal()).isEqualTo(SURVIVOR);
  }
}
