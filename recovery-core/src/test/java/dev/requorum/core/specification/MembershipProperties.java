package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.Phase;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("Members join and leave")
class MembershipProperties extends OperatedCluster {

  @Property(tries = 49)
  @Tag("S18")
  @Tag("O03")
  @Label(
      "A cluster can grow and shrink between any two sizes. Learners are added one at a time, and"
          + " each is promoted before the next. A member is removed before its pod")
  void anySizeToAnySize(
      @ForAll @IntRange(min = 1, max = 7) int from, @ForAll @IntRange(min = 1, max = 7) int to) {
    givenHealthy(from).askForSize(to);
    endsWellAfterAttempts(0);

    assertThat(String.join(" ", world.acts()).split("Promote"))
        .noneMatch(between -> between.matches(".*AddLearner.*AddLearner.*"));
    assertThat(doesNothingFor(1).reason()).isEqualTo(Reason.AS_DESIRED);
    assertThat(world.statefulSet().window()).isEqualTo(new OrdinalWindow(0, to));
    assertThat(world.initialCluster()).contains(InitialCluster.sealed());
  }

  @Property
  @Tag("S03")
  @Label("The size of a cluster can change before the first members are all healthy")
  void sizeChangedEarly(
      @ForAll @IntRange(min = 1, max = 5) int from, @ForAll @IntRange(min = 1, max = 5) int to) {
    given(new Operator(Sandbox.of(from))).askForSize(to);
    endsWellAfterAttempts(0);
  }

  @Example
  @Tag("S18")
  @Label("While a learner catches up, no other one is added")
  void lagging() {
    givenHealthy(1).askForSize(3);
    IntStream.range(0, 30).forEach(write -> world.write());
    world.lagBehind(1);
    operator.steps(13);
    assertThat(doesNothingFor(55).reason()).isEqualTo(Reason.LEARNER_CATCHING_UP);
    assertThat(world.acts())
        .contains("AddLearner demo-1")
        .doesNotContain("Promote", "AddLearner demo-2");

    world.catchUp(1);
    endsWellAfterAttempts(0);
  }

  @Property(tries = 50)
  @Tag("S19")
  @Label("Without a usable member list nothing is resized, removed, deleted or completed")
  void unusableMemberList(
      @ForAll("losses") Loss loss, @ForAll boolean empty, @ForAll @IntRange(max = 12) int turns) {
    given(loss);
    operator.untilPhase(Phase.SCALING_OUT);
    operator.steps(turns);
    Phase phase = incident().phase();
    spoilMemberList(empty);
    assertThat(doesNothingFor(40).reason()).isEqualTo(Reason.MEMBER_LIST_UNUSABLE);
    assertThat(incident().phase()).isEqualTo(phase);

    world.memberListFails(false);
    endsWellAfterAttempts(1);
  }

  @Property
  @Tag("S18")
  @Label(
      "A member that lost its disk cannot rejoin under its old id. It is removed, joins with a new"
          + " id, and then the membership is sealed again")
  void replacedDisk(
      @ForAll @IntRange(min = 3, max = 7) int size, @ForAll @IntRange(max = 6) int any) {
    givenHealthy(size);
    List<MemberId> before = memberIds();
    world.loseVolume(any % size);
    pass(1);
    endsWellAfterAttempts(0);

    assertThat(memberIds()).hasSize(size).filteredOn(before::contains).hasSize(size - 1);
  }

  @Property
  @Tag("S18")
  @Label("A ticket lets in only the member that it was made for")
  void ticketAdmitsOne(@ForAll @IntRange(max = 2) int other) {
    givenHealthy(3).askForSize(4);
    operator.until("a ticket", () -> !world.initialCluster().orElseThrow().isSealed());
    world.loseVolume(other);
    pass(8);
    noHarmWasDone();
    endsWellAfterAttempts(0);
  }

  private List<MemberId> memberIds() {
    return world.record().lastKnown().members().stream().map(KnownMember::id).toList();
  }
}
