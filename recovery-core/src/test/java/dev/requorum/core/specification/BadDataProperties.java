package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.AttemptLimits;
import dev.requorum.core.Decision;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.model.Operator;
import dev.requorum.core.model.Watcher.Point;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Reason;
import dev.requorum.ports.RecoveryWish;
import java.time.Duration;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("A member with bad data, while the cluster has a quorum")
class BadDataProperties extends OperatedCluster {
  enum Damage {
    DATABASE(Sandbox::damageDatabase),
    WAL(Sandbox::damageWal),
    EMPTIED(Sandbox::emptyVolume);

    final ObjIntConsumer<Sandbox> strike;

    Damage(ObjIntConsumer<Sandbox> strike) {
      this.strike = strike;
    }
  }

  @Property
  @Tag("D02")
  @Label(
      "In a cluster with a quorum, a member whose disk is shown to be damaged or empty is replaced, and its volume is kept (3 to 5 members)")
  void replaced(
      @ForAll @IntRange(min = 3, max = 5) int size,
      @ForAll @IntRange(max = 4) int any,
      @ForAll Damage damage) {
    String claim = givenReadable(size).claimUid(any % size);
    damage.strike.accept(world, any % size);

    endsWellAfterAttempts(0);

    assertThat(world.claimUid(any % size)).isNotEqualTo(claim);
    assertThat(world.record().replacements())
        .singleElement()
        .satisfies(one -> assertThat(one.volumeUid()).isEqualTo(claim));
    assertThat(world.announcements())
        .singleElement()
        .satisfies(
            one ->
                assertThat(one.message())
                    .endsWith("PersistentVolume pvc-%s is kept".formatted(claim)));
  }

  @Property
  @Tag("D02")
  @Label("A member that only crashes is not replaced, however long that lasts")
  void onlyCrashes(@ForAll @IntRange(max = 2) int member) {
    givenReadable(3).breakProcess(member);

    assertThat(doesNothingFor(120).reason()).isEqualTo(Reason.MEMBER_UNHEALTHY);
  }

  @Example
  @Tag("D02")
  @Label("A member with bad data is not replaced while another member is unhealthy")
  void anotherIsDown() {
    givenReadable(5).damageDatabase(1);
    world.breakProcess(3);
    doesNothingFor(60);
    untilTurn(Reason.MEMBER_DAMAGED, "and demo-3 is not");

    world.mendProcess(3);
    endsWellAfterAttempts(0);
  }

  @Example
  @Tag("D02")
  @Label(
      "In the mode Never, a member with bad data is only reported. In the mode Approve it waits for the hash of its replacement")
  void modes() {
    givenReadable(3).askFor(RecoveryWish.Mode.NEVER);
    world.damageWal(1);
    doesNothingFor(60);
    untilTurn(
        Reason.MEMBER_DAMAGED,
        "The disk of demo-1 has a damaged WAL. It is not replaced, since spec.recovery.mode is Never");

    world.askFor(RecoveryWish.Mode.APPROVE);
    world.approve("0000000000000000");
    doesNothingFor(60);
    Decision waiting = untilTurn(Reason.AWAITING_APPROVAL, "To replace it");
    assertThat(waiting.blocked()).isTrue();

    world.approve(waiting.message().substring(waiting.message().indexOf('=') + 1));
    endsWellAfterAttempts(0);
  }

  @Property
  @Tag("D02")
  @Label("At most maxAttempts members are replaced for bad data within the attempt window")
  void bounded(@ForAll @IntRange(min = 1, max = 3) int most) {
    givenReadable(3);
    use(
        Operator.POLICY.withLimits(
            new AttemptLimits(most, Duration.ofHours(1), Duration.ofSeconds(1)), 1000));
    for (int member = 0; member < most; member++) {
      world.damageDatabase(member);
      endsWellAfterAttempts(0);
    }

    world.damageDatabase(0);
    doesNothingFor(30);
    untilTurn(Reason.ATTEMPTS_EXHAUSTED, "allows the next replacement at");

    world.advance(Duration.ofHours(1));
    endsWellAfterAttempts(0);
  }

  @Property
  @Tag("D03")
  @Label(
      "A member whose data differs twice from the majority is replaced. A leader gives up the lead first (3 to 5 members)")
  void corrupt(@ForAll @IntRange(min = 3, max = 5) int size, @ForAll @IntRange(max = 4) int any) {
    String claim = givenReadable(size).claimUid(any % size);
    world.changeValue(any % size);
    world.askForComparison();

    Turn first = operator.step();
    assertThat(first.decision().reason()).isEqualTo(Reason.COMPARING_MEMBERS);
    boolean leads =
        first.assessment().leader().equals(Optional.of(first.record().differing().get(0)));
    operator.until("its volume is another one", () -> !world.claimUid(any % size).equals(claim));
    endsWellAfterAttempts(0);

    assertThat(world.acts().contains("MoveLeader")).isEqualTo(leads);
    assertThat(world.recordsStored())
        .filteredOn(one -> !one.replacements().isEmpty())
        .first()
        .satisfies(one -> assertThat(one.hashCheck().orElseThrow().times()).isEqualTo(2));
    assertThat(world.record().differing()).isEmpty();
  }

  @Example
  @Tag("D03")
  @Label("If no majority of the voters has the same data, no member is replaced or added")
  void noMajority() {
    givenReadable(3).changeValue(0);
    world.changeValue(1);
    world.askForComparison();
    world.askForSize(4);

    assertThat(doesNothingFor(60).reason()).isEqualTo(Reason.NO_MAJORITY);
  }

  @Property(tries = 60)
  @Tag("D02")
  @Tag("D03")
  @Label(
      "The replacement of a member with bad data ends alike wherever the operator dies, and counts once")
  void operatorDeath(
      @ForAll boolean corrupt, @ForAll @IntRange(min = 1, max = 12) int turn, @ForAll Point point) {
    String claim = givenReadable(3).claimUid(1);
    if (corrupt) {
      world.changeValue(1);
      world.askForComparison();
    } else {
      world.damageDatabase(1);
    }

    operatorDies(turn, point);

    operator.until("its volume is another one", () -> !world.claimUid(1).equals(claim));
    endsWellAfterAttempts(0);
    assertThat(world.record().replacements()).hasSize(1);
  }

  /**
   * A crashing member's disk is read again after each start, so not every turn knows of its damage.
   */
  private Decision untilTurn(Reason reason, String words) {
    Decision decision =
        Stream.generate(() -> operator.step().decision())
            .limit(60)
            .filter(one -> one.reason() == reason)
            .findFirst()
            .orElseThrow();
    assertThat(decision.message()).contains(words);
    return decision;
  }
}
