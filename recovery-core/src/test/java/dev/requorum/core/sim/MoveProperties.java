package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Reason;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;

@Label("A running etcd moves in")
class MoveProperties {
  private MoveStory story;

  @BeforeTry
  void threeOldPods() {
    story = new MoveStory(3, 3, true);
  }

  @AfterTry
  void noHarmWasDone() {
    assertThat(story.world.report.wrongs).isEmpty();
  }

  @Example
  @Tag("M01")
  @Label("Nothing changes before the plan is approved and the source is backed up")
  void approvalAndBackup() {
    story.awaitsBackup = true;
    assertLasts(Reason.MOVE_PLANNED);
    story.owner.follow(story.last);
    assertLasts(Reason.MOVING);
    assertThat(story.last.message()).startsWith("Waiting for a backup");
    story.awaitsBackup = false;
    assertEnds("0+3");
  }

  @Property
  @Tag("M02")
  @Label(
      "A move takes each write, moves the leadership at most once, and never has fewer voters than both before and after (1 to 5 old members, 3 to 5 new ones)")
  void takesEachWrite(
      @ForAll @IntRange(min = 1, max = 5) int old,
      @ForAll @IntRange(min = 3, max = 5) int size,
      @ForAll boolean inStatefulSet) {
    story = new MoveStory(old, size, inStatefulSet);
    story.followUntil(
        () -> {
          assertThat(story.world.write()).as(story.last.message()).isTrue();
          assertThat(story.world.leaders().get(0).data.voters())
              .isGreaterThanOrEqualTo(Math.min(old, size));
          return story.hasEnded();
        });
    assertEnds("0+" + size);
    assertThat(story.world.report.times("leaders moved")).isOne();
  }

  @Example
  @Tag("M02")
  @Label("Clients keep two old members until their Service selects the new ones")
  void clientsFirst() {
    story.followUntil(() -> story.last.message().startsWith("All new members vote"));
    assertLasts(Reason.MOVE_AWAITS_OWNER);
    assertThat(story.voters()).isEqualTo("2+3");
    assertThat(story.last.commands())
        .containsExactly("kubectl -n etcd set selector service old app=demo");
  }

  @Example
  @Tag("M02")
  @Label("A learner that one old member does not reach is not promoted")
  void unreached() {
    story.world.net.cut(
        0, story.old.running().filter(one -> !one.leads).findFirst().orElseThrow().machine.place);
    story.followUntil(() -> story.moves.stored.isPresent());
    assertLasts(Reason.MOVING);
    assertThat(story.voters()).isEqualTo("3+0");
    assertThat(story.last.message()).contains("a connection to http://demo-0.");
  }

  @Example
  @Tag("M02")
  @Tag("M03")
  @Label(
      "If the operator dies or all old members are lost, at any step, a move ends with a whole cluster, unless the quorum is lost and no new voter has data")
  void singleFaults() {
    MoveSearch search = new MoveSearch();
    search.search(
        MoveSearch.COURSES.get(0),
        List.of(MoveFault.OPERATOR_DIES_AFTER_A_WRITE, MoveFault.ALL_OLD_LOST),
        1);
    assertThat(search.total.wrongs).isEmpty();
    assertThat(search.total.times("rebuilt")).isPositive();
  }

  @Property
  @Tag("M02")
  @Label("A move can go back until the last old member has left")
  void back(@ForAll @IntRange(max = 4) int step, @ForAll boolean inStatefulSet) {
    story = new MoveStory(3, 3, inStatefulSet);
    String voters = List.of("3+1", "3+2", "2+2", "2+3", "1+3").get(step);
    given(voters);
    story.goesBack = true;
    assertEnds(voters.charAt(0) + "+0");
    assertThat(story.old.selector).isEqualTo(OldCluster.LABELS);
    assertThat(story.world.report.times("volumes discarded")).isZero();
    assertThat(story.moves.stored.orElseThrow().clientsMoved()).isFalse();
  }

