package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Watcher.Point;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Step;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("A human takes a running cluster back")
class RequestedRestoreProperties extends OperatedCluster {
  private long backedUp;

  @Property
  @Tag("B08")
  @Label("An EtcdRestore stops no member without an approval, whatever the mode")
  void needsApproval(@ForAll RecoveryWish.Mode mode) {
    givenARequestThreeWritesAfterABackup(3).askFor(mode);

    doesNothingFor(30);
  }

  @Property(tries = 50)
  @Tag("B08")
  @Tag("S06")
  @Label(
      "An approved EtcdRestore takes the cluster back in any mode, wherever the operator dies. Each claim keeps its former data, and the account counts what was discarded (1 to 5 members)")
  void goesBack(
      @ForAll @IntRange(min = 1, max = 5) int size,
      @ForAll RecoveryWish.Mode mode,
      @ForAll @IntRange(min = 1, max = 30) int turn,
      @ForAll Point point) {
    givenARequestThreeWritesAfterABackup(size).askFor(mode);
    List<String> claims = IntStream.range(0, size).mapToObj(world::claimUid).toList();

    world.approveRestore();
    operatorDies(turn, point);

    endsWellAfterAttempts(1);
    assertThat(dataLoss().retainedRevision()).isEqualTo(backedUp);
    assertThat(dataLoss().lostAtLeast()).isEqualTo(3);
    assertThat(claims).allMatch(claim -> world.keepsFormerData(claim, incident().id()));
    assertThat(world.announcements()).map(Announcement::reason).doesNotContain(Reason.QUORUM_LOST);
  }

  @Example
  @Tag("B08")
  @Label("An EtcdRestore that is created again beside its former approval does nothing")
  void once() {
    givenARequestThreeWritesAfterABackup(3).approveRestore();
    endsWellAfterAttempts(1);

    world.deleteRestoreRequests();
    world.askForRestore();

    doesNothingFor(30);
  }

  @Property
  @Tag("B08")
  @Label(
      "If an EtcdRestore is deleted or its backup turns out damaged, the members run again with all writes, and no second try follows")
  void calledOff(@ForAll @IntRange(min = 1, max = 5) int size, @ForAll boolean deleted) {
    givenARequestThreeWritesAfterABackup(size).approveRestore();
    until(Step.STOP);

    if (deleted) {
      world.deleteRestoreRequests();
    } else {
      world.damageBackup(0);
    }

    endsWellAfterAttempts(1);
    assertThat(world.timesRebuilt()).isZero();
    assertThat(world.revision()).contains(backedUp + 3);
    doesNothingFor(30);
  }

  @Example
  @Tag("B08")
  @Label(
      "If a member does not answer, an approved EtcdRestore lets the others run for the grace period. It is called off if that member's node turns out to be silent")
  void memberDoesNotAnswer() {
    givenARequestThreeWritesAfterABackup(3).breakProcess(0);
    world.approveRestore();
    until(Reason.FENCING);
    doesNothingFor(2);
    assertThat(world.write()).isTrue();

    world.cutOff(0);
    operator.until("it is called off", () -> everRecorded().anyMatch(Incident::calledOff));

    assertThat(world.timesRebuilt()).isZero();
  }

  @Example
  @Tag("B08")
  @Label(
      "If a majority is cut off and deleted by force as an EtcdRestore stops it, no second cluster starts. The restore is called off")
  void majorityRunsOn() {
    givenARequestThreeWritesAfterABackup(3).approveRestore();
    until(Reason.STOPPING);

    for (int ordinal : List.of(1, 2)) {
      world.cutOffUnnoticed(ordinal);
      world.deletePodByForce(ordinal);
    }
    operator.until("it is called off", () -> everRecorded().anyMatch(Incident::calledOff));

    assertThat(everRecorded()).allMatch(incident -> incident.noReturnAt().isEmpty());
  }

  @Property
  @Tag("B08")
  @Label(
      "A member that was removed holds up an EtcdRestore while its node is silent, unless that node has reported for a grace period since")
  void removedMember(@ForAll boolean hasReported) {
    givenARequestThreeWritesAfterABackup(4).askForSize(3);
    operator.until("the removal", () -> !world.record().lastKnown().removed().isEmpty());
    if (hasReported) {
      operator.until("it is forgotten", () -> world.record().lastKnown().removed().isEmpty());
    }
    world.cutOff(3);
    world.approveRestore();
    if (!hasReported) {
      operator.steps(60);
      assertThat(world.record().attempts()).isZero();
      world.deleteNode(3);
    }

    until(Step.STOP);
    endsWellAfterAttempts(1);
  }

  private Sandbox givenARequestThreeWritesAfterABackup(int size) {
    givenHealthy(size).backUp();
    backedUp = world.revision().orElseThrow();
    IntStream.range(0, 3).forEach(write -> world.write());
    world.askForRestore();
    return world;
  }
}
