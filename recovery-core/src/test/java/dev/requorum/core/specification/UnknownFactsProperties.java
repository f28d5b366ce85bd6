package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Loss;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.record.Phase;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("Unknown is not down")
class UnknownFactsProperties extends OperatedCluster {

  @Property(tries = 30)
  @Tag("S01")
  @Label("While any part of Kubernetes cannot be read, no rebuild begins")
  void unreadable(@ForAll("losses") Loss loss, @ForAll WorkloadPart part) {
    given(loss).hide(part);
    doesNothingFor(40);
    List.of(WorkloadPart.values()).forEach(world::hide);
    doesNothingFor(10);

    world.showEverything();
    endsWellAfterAttempts(1);
  }

  @Property(tries = 100)
  @Tag("S06")
  @Label(
      "If something cannot be read during a recovery, the recovery is delayed and nothing else"
          + " changes")
  void unreadableInTheMiddle(
      @ForAll("losses") Loss loss,
      @ForAll WorkloadPart part,
      @ForAll @IntRange(min = 1, max = 45) int after,
      @ForAll @IntRange(min = 1, max = 30) int turns) {
    given(loss);
    operator.steps(after);
    world.hide(part);
    operator.steps(turns);
    world.showEverything();
    endsWellAfterAttempts(1);
  }

  @Property
  @Tag("S01")
  @Label(
      "A majority on silent nodes is never given up, however long they are silent (3 to 9 members)")
  void silentMajority(@ForAll @IntRange(min = 3, max = 9) int size, @ForAll boolean deleted) {
    givenHealthy(size);
    IntStream.rangeClosed(0, size / 2).forEach(world::cutOff);
    if (deleted) {
      IntStream.rangeClosed(0, size / 2).forEach(world::loseVolume);
    }
    pass(1);

    assertThat(doesNothingFor(100).blocked()).isTrue();
    assertThat(world.hasLeaderAnywhere()).as("the majority goes on, unseen").isTrue();
  }

  @Example
  @Tag("S01")
  @Label("One missing voter that may be alive blocks a rebuild")
  void oneUnreachableVoter() {
    givenHealthy(5).cutOff(4);
    List.of(0, 1, 2).forEach(world::loseVolume);
    assertThat(doesNothingFor(60).reason()).isEqualTo(Reason.MEMBER_UNREACHABLE);
    assertThat(operator.step().assessment().verdict()).isEqualTo(Verdict.LOST);

    world.deleteNode(4);
    operator.untilPhase(Phase.REBUILDING);
  }

  @Property
  @Tag("S01")
  @Label("Members whose containers run are not down, even if they do not answer")
  void muteMembers(@ForAll @IntRange(min = 3, max = 9) int size) {
    givenHealthy(size);
    IntStream.range(0, size).forEach(world::mute);
    doesNothingFor(60);
    assertThat(everRecorded()).isEmpty();
  }

  @Property
  @Tag("S05")
  @Label(
      "A member list that is empty or cannot be read is not a loss, and nothing is done because of"
          + " it")
  void memberListAlone(@ForAll boolean empty) {
    givenHealthy(3);
    spoilMemberList(empty);
    doesNothingFor(60);
    assertThat(everRecorded()).isEmpty();
  }

  @Property(tries = 126)
  @Tag("S05")
  @Label("A leader counts only if a majority follows it in the same term")
  void staleLeader(
      @ForAll @IntRange(min = 3, max = 9) int size,
      @ForAll @IntRange(max = 8) int believers,
      @ForAll boolean otherTerm) {
    Look look = Look.of(size + " voters; no leader");
    int believing = otherTerm ? size : Math.min(believers, size / 2);
    for (int ordinal = 0; ordinal < believing; ordinal++) {
      long term = otherTerm && ordinal > 0 ? 4 : 3;
      look.but("%d at %d/50/40; %1$d follows 0".formatted(ordinal, term));
    }

    assertThat(look.assess().verdict()).isEqualTo(Verdict.UNDETERMINED);
  }

  @Example
  @Tag("S05")
  @Label("The operator waits 30 s at most for the linearizable member list")
  void memberListLimit() {
    assertThat(RecoveryPolicy.defaults().probeLimits().memberList())
        .isLessThanOrEqualTo(Duration.ofSeconds(30));
  }
}
