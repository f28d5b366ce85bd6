package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.RecoveryEngine;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Uptime;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

@Label("The grace period")
class GraceWindowProperties extends OperatedCluster {

  private static final RecoveryPolicy POLICY = Operator.POLICY;

  @Property(tries = 100)
  @Tag("S01")
  @Label("Before the grace period is over, nothing is changed and no attempt is counted")
  void nothingBeforeItIsOver(
      @ForAll("losses") Loss loss,
      @ForAll @Size(40) List<@IntRange(min = 1, max = 1500) Integer> millisBetweenLooks) {
    List<String> acts = given(loss).acts();
    long left =
        (loss.gone().isEmpty() ? POLICY.downGracePeriod() : POLICY.gracePeriod()).toMillis();
    operator.turn();
    for (int look = 0; look < millisBetweenLooks.size() && left > 0; look++) {
      assertThat(incident().phase()).isEqualTo(Phase.DETECTING);
      left -= millisBetweenLooks.get(look);
      world.advance(Duration.ofMillis(millisBetweenLooks.get(look)));
      pass(1);
      operator.turn();
      assertThat(world.record().attempts()).isEqualTo(left > 0 ? 0 : 1);
    }
    assertThat(world.acts()).isEqualTo(acts);
  }

  @Property(tries = 100)
  @Tag("S01")
  @Label(
      "Neither a jumping clock nor an operator that was away for hours ends the grace period. Each"
          + " look adds a few seconds at most, and never less than none")
  void jumpsAreNotCredited(
      @ForAll("losses") Loss loss,
      @ForAll @Size(20) List<@IntRange(min = -20_000, max = 20_000) Integer> jumps) {
    given(loss);
    Duration longerThanTwentyLooks = POLICY.longestCredit().multipliedBy(20).plusSeconds(1);
    use(POLICY.withWindows(longerThanTwentyLooks, longerThanTwentyLooks));
    operator.turn();
    for (int seconds : jumps) {
      Duration before = observedLost();
      world.advance(Duration.ofSeconds(seconds));
      operator.turn();
      assertThat(observedLost().minus(before)).isBetween(Duration.ZERO, POLICY.longestCredit());
    }
    assertThat(world.record().attempts()).isZero();
  }

  @Property(tries = 40)
  @Tag("S01")
  @Label(
      "However far apart the looks are, the grace period of members without pods goes on, unless"
          + " their pods came and went in between")
  void lateLooks(@ForAll @IntRange(min = 6, max = 120) int seconds, @ForAll boolean podsCame) {
    givenHealthy(3);
    InstantSource clock = world.ports().clock();
    Ports timed =
        world.ports().timedBy(() -> new Uptime("only", Duration.ofMillis(clock.millis())));
    Operator late = new Operator(world, POLICY, new RecoveryEngine(timed, TurnListener.none()));
    world.refusePods(true);
    Loss.TWO_VOLUMES.hit(world);
    late.turn();

    world.refusePods(!podsCame);
    pass(3);
    world.refusePods(true);
    Loss.TWO_VOLUMES.gone().forEach(world::deletePodByForce);
    world.advance(Duration.ofSeconds(seconds));
    late.turn();

    assertThat(observedLost()).isEqualTo(podsCame ? Duration.ZERO : POLICY.longestCredit());
  }

  @Property
  @Tag("S02")
  @Label(
      "If the quorum comes back within the grace period, the loss is forgotten. The next loss"
          + " starts from zero")
  void healingStartsFromZero(@ForAll @IntRange(min = 1, max = 8) int secondsLost) {
    givenHealthy(3);
    for (int time = 0; time < 3; time++) {
      Loss.TWO_PROCESSES.hit(world);
      doesNothingFor(secondsLost + 1);
      assertThat(observedLost()).isEqualTo(Duration.ofSeconds(secondsLost));
      for (int member : List.of(1, 2)) {
        world.mendProcess(member);
        pass(6);
        doesNothingFor(2);
        assertThat(world.record().incident()).isEmpty();
      }
    }
  }