  @Example
  @Tag("M03")
  @Label(
      "While an old member votes, a rebuild needs an approval of this very loss, and no old member may answer")
  void rebuild() {
    given("3+2");
    MoveFault.ALL_OLD_DOWN.strike(story);
    assertLasts(Reason.MOVE_WITHOUT_QUORUM);
    story.owner.type(story.last.commands().get(0));
    MoveFault.mend(story);
    assertLasts(Reason.MOVE_AWAITS_OWNER);
    MoveFault.ALL_OLD_DOWN.strike(story);
    assertLasts(Reason.MOVE_WITHOUT_QUORUM);

    story.owner.type(story.last.commands().get(0));
    MoveFault.mend(story);
    MoveFault.SIDES_SEPARATED.strike(story);
    story.old.down.addAll(story.old.pods.subList(0, 2));
    assertLasts(Reason.MOVE_WITHOUT_QUORUM);
    assertThat(story.last.commands()).isEmpty();
    assertEnds("0+1");
  }

  @Property
  @Tag("M03")
  @Label(
      "Old pods that start again empty, with the same ids, are never taken for the cluster, even at a later revision")
  void strangers(@ForAll boolean later, @ForAll boolean oursRun, @ForAll boolean goesBack) {
    given("3+2");
    Set<Claim> claims = Set.copyOf(story.world.kube.claims.values());
    if (!oursRun) {
      List.of(0, 1).forEach(one -> story.world.member(one).breakProcess());
    }
    story.old.startAnew(later ? 100_000 : -100_000);
    story.goesBack = goesBack;
    assertLasts(later && !oursRun ? Reason.MEMBERS_REMOVED : Reason.SOURCE_DIVERGED);
    assertThat(story.world.kube.claims.values()).containsExactlyInAnyOrderElementsOf(claims);
  }

  @Example
  @Tag("M03")
  @Label(
      "If others remove the new members, the operator says so, and keeps their claims until a human approves")
  void removed() {
    given("3+2");
    story.old.removeUnknownMembers();
    assertLasts(Reason.MEMBERS_REMOVED);
    assertThat(story.world.kube.claims).hasSize(2);
    assertEnds("0+3");
  }

  @Example
  @Tag("M01")
  @Label("The operator changes a source only while its owner shows access to it")
  void access() {
    story = new MoveStory(3, 3, false);
    assertLasts(Reason.MOVE_REFUSED);
    story.followUntil(() -> story.moves.stored.isPresent());
    story.answers.keys.clear();
    assertLasts(Reason.ADDING_LEARNER);
    assertThat(story.world.report.times("calls of Membership")).isZero();
    story.answers.authentication = true;
    assertEnds("0+3");
  }

  @Property
  @Tag("M03")
  @Label(
      "If old members come back during the rebuild of a move, it waits. If they have a quorum, it is called off")
  void oldComeBack(@ForAll boolean withQuorum, @ForAll @IntRange(max = 2) int turns) {
    given("3+2");
    MoveFault.ALL_OLD_DOWN.strike(story);
    assertThat(story.followUntil(() -> story.world.kube.window.replicas() == 0)).isTrue();
    IntStream.range(0, turns).forEach(any -> story.turn());

    MoveFault.mend(story);
    story.old.offForGood.removeAll(story.old.pods.subList(0, withQuorum ? 3 : 1));
    story.old.supervise();

    assertLasts(withQuorum ? Reason.MOVE_AWAITS_OWNER : Reason.MOVE_WITHOUT_QUORUM);
    assertEnds(withQuorum ? "0+3" : "0+1");
  }

  private void given(String voters) {
    assertThat(story.followUntil(() -> story.voters().equals(voters))).isTrue();
    story.turn();
  }

  /** Longer than both grace periods, while the owner does nothing. */
  private void assertLasts(Reason reason) {
    IntStream.range(0, 60).forEach(turn -> story.turn());
    assertThat(story.last.reason()).as(story.last.message()).isEqualTo(reason);
  }

  private void assertEnds(String voters) {
    assertThat(story.followUntil(story::hasEnded)).as(story.last.message()).isTrue();
    assertThat(story.voters()).isEqualTo(voters);
  }
}
