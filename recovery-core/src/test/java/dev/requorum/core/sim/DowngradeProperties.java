package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.sim.Event.Kind;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Strategy;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AfterTry;

@Label("A downgrade")
@PropertyDefaults(tries = 30)
class DowngradeProperties {

  private static final int TURNS = 400;

  /** A downgrade of three members takes fewer. */
  private static final int TURNS_OF_DOWNGRADE = 29;

  private World world;

  @AfterTry
  void noHarmWasDone() {
    assertThat(world.report.wrongs).isEmpty();
  }

  @Property
  @Tag("B11")
  @Label("The members go back by one minor version, and none starts on data that it cannot read")
  void goesBack(@ForAll @IntRange(min = 1, max = 5) int size, @ForAll boolean backsUp) {
    givenCluster(size, backsUp);
    happens(Kind.DOWNGRADE);
    untilSettled();
    assertThat(world.record().attempts()).isZero();
    assertThat(world.report.times("starts on data of a newer etcd")).isZero();
  }

  @Example
  @Tag("B11")
  @Label(
      "If backups are set up, it begins with a new one, and ends with one that the older version can restore")
  void backups() {
    givenCluster(3, true);
    Instant asked = Instant.ofEpochSecond(world.now().getEpochSecond());
    Instant planned = world.buckets.record.nextAt().orElseThrow();
    happens(Kind.DOWNGRADE);
    until(this::isEnabled);
    assertThat(newest().backup().takenAt()).isAfterOrEqualTo(asked).isBefore(planned);
    until(() -> world.kube.downgrade.isEmpty());
    assertThat(newest().etcdVersion()).isEqualTo("3.5.36");
  }

  @Property(tries = 90)
  @Tag("B11")
  @Label("A member that is lost at any step is replaced, and the downgrade ends")
  void memberLost(
      @ForAll @IntRange(max = TURNS_OF_DOWNGRADE) int turns,
      @ForAll @IntRange(max = 2) int member) {
    givenDowngradeFor(turns);
    happens(Kind.LOSE_VOLUME, member);
    untilSettled();
    assertThat(world.record().attempts()).isZero();
  }

  @Property(tries = 120)
  @Tag("B11")
  @Label(
      "A quorum that is lost at any step is repaired in one attempt, from a disk or a backup, and the downgrade ends")
  void quorumLost(
      @ForAll @IntRange(max = TURNS_OF_DOWNGRADE) int turns,
      @ForAll @IntRange(min = 2, max = 3) int lost,
      @ForAll Strategy strategy) {
    givenDowngradeFor(turns);
    world.strategy = strategy;
    happens(Kind.LOSE_VOLUMES, lost);
    untilSettled();
    assertThat(world.record().attempts()).isOne();
  }

  @Property
  @Tag("B11")
  @Label("The owner can return to the newer version at any step")
  void calledOff(@ForAll @IntRange(max = TURNS_OF_DOWNGRADE) int turns) {
    givenDowngradeFor(turns);
    happens(Kind.UPGRADE);
    untilSettled();
    assertThat(world.record().attempts()).isZero();
  }

  @Property
  @Tag("B11")
  @Label(
      "If somebody cancels etcd's downgrade too early, the members return to the newer version and begin again")
  void canceledByHand(@ForAll @IntRange(min = 1, max = 3) int size, @ForAll boolean allRestart) {
    givenCluster(size, false);
    happens(Kind.DOWNGRADE);
    until(() -> world.kube.template.minor() == ClusterVersions.OLDER);
    world.versions.setDowngrading(world.leaders().get(0), false);
    happens(Kind.WAIT, 10);
    IntStream.range(0, allRestart ? size : 1).forEach(one -> happens(Kind.DELETE_POD, one));
    happens(Kind.WAIT, 10);
    untilSettled();
    assertThat(world.record().attempts()).isZero();
  }

  @Property
  @Tag("B11")
  @Label(
      "A backup that was made during a downgrade restores a whole cluster later, in either version")
  void restoredLater(@ForAll boolean calledOff, @ForAll @IntRange(min = 1, max = 3) int size) {
    givenCluster(3, false);
    happens(Kind.DOWNGRADE);
    until(() -> olderMember().isPresent());
    Etcd source = olderMember().orElseThrow();
    world.buckets.backUp(new Backup("halfway", world.now(), source.data.revision), source);
    happens(calledOff ? Kind.UPGRADE : Kind.DOWNGRADE);
    untilSettled();
    happens(Kind.LOSE_VOLUMES, 3);
    happens(Kind.RESIZE, size);
    untilSettled();
    assertThat(world.record().attempts()).isOne();
  }

  @Example
  @Tag("B11")
  @Label("Any other change of the pod template still holds up a rebuild, until it is taken back")
  void otherChange() {
    givenCluster(3, false);
    happens(Kind.DOWNGRADE);
    until(() -> olderMember().isPresent());
    int survivor = olderMember().orElseThrow().pod.ordinal;
    happens(Kind.EDIT_TEMPLATE, 2);
    IntStream.of(1, 2).forEach(next -> happens(Kind.LOSE_VOLUME, (survivor + next) % 3));
    until(() -> world.lastDecision.reason() == Reason.TEMPLATE_CHANGED);
    IntStream.range(0, 10).forEach(turn -> happens(Kind.TURN));
    assertThat(world.record().attempts()).isZero();
    happens(Kind.EDIT_TEMPLATE, 1);
    untilSettled();
  }

  private void givenCluster(int size, boolean backsUp) {
    world = new World(Setup.quiet(size, Volume.Kind.LOCAL), 1, new Report(false));
    world.strategy = Strategy.RESTORE;
    world.readsDisks = true;
    Simulator.begin(world, world.operator(0));
    world.write();
    world.backsUp = backsUp;
    until(() -> world.checks.backups.backedUp == backsUp);
  }

  private void givenDowngradeFor(int turns) {
    givenCluster(3, true);
    happens(Kind.DOWNGRADE);
    IntStream.range(0, turns).forEach(turn -> happens(Kind.TURN));
    assertThat(turns < TURNS_OF_DOWNGRADE || world.versions.isSettled())
        .as("each step is covered")
        .isTrue();
  }

  private Optional<Etcd> olderMember() {
    return world.running().filter(one -> one.minor() == ClusterVersions.OLDER).findFirst();
  }

  private boolean isEnabled() {
    return world.running().anyMatch(one -> one.data.agreed.downgrading());
  }

  private StoredBackup newest() {
    return world.buckets.record.newest().orElseThrow();
  }

  private void happens(Kind kind, int... figures) {
    Event.of(kind, figures).happenTo(world);
  }

  private void untilSettled() {
    happens(Kind.WAIT, 1);
    until(
        () -> world.isWhole() && world.record().ongoing().isEmpty() && world.versions.isSettled());
  }

  private void until(BooleanSupplier reached) {
    for (int turn = 0; turn < TURNS && !reached.getAsBoolean(); turn++) {
      happens(Kind.TURN);
    }
    assertThat(reached.getAsBoolean())
        .as("%s. %s", world.lastDecision.message(), world.versions.said)
        .isTrue();
  }
}