  @Property
  @Tag("S02")
  @Label(
      "A raft index that rose between two looks proves that there was a quorum in between, and the grace period starts again")
  void unseenQuorum(
      @ForAll @IntRange(min = 2, max = 9) int turns, @ForAll boolean seenUndetermined) {
    given(Loss.TWO_PROCESSES);
    operator.steps(turns);
    world.mendProcess(1);
    pass(6);
    assertThat(world.write()).isTrue();
    if (seenUndetermined) {
      world.mute(1);
      world.memberListFails(true);
      operator.step();
      world.memberListFails(false);
      world.unmute(1);
    }
    Loss.TWO_PROCESSES.hit(world);
    operator.turn();

    assertThat(observedLost()).isLessThanOrEqualTo(Duration.ofSeconds(1));
    assertThat(world.record().attempts()).isZero();
  }

  @Property
  @Tag("S02")
  @Label(
      "The failure of one member never starts a recovery, however long it lasts (3 to 9 members)")
  void oneMember(
      @ForAll @IntRange(min = 3, max = 9) int size,
      @ForAll @IntRange(max = 8) int any,
      @ForAll @IntRange(max = 2) int way) {
    givenHealthy(size);
    switch (way) {
      case 0 -> world.breakProcess(any % size);
      case 1 -> world.loseVolume(any % size);
      default -> world.cutOff(any % size);
    }
    pass(1);
    operator.steps(60);

    assertThat(world.record().attempts()).isZero();
    assertThat(everRecorded()).isEmpty();
  }

  @Property
  @Tag("S02")
  @Tag("S20")
  @Label(
      "A member that is down and has later writes is waited for. If it does not come back, the plan"
          + " names it, and its data stays until the loss is acknowledged")
  void fresherIsWaitedFor(@ForAll boolean comesBack, @ForAll Strategy strategy) {
    given(new Loss(5, Set.of(0, 1, 2), Set.of(3), Set.of(4))).by(strategy);
    String claim = world.claimUid(3);
    operator.untilPhase(Phase.DETECTING);
    assertThat(doesNothingFor(3).reason()).isEqualTo(Reason.FRESHER_VOLUME);
    if (comesBack) {
      world.mendProcess(3);
    }
    endsWellAfterAttempts(1);

    assertThat(survivor().ordinal()).isEqualTo(comesBack ? 3 : 4);
    assertThat(plan().passedOver()).hasSize(comesBack ? 0 : 1);
    assertThat(world.claimUid(3)).isEqualTo(claim);
    assertThat(world.keepsFormerData(claim, incident().id())).isTrue();
  }

  @Property
  @Tag("S01")
  @Label(
      "If a majority may run on in pods that were deleted by force, the grace period lasts until Kubernetes would have noticed their silent nodes")
  void outlastsUnnoticedSilence(@ForAll @IntRange(max = 2) int unseen) {
    givenHealthy(3);
    Duration delay = POLICY.gracePeriod().multipliedBy(3);
    use(POLICY.toBuilder().silentNodeDelay(delay).build());
    world.loseVolume(2);
    if (unseen == 1) {
      pass(2);
    }
    world.loseVolume(1);
    if (unseen == 0) {
      pass(2);
    }

    for (int look = 0; look <= delay.toSeconds() && world.record().attempts() == 0; look++) {
      operator.turn();
      world.advance(Duration.ofSeconds(1));
    }

    assertThat(world.record().attempts()).isOne();
    assertThat(observedLost()).isEqualTo(unseen == 2 ? delay : POLICY.gracePeriod());
  }

  @Example
  @Tag("S01")
  @Label(
      "The grace period stands still while a missing voter may be alive, even if a majority is gone")
  void pausesForUnreachable() {
    given(new Loss(5, Set.of(0, 1, 2), Set.of(), Set.of()));
    operator.steps(3);
    Duration before = observedLost();
    world.mute(3);

    assertThat(doesNothingFor(30).reason()).isEqualTo(Reason.MEMBER_UNREACHABLE);
    assertThat(observedLost()).isEqualTo(before);

    world.unmute(3);
    endsWellAfterAttempts(1);
  }

  @Example
  @Tag("S20")
  @Label("The grace period starts again if the member with the latest writes stops during it")
  void fresherStopsLate() {
    given(new Loss(5, Set.of(0, 1, 2), Set.of(), Set.of(4)));
    operator.steps(6);
    assertThat(observedLost()).isPositive();

    world.breakProcess(3);
    pass(1);
    operator.turn();

    assertThat(observedLost()).isZero();
    endsWellAfterAttempts(1);
  }

  private Duration observedLost() {
    return incident().evidence().observedLost();
  }
}
