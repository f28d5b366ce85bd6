package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("A rebuilt member whose volume is lost and comes back")
class ReturnedDirectoryProperties {
  private static final int TURNS = 400;

  private World world;

  @Property(tries = 52)
  @Tag("S06")
  @Label(
      "If the volume of a rebuilt member comes back before a backup takes its place, the cluster goes on with what that member has written")
  void goesOn(@ForAll Strategy strategy, @ForAll @IntRange(max = 25) int turnsWithoutVolume) {
    givenRebuiltMemberThatServesUnseen(strategy);
    Incident rebuild = incident();
    world.member(0).loseVolume();

    until(() -> incident().abandoned() && world.kube.initialCluster.orElseThrow().isSealed());
    for (int turn = 0; turn < turnsWithoutVolume && !restoresBackup(); turn++) {
      world.operator(0).step();
    }

    world.member(0).bringBack();
    until(() -> !incident().ongoing());

    assertThat(world.directory()).isEqualTo(rebuild.newDirectory());
    assertThat(world.record().incidents().filter(Incident::unacknowledged))
        .singleElement()
        .matches(Incident::served);
    assertThat(world.report.wrongs).isEmpty();
  }

  @Example
  @Tag("B08")
  @Label(
      "If the volume of a requested restore is lost and comes back, the cluster goes on with what was written on it")
  void requested() {
    givenRequestedRestoreThatServesUnseen(1);
    Incident restore = incident();
    world.member(0).loseVolume();
    until(() -> incident().abandoned());

    world.member(0).bringBack();
    until(() -> world.record().ongoing().isEmpty());

    assertThat(world.directory()).isEqualTo(restore.newDirectory());
    assertThat(world.report.wrongs).isEmpty();
  }

  @Example
  @Tag("S06")
  @Label(
      "If former data may have served since, the operator waits. Once the volume is put aside, the cluster goes on with the former data")
  void putAside() {
    givenRequestedRestoreThatServesUnseen(3);
    world.member(0).loseVolume();
    world.chosen = Optional.of(1);
    until(() -> world.kube.window.replicas() == 3);
    world.pass(Duration.ofSeconds(10));
    assertThat(world.write()).as("the former data serves").isTrue();
    List<Replica> others = List.of(world.member(1), world.member(2));
    others.forEach(Replica::breakProcess);

    world.member(0).bringBack();
    until(() -> world.operator(0).last.reason() == Reason.AWAITING_APPROVAL);
    world.member(0).loseVolume();
    others.forEach(Replica::mend);
    until(() -> world.isWhole() && world.record().ongoing().isEmpty());

    assertThat(world.directory()).isEmpty();
    assertThat(world.report.wrongs).isEmpty();
  }

  private void givenRequestedRestoreThatServesUnseen(int size) {
    world = new World(Setup.quiet(size, Volume.Kind.LOCAL), 1, new Report(false));
    Simulator.begin(world, world.operator(0));
    Stream.of(Event.Kind.BACK_UP, Event.Kind.ASK_RESTORE, Event.Kind.APPROVE_RESTORE)
        .forEach(kind -> Event.of(kind).happenTo(world));
    serveUnseen();
  }

  private void givenRebuiltMemberThatServesUnseen(Strategy strategy) {
    world = new World(Setup.quiet(3, Volume.Kind.LOCAL), 1, new Report(false));
    world.strategy = strategy;
    world.readsDisks = true;
    Simulator.begin(world, world.operator(0));
    Event.of(Event.Kind.BACK_UP).happenTo(world);
    world.member(1).loseVolume();
    world.member(2).loseVolume();
    serveUnseen();
  }

  private void serveUnseen() {
    until(() -> world.operator(0).last.reason() == Reason.VERIFYING);
    world.pass(Duration.ofSeconds(10));
    assertThat(world.leaders()).hasSize(1);
    world.write();
  }

  private boolean restoresBackup() {
    return !incident().abandoned() && incident().restore().isPresent();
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
