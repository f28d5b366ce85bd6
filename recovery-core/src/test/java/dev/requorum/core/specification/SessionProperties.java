package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

@Label("Sessions")
class SessionProperties extends OperatedCluster {

  private static final List<Integer> OTHERS = List.of(1, 2);

  @Property
  @Tag("A01")
  @Label(
      "A rebuild from one disk ends the sessions with its first try, by either strategy, and the account counts them")
  void oneDisk(@ForAll Strategy strategy) {
    givenReadable(3).by(strategy);
    OTHERS.forEach(world::loseVolume);

    endsWellAfterAttempts(1);

    assertThat(tried().number()).isOne();
    assertThat(tried().endedSessions()).hasValue(2);
    assertThat(dataLoss().message()).endsWith("; 2 sessions were ended");
  }

  @Example
  @Tag("A01")
  @Label("A rebuild from a backup ends the sessions")
  void backup() {
    givenReadable(3).backUp();
    List.of(0, 1, 2).forEach(world::loseVolume);

    endsWellAfterAttempts(1);

    assertThat(plan().complete()).isFalse();
    assertThat(tried().endedSessions()).isPresent();
  }

  @Example
  @Tag("A01")
  @Label("If the disks prove that no acknowledged write is lost, a rebuild keeps all leases")
  void complete() {
    givenReadable(3).cutPowerAfterWrite();
    OTHERS.forEach(world::damageDatabase);

    endsWellAfterAttempts(1);

    assertThat(tried().number()).isOne();
    assertThat(tried().endedSessions()).isEmpty();
    assertThat(dataLoss().message()).doesNotContain("session");
  }

  @Example
  @Tag("A01")
  @Label(
      "If the disks no longer prove that every acknowledged write is kept once all members have stopped, another try ends the sessions before the survivor starts")
  void proofLost() {
    givenReadable(3).cutPowerAfterWrite();
    OTHERS.forEach(world::damageDatabase);
    until("the rebuild", incident -> incident.phase() == Phase.REBUILDING);
    assertThat(plan().complete()).isTrue();
    OTHERS.forEach(world::damageWal);

    endsWellAfterAttempts(1);

    assertThat(tried().number()).isEqualTo(2);
    assertThat(tried().endedSessions()).isPresent();
  }

  @Example
  @Tag("A01")
  @Label("The owner of a cluster can ask that a rebuild keeps all leases")
  void switchedOff() {
    givenReadable(3).keepAllLeases();
    OTHERS.forEach(world::loseVolume);

    endsWellAfterAttempts(1);

    assertThat(tried().number()).isOne();
    assertThat(tried().endedSessions()).isEmpty();
    assertThat(dataLoss().message()).doesNotContain("session");
  }

  private RestoreTry tried() {
    return incident().restore().orElseThrow();
  }
}
