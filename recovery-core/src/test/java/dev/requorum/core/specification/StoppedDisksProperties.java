package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.model.Operator;
import dev.requorum.core.model.Watcher.Point;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("The disks of voters that do not answer, without a quorum")
class StoppedDisksProperties extends OperatedCluster {
  private static final RecoveryPolicy PATIENT =
      Operator.POLICY.withWindows(Duration.ofSeconds(5), Duration.ofDays(1));

  @Property
  @Tag("D04")
  @Tag("D05")
  @Label(
      "After a power cut that damages a majority of the databases, the cluster is rebuilt from a whole disk by either strategy. Nobody waits for the damaged ones, and no acknowledged write is lost (3 to 5 members)")
  void powerCut(
      @ForAll @IntRange(min = 3, max = 5) int size,
      @ForAll @IntRange(max = 4) int any,
      @ForAll Strategy strategy) {
    givenReadable(size).by(strategy);
    use(PATIENT);
    long acknowledged = world.revision().orElseThrow() + 1;
    world.cutPowerAfterWrite();
    allBut(any % size).forEach(world::damageDatabase);

    endsWellAfterAttempts(1);

    assertThat(survivor().ordinal()).isEqualTo(any % size);
    assertThat(plan().strategy()).isEqualTo(strategy);
    assertThat(world.revision()).contains(acknowledged + plan().revisionBump());
    assertThat(dataLoss().message()).endsWith("No acknowledged write is lost");
    assertThat(incident().unacknowledged()).isTrue();
  }

  @Property
  @Tag("D05")
  @Label(
      "After a rebuild from the only disk that is left, the account says that everything which this disk held is kept, and no more")
  void oneDisk(@ForAll @IntRange(max = 2) int left) {
    long acknowledged = givenReadable(3).revision().orElseThrow() + 1;
    world.cutPowerAfterWrite();
    allBut(left).forEach(world::loseVolume);

    endsWellAfterAttempts(1);

    assertThat(world.revision()).contains(acknowledged + plan().revisionBump());
    assertThat(dataLoss().message())
        .contains("everything that this disk held", "Later writes may be lost");
  }

  @Example
  @Tag("D05")
  @Label(
      "If the survivor's WAL cannot be applied, its database is restored, and the account says so")
  void withoutLog() {
    givenReadable(3).failDrains();
    world.cutPowerAfterWrite();
    allBut(0).forEach(world::damageDatabase);

    endsWellAfterAttempts(1);

    assertThat(incident().restore().orElseThrow().whyNotDrained())
        .contains("the log cannot be applied");
    assertThat(dataLoss().message())
        .contains("without its log")
        .doesNotContain("No acknowledged", "this disk held");
  }

  @Property
  @Tag("D04")
  @Tag("S24")
  @Label(
      "A voter that is stopped and has the latest WAL is chosen as the survivor before one that answers")
  void stoppedAndLatest(@ForAll Strategy strategy) {
    givenReadable(3).by(strategy).lagBehind(2);
    world.write();
    world.write();
    long acknowledged = world.revision().orElseThrow();
    world.breakProcess(0);
    world.loseVolume(1);
    world.catchUp(2);

    endsWellAfterAttempts(1);

    assertThat(survivor().ordinal()).isZero();
    assertThat(plan().strategy()).isEqualTo(Strategy.RESTORE);
    assertThat(world.revision()).contains(acknowledged + plan().revisionBump());
  }

  @Property
  @Tag("D04")
  @Label(
      "A rebuild uses a database whose WAL is damaged if it is the best that is left, also in a cluster of one")
  void databaseAlone(@ForAll @IntRange(min = 1, max = 3) int size) {
    long had = givenReadable(size).revision().orElseThrow();
    world.backUp();
    use(PATIENT);
    allBut(0).forEach(world::emptyVolume);
    world.damageWal(0);

    endsWellAfterAttempts(1);

    assertThat(plan().backup()).isEmpty();
    assertThat(dataLoss().retainedRevision()).isEqualTo(had);
    assertThat(dataLoss().message()).contains("without its log");
  }

  @Property
  @Tag("D04")
  @Tag("S27")
  @Label(
      "If no disk can be used, the cluster is rebuilt from the newest backup, also in a cluster of one. The damaged data is kept")
  void backup(@ForAll @IntRange(min = 1, max = 3) int size) {
    givenReadable(size).backUp();
    use(PATIENT);
    List<String> claims = IntStream.range(0, size).mapToObj(world::claimUid).toList();
    IntStream.range(0, size).forEach(world::damageDatabase);

    endsWellAfterAttempts(1);

    assertThat(plan().backup()).isPresent();
    assertThat(claims).allMatch(claim -> world.keepsFormerData(claim, incident().id()));
  }

  @Property
  @Tag("D04")
  @Label(
      "If no member starts although a majority has whole disks, nothing is rebuilt (1 to 5 members)")
  void noneStarts(@ForAll @IntRange(min = 1, max = 5) int size) {
    givenReadable(size).backUp();
    IntStream.range(0, size).forEach(world::breakProcess);

    doesNothingFor(200);
  }

  @Example
  @Tag("D04")
  @Label("A voter with a whole disk is waited for as long as it could bring the quorum back")
  void mayComeBack() {
    givenReadable(3).damageDatabase(0);
    world.breakProcess(1);
    use(PATIENT);
    doesNothingFor(100);

    world.mendProcess(1);
    endsWellAfterAttempts(0);
  }

  @Example
  @Tag("D04")
  @Label("A silent node blocks the rebuild, whatever the other disks say")
  void silentNode() {
    givenReadable(3).cutOff(0);
    world.damageDatabase(1);

    assertThat(doesNothingFor(100).reason()).isEqualTo(Reason.MEMBER_UNREACHABLE);
  }

  @Property
  @Tag("D06")
  @Label(
      "A human can choose the survivor, and skip the wait. The choice does not apply to the next loss")
  void chosen(@ForAll @IntRange(max = 2) int member) {
    givenReadable(3);
    use(Operator.POLICY.withWindows(Duration.ofDays(1), Duration.ofDays(1)));
    allBut(2).forEach(world::breakProcess);
    doesNothingFor(20);

    world.chooseSurvivor(member);
    endsWellAfterAttempts(1);
    assertThat(survivor().ordinal()).isEqualTo(member);

    allBut(member).forEach(world::loseVolume);
    assertThat(doesNothingFor(60).reason()).isEqualTo(Reason.WAITING_GRACE_PERIOD);
  }

  @Example
  @Tag("D06")
  @Label("A human cannot choose a member without usable data as the survivor")
  void chosenInVain() {
    givenReadable(3);
    allBut(2).forEach(world::loseVolume);
    world.chooseSurvivor(0);

    assertThat(doesNothingFor(30).message()).startsWith("demo-0 was chosen as the survivor, but");
  }

  @Property(tries = 60)
  @Tag("D05")
  @Label("The rebuild after a power cut ends alike wherever the operator dies")
  void operatorDeath(
      @ForAll Strategy strategy,
      @ForAll @IntRange(min = 1, max = 35) int turn,
      @ForAll Point point) {
    long acknowledged = givenReadable(3).by(strategy).revision().orElseThrow() + 1;
    world.cutPowerAfterWrite();
    allBut(1).forEach(world::damageDatabase);

    operatorDies(turn, point);

    endsWellAfterAttempts(1);
    assertThat(world.revision()).contains(acknowledged + plan().revisionBump());
  }

  private IntStream allBut(int member) {
    return IntStream.range(0, world.goal().size()).filter(other -> other != member);
  }
}
