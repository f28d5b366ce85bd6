package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.AttemptLimits;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.model.Operator;
import dev.requorum.core.model.Watcher.Point;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Step;
import java.time.Duration;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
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
      "A cluster that lost all volumes is rebuilt from its newest backup, with all that was written before, wherever the operator dies (1 to 5 members)")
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
      "If a lost volume is found again before anything was started from a backup, the cluster is rebuilt from that volume")
  void foundAgain(@ForAll("beforeTheStart") Step step, @ForAll @IntRange(max = 2) int found) {
    long latest = givenOneWriteAfterABackup(3);
    IntStream.range(0, 3).forEach(world::loseVolume);
    until(step);

    world.bringBack(found);
    operator.untilSteady();
    assertThat(dataLoss().retainedRevision()).isEqualTo(latest);
  }

  @Property
  @Tag("S06")
  @Tag("S27")
  @Label(
      "If a cluster lost all volumes and its newest backups are damaged, it is rebuilt from the newest whole one, wherever the operator dies and however few attempts are allowed. The account says so")
  void fromAnEarlierBackup(
      @ForAll @IntRange(min = 1, max = 2) int damaged,
      @ForAll @IntRange(min = 1, max = 60) int turn,
      @ForAll Point point) {
    long latest = givenThreeBackupsOneWriteApart();
    use(
        Operator.POLICY.withLimits(
            new AttemptLimits(1, Duration.ofHours(1), Duration.ofHours(1)), 1000));
    IntStream.range(0, damaged).forEach(world::damageBackup);
    IntStream.range(0, 3).forEach(world::loseVolume);

    operatorDies(turn, point);

    endsWellAfterAttempts(1 + damaged);
    assertThat(dataLoss().retainedRevision()).isEqualTo(latest - damaged);
    assertThat(dataLoss().lostAtLeast()).isEqualTo(damaged);
    assertThat(dataLoss().message())
        .contains("damaged or missing")
        .hasSizeLessThanOrEqualTo(Words.LONGEST);
    assertThat(dataLoss().lastSeen()).allMatch(member -> member.volume().isEmpty());
    assertThat(incident().unusableBackups()).hasSize(damaged);
  }

  @Example
  @Tag("S27")
  @Label(
      "A rebuild from the backup before a damaged one needs an approval if that backup is too old")
  void earlierBackupIsTooOld() {
    long latest = givenOneWriteAfterABackup(3);
    world.advance(Duration.ofHours(3));
    world.backUp();
    world.damageBackup(0);
    IntStream.range(0, 3).forEach(world::loseVolume);

    until(Reason.AWAITING_APPROVAL);
    assertThat(incident().unusableBackups()).hasSize(1);
    doesNothingFor(10);
    world.approve(plan().hash());

    operator.untilSteady();
    assertThat(dataLoss().retainedRevision()).isEqualTo(latest - 1);
  }

  @Example
  @Tag("S27")
  @Label(
      "If all backups are damaged, a rebuild waits. When the restore pod is deleted, it begins with the newest")
  void allBackupsAreDamaged() {
    long latest = givenThreeBackupsOneWriteApart();
    IntStream.range(0, 3).forEach(world::damageBackup);
    IntStream.range(0, 3).forEach(world::loseVolume);

    until("all are given up", incident -> incident.unusableBackups().size() == 3);
    assertThat(doesNothingFor(10))
        .returns(Reason.BACKUP_UNUSABLE, Decision::reason)
        .returns(true, Decision::blocked);
    world.repairBackups();
    world.deleteRestorePod();

    operator.untilSteady();
    assertThat(dataLoss().retainedRevision()).isEqualTo(latest);
  }

  @Property
  @Tag("S06")
  @Tag("S27")
  @Label(
      "A cluster that lost all volumes comes back from a backup in another zone than the first member's new volume, wherever the operator dies")
  void fromAnotherZone(@ForAll @IntRange(min = 1, max = 30) int turn, @ForAll Point point) {
    long latest = givenOneWriteAfterABackup(3);
    world.keepBackupsBeside(1);
    IntStream.range(0, 3).forEach(world::loseVolume);

    operatorDies(turn, point);

    endsWellAfterAttempts(1);
    assertThat(world.acts()).contains("DiscardEmptyVolume");
    assertThat(dataLoss().retainedRevision()).isEqualTo(latest - 1);
  }

  private long givenThreeBackupsOneWriteApart() {
    givenOneWriteAfterABackup(3);
    world.backUp();
    world.write();
    world.backUp();
    return world.revision().orElseThrow();
  }

  private long givenOneWriteAfterABackup(int size) {
    givenHealthy(size).startedMembersWait().write();
    world.backUp();
    world.write();
    operator.steps(3);
    return world.revision().orElseThrow();
  }
}
