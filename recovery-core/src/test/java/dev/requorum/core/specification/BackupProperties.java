package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Watcher.Point;
import dev.requorum.ports.record.Step;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("A cluster that lost all volumes")
class BackupProperties extends OperatedCluster {

  @Property
  @Tag("S06")
  @Tag("S27")
  @Label(
      "It is rebuilt from its newest backup, with all that was written before, wherever the operator"
          + " dies (1 to 5 members)")
  void fromTheNewestBackup(
      @ForAll @IntRange(min = 1, max = 5) int size,
      @ForAll @IntRange(min = 1, max = 30) int turn,
      @ForAll Point point) {
    long latest = givenOneWriteAfterABackup(size);
    IntStream.range(0, size).forEach(world::loseVolume);
    operatorDies(turn, point);
    endsWellAfterAttempts(1);

    assertThat(dataLoss().retainedRevision()).isEqualTo(latest - 1);
    assertThat(dataLoss().lostAtLeast()).isEqualTo(1);
  }

  @Property
  @Tag("S02")
  @Tag("S27")
  @Label(
      "While a PersistentVolume of a member is left, no older backup is used. If somebody brings it"
          + " back, the cluster is rebuilt from its data (2 to 5 members)")
  void volumeIsLeft(
      @ForAll @IntRange(min = 2, max = 5) int size, @ForAll @IntRange(max = 4) int any) {
    long latest = givenOneWriteAfterABackup(size);
    IntStream.range(0, size).filter(one -> one != any % size).forEach(world::loseVolume);
    world.loseClaim(any % size);
    doesNothingFor(60);

    world.bringBack(any % size);
    operator.untilSteady();
    assertThat(dataLoss().retainedRevision()).isEqualTo(latest);
  }

  @Property
  @Tag("S02")
  @Tag("S27")
  @Label(
      "If a volume is found again before anything was started from the backup, the cluster is"
          + " rebuilt from that volume")
  void foundAgain(@ForAll("beforeTheStart") Step step, @ForAll @IntRange(max = 2) int found) {
    long latest = givenOneWriteAfterABackup(3);
    IntStream.range(0, 3).forEach(world::loseVolume);
    until(step);

    world.bringBack(found);
    operator.untilSteady();
    assertThat(dataLoss().retainedRevision()).isEqualTo(latest);
  }

  private long givenOneWriteAfterABackup(int size) {
    givenHealthy(size).startedMembersWait().write();
    world.backUp();
    world.write();
    operator.steps(3);
    return world.revision().orElseThrow();
  }
}
