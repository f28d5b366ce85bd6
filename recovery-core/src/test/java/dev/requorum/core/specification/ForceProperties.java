package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.engine.RecoveryEngine;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Step;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("The steps of a rebuild")
class ForceProperties extends OperatedCluster {

  @Property
  @Tag("S12")
  @Tag("S13")
  @Tag("S16")
  @Tag("S22")
  @Label(
      "A rebuild with --force-new-cluster counts its attempt, runs only the survivor if another member may still have its data, stops it, copies its data, marks the volumes, names the survivor alone in the initial cluster, starts it with the flag, removes the flag, seals, restarts, and only then adds members")
  void inThisOrder(@ForAll("losses") Loss loss) {
    int before = given(loss).acts().size();
    operator.until("an attempt", () -> world.record().attempts() == 1);
    assertThat(world.acts()).hasSize(before);
    endsWellAfterAttempts(1);

    String name = survivor().name();
    List<String> acts =
        world.acts().stream().skip(before).takeWhile(act -> !act.startsWith("AddLearner")).toList();
    boolean fences = loss.gone().size() < loss.size() - 1;
    if (fences) {
      assertThat(acts).startsWith("Resize " + OrdinalWindow.only(survivor().ordinal()));
    }
    assertThat(acts.stream().skip(fences ? 1 : 0))
        .containsExactly(
            "Resize " + new OrdinalWindow(survivor().ordinal(), 0),
            "Restore " + name,
            "Mark",
            "Write NEW",
            "Arm " + name,
            "DiscardRestore",
            "Disarm",
            "Write seal",
            "Restart " + name);
    assertThat(world.acts()).containsOnlyOnce("Arm " + name);
  }

  @Property
  @Tag("S14")
  @Tag("S16")
  @Label(
      "The flag --force-new-cluster never appears without its annotation, which names the incident. Neither is left when members are added")
  void flagAndMark(@ForAll("losses") Loss loss) {
    given(loss);
    until(
        "the end",
        incident -> {
          StatefulSetView set = world.statefulSet();
          if (set.forceFlag() || set.armedFor().isPresent()) {
            assertThat(set.forceFlag()).isTrue();
            assertThat(set.armedFor()).contains(incident.id());
            assertThat(set.window().replicas()).isOne();
            assertThat(incident.phase()).isEqualTo(Phase.REBUILDING);
          }
          return !incident.ongoing();
        });
    assertThat(world.acts()).contains("Arm " + survivor().name());
  }

  @Property
  @Tag("S15")
  @Label("No rebuild begins while the survivor's pod does not exist")
  void survivorPodMissing(@ForAll("losses") Loss loss) {
    given(loss);
    operator.steps(3);
    for (int second = 0; second < 40; second++) {
      loss.survivors().forEach(world::deletePodByForce);
      doesNothingFor(1);
    }

    assertThat(incident().phase()).isEqualTo(Phase.DETECTING);
    assertThat(incident().reason())
        .isIn(Reason.NO_SURVIVOR, Reason.SURVIVOR_POD_MISSING, Reason.PODS_MISSING);
  }

  @Property
  @Tag("S16")
  @Tag("S17")
  @Label(
      "The flag --force-new-cluster stays until the survivor is healthy, and so does the rebuild")
  void healthGate(@ForAll("losses") Loss loss) {
    SurvivorHealth never = (seen, assessment, survivor) -> Optional.of("not yet");
    RecoveryEngine strict = new RecoveryEngine(given(loss).ports(), TurnListener.none(), never);
    new Operator(world, Operator.POLICY, strict).steps(60);

    assertThat(incident().step()).contains(Step.VERIFY);
    assertThat(world.statefulSet().armed()).isTrue();
    assertThat(world.acts()).doesNotContain("Disarm");
    endsWellAfterAttempts(1);
  }

  @Property
  @Tag("S13")
  @Label(
      "A survivor that lost its volume is never started with --force-new-cluster: it would be empty")
  void survivorLosesItsVolume(@ForAll("losses") Loss loss, @ForAll("beforeTheStart") Step step) {
    given(loss);
    until(step);
    world.loseVolume(survivor().ordinal());
    pass(1);
    operator.steps(30);

    assertThat(world.timesRebuilt()).isZero();
    assertThat(world.record().ongoing()).isPresent();
    assertThat(operator.step().decision().blocked()).isTrue();
  }

  @Property
  @Tag("S06")
  @Label(
      "If the pod template changed after the survivor's pod was created, no rebuild begins until"
          + " the change is reverted or the pod was created again")
  void changedTemplate(
      @ForAll("losses") Loss loss, @ForAll @IntRange(max = 5) int turns, @ForAll boolean reverted) {
    given(loss);
    operator.steps(turns);
    world.editTemplate(2);
    operator.steps(40);
    assertThat(incident().reason()).isEqualTo(Reason.TEMPLATE_CHANGED);
    assertThat(world.record().attempts()).isZero();

    if (reverted) {
      world.editTemplate(1);
    } else {
      loss.survivors().forEach(world::deletePodByForce);
    }
    endsWellAfterAttempts(1);
  }

  @Property
  @Tag("S02")
  @Tag("S06")
  @Label("If the quorum comes back before the survivor was started, the rebuild is called off")
  void calledOff(@ForAll("crashes") Loss loss) {
    given(loss);
    operator.untilPhase(Phase.REBUILDING);
    loss.broken().forEach(world::mendProcess);
    pass(6);
    endsWellAfterAttempts(1);

    assertThat(world.record().incident()).isEmpty();
    assertThat(world.acts()).noneMatch(act -> act.startsWith("Arm") || act.startsWith("Resize"));
  }

  @Property
  @Tag("S20")
  @Label(
      "The quorum of a forced survivor is never taken for the former quorum. Its data loss is"
          + " recorded, even if a node falls silent in between")
  void forcedIsNotHealed(@ForAll("losses") Loss loss, @ForAll @IntRange(max = 1) int turns) {
    given(loss);
    operator.until("the flag", () -> world.statefulSet().armed());
    operator.steps(turns);
    String id = incident().id();
    int other = (survivor().ordinal() + 1) % 3;
    world.cutOff(other);
    operator.step();
    world.deletePodByForce(survivor().ordinal());
    pass(1);
    operator.steps(20);
    world.reconnect(other);
    endsWellAfterAttempts(1);

    assertThat(incident().id()).isEqualTo(id);
    assertThat(incident().dataLoss()).isPresent();
  }

  @Property
  @Tag("S01")
  @Label(
      "If enough voters come back for a majority, no member is cut off, and no new cluster is"
          + " forced")
  void majorityMayBeBack(@ForAll("crashes") Loss loss) {
    given(loss);
    operator.untilPhase(Phase.REBUILDING);
    int back = (survivor().ordinal() + 1) % 3;
    world.mendProcess(back);
    pass(6);
    world.mute(back);
    world.memberListFails(true);
    doesNothingFor(10);

    world.unmute(back);
    world.memberListFails(false);
    operator.steps(2);
    assertThat(world.record().incident()).isEmpty();
  }
}
