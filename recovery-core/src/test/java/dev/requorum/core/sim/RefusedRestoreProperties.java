package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.TopUp;
import java.util.function.BooleanSupplier;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AfterTry;

@Label("A restore pod that Kubernetes refuses")
@PropertyDefaults(tries = 7)
class RefusedRestoreProperties {

  private static final int TURNS = 400;

  private World world;

  @AfterTry
  void noHarmWasDone() {
    assertThat(world.report.wrongs).isEmpty();
  }

  @Property
  @Tag("L01")
  @Tag("A01")
  @Label(
      "If a quota makes room for the restore pod within a minute, the rebuild leaves nothing out")
  void roomInTime(@ForAll @IntRange(max = 55) int seconds, @ForAll boolean answersDryRuns) {
    givenRefusal(RestoreQuota.ALL, answersDryRuns);
    long raised = world.kube.second + seconds;
    until(() -> world.kube.second >= raised);

    world.quota.refusedParts = 0;

    assertThat(report()).endsWith("2 sessions were ended").doesNotContain("without");
  }

  @Property
  @Tag("L01")
  @Tag("A01")
  @Label(
      "If a quota refuses the restore pod for a minute, a smaller pod rebuilds the cluster, and the report names what was left out")
  void noRoom(@ForAll boolean refusesSessions, @ForAll boolean answersDryRuns) {
    givenRefusal(refusesSessions ? RestoreQuota.ALL : RestoreQuota.TOP_UP, answersDryRuns);

    assertThat(report())
        .containsPattern("without (the continuous|either) log")
        .endsWith(refusesSessions ? "sessions could not be ended" : "2 sessions were ended");
    assertThat(incident().restore().flatMap(RestoreTry::topUp).flatMap(TopUp::whyNot).orElseThrow())
        .startsWith("its pod was refused: ")
        .endsWith(RestoreQuota.REFUSAL);
  }

  private void givenRefusal(int parts, boolean answersDryRuns) {
    world = new World(Setup.quiet(3, Volume.Kind.LOCAL), 1, new Report(false));
    world.strategy = Strategy.RESTORE;
    world.readsDisks = true;
    Simulator.begin(world, world.operator(0));
    world.keepLog();
    world.write();
    until(() -> world.shippers.follows() && world.logs.chain().isPresent());
    world.quota.refusedParts = parts;
    world.quota.answersDryRuns = answersDryRuns;
    world.member(0).loseVolume();
    world.member(1).loseVolume();
    until(() -> world.operator(0).last.reason() == Reason.ACT_REFUSED);
  }

  private String report() {
    until(() -> !incident().ongoing());
    assertThat(world.record().attempts()).isOne();
    return incident().dataLoss().orElseThrow().message();
  }

  private Incident incident() {
    return world.record().incident().orElseThrow();
  }

  private void until(BooleanSupplier reached) {
    for (int turn = 0; turn < TURNS && !reached.getAsBoolean(); turn++) {
      world.operator(0).step();
    }
    assertThat(reached.getAsBoolean()).as(world.operator(0).last.message()).isTrue();
  }
}
