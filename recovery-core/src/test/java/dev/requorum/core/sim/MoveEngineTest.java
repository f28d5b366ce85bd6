package dev.requorum.core.sim;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.model.Table;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("M02")
@DisplayName("The engine of a move")
class MoveEngineTest {
  private final MoveStory story = new MoveStory(3, 3, true);

  @AfterEach
  void noHarmWasDone() {
    assertThat(story.world.report.wrongs).isEmpty();
  }

  @Test
  @DisplayName("tells its listener of each stage, and stores the record before it acts")
  void stages() {
    begin();
    story.turn();
    story.turn();
    assertThat(story.stages)
        .containsExactly("decided", "store", "recorded", "writeInitialCluster", "acted");
    assertThat(lastTurn().trouble()).isEmpty();
    assertThat(lastTurn().recheckAfter()).isEqualTo(lastTurn().decision().recheckAfter());
  }

  @Test
  @DisplayName("writes nothing while it waits, and says why it waits")
  void waits() {
    story.awaitsBackup = true;
    begin();
    story.turn();
    story.turn();
    assertThat(story.stages).containsExactly("decided", "recorded", "acted");
    assertThat(story.overtaken).isFalse();
    assertThat(story.last.record()).isEqualTo(story.moves.stored);
    assertThat(story.last.message()).startsWith("Waiting for a backup");
  }

  @Test
  @DisplayName("does not begin a move that another process has begun meanwhile")
  void begunByAnother() {
    story.turn();
    story.owner.follow(story.last);
    story.atNextWrite =
        Optional.of(
            call -> {
              story.turn();
              return call.proceed();
            });
    story.turn();
    assertThat(story.overtaken).isTrue();
  }

  @Table(
      """
      recovery | true
      recovery | false
      move     | true
      move     | false
      """)
  @DisplayName("does not act if another process has stored a record since the look")
  void overtaken(String record, boolean firstTurn) {
    story.awaitsBackup = true;
    begin();
    if (!firstTurn) {
      story.turn();
    }
    story.awaitsBackup = false;
    story.atNextDecision =
        Optional.of(record.equals("move") ? this::changeMoveRecord : this::changeRecoveryRecord);

    story.turn();

    assertThat(story.overtaken).isTrue();
    assertThat(story.stages).doesNotContain("recorded", "addLearner");
  }

  @Test
  @DisplayName("does not remove a member unless it has stored that it will")
  void overtakenBeforeRemoval() {
    goBackWithLearner();
    story.atNextDecision = Optional.of(this::changeMoveRecord);
    story.turn();
    assertThat(story.overtaken).isTrue();
    assertThat(story.stages).contains("replace").doesNotContain("remove");
  }

  @Test
  @DisplayName(
      "asks only the old leader for each change, at the address whose access it has checked")
  void asksOldLeader() {
    Set<String> changes = new HashSet<>();
    story.answers.pinning =
        one -> Fact.known(with(one, "clientUrl", one.clientUrl().resolve("/pinned")));
    story.atMemberChange =
        call -> {
          changes.add(call.name());
          assertThat(asked(call))
              .extracting(MemberEndpoint::clientUrl)
              .containsExactly(OldCluster.clientUrl(leader().pod).resolve("/pinned"));
          return call.proceed();
        };

    assertThat(story.followUntil(() -> leader().name.startsWith("demo-"))).isTrue();
    assertThat(changes).containsExactlyInAnyOrder("addLearner", "promote", "remove", "moveLeader");
  }

  @Test
  @DisplayName("reports a change that Kubernetes refuses")
  void kubernetesRefuses() {
    begin();
    story.turn();
    story.atNextWrite = Optional.of(this::refuseNextAct);
    story.turn();
    assertThat(lastTurn().trouble()).contains(new Turn.Trouble(true, "conflict"));
    assertThat(story.stages).contains("writeInitialCluster");
  }

  @Test
  @DisplayName("asks no old member that it cannot check, and tries again later")
  void unchecked() {
    begin();
    story.answers.pinning = one -> Fact.unknown("no such host");
    assertThat(askedInNextTurn()).isEmpty();
    assertThat(lastTurn().trouble()).contains(new Turn.Trouble(true, "no such host"));
    assertThat(lastTurn().recheckAfter()).isEqualTo(story.world.policy.incidentInterval());
  }

  @Table(
      """
      old-
      demo-
      """)
  @DisplayName("reports a change that etcd refuses, whichever side leads")
  void fails(String side) {
    assertThat(
            story.followUntil(
                () -> story.moves.stored.isPresent() && leader().name.startsWith(side)))
        .isTrue();
    story.atMemberChange = call -> Outcome.refused("etcdserver: unhealthy cluster");

    assertThat(story.followUntil(() -> lastTurn().trouble().isPresent())).isTrue();
    assertThat(lastTurn().trouble())
        .contains(new Turn.Trouble(true, "etcdserver: unhealthy cluster"));
  }

  @Test
  @DisplayName("asks one other voter if it does not reach the leader")
  void withoutLeader() {
    goBackWithLearner();
    story.world.net.cut(story.world.operator(0).place, leader().machine.place);
    assertThat(askedInNextTurn())
        .singleElement()
        .extracting(MemberEndpoint::name)
        .isNotEqualTo(leader().name);
    assertThat(lastTurn().trouble()).isEmpty();
  }

  @Test
  @DisplayName("reports that no voter answers, and asks no learner for a change")
  void withoutVoter() {
    begin();
    story.atMemberChange =
        call -> call.name().equals("promote") ? Outcome.refused("not in sync") : call.proceed();
    assertThat(story.followUntil(() -> story.last.reason() == Reason.PROMOTING)).isTrue();
    story.world.pass(Duration.ofSeconds(10));
    story.world.etcd.memberList = Optional.of(Fact.known(leader().data.members));
    MoveFault.OPERATOR_LOSES_THE_OLD.strike(story);
    story.goesBack = true;

    assertThat(askedInNextTurn()).isEmpty();
    assertThat(lastTurn().trouble()).contains(new Turn.Trouble(false, "no voter answers"));
  }

  @Table(
      """
      false | MOVED_IN
      true  | MOVED_BACK
      """)
  @DisplayName("only says how a move has ended, once it has")
  void ended(boolean goesBack, Reason reason) {
    begin();
    story.goesBack = goesBack;
    assertThat(story.followUntil(story::hasEnded)).isTrue();

    story.turn();

    assertThat(story.last.reason()).isEqualTo(reason);
    assertThat(story.last.members()).isEmpty();
    assertThat(story.stages).isEmpty();
  }

  @Table(
      """
      false
      true
      """)
  @Tag("M03")
  @DisplayName("ends the move after an approved rebuild, unless another process changes its record")
  void rebuilt(boolean overtaken) {
    beginRebuild();
    assertThat(story.followUntil(() -> incident().phase() == Phase.SCALING_OUT)).isTrue();
    assertThat(story.last.members()).isPresent();
    story.atNextWrite =
        Optional.of(
            call -> {
              if (overtaken) {
                changeMoveRecord();
              }
              return call.proceed();
            });

    story.turn();

    assertThat(story.overtaken).isEqualTo(overtaken);
    assertThat(story.isIn(MoveRecord.Phase.MOVED_IN)).isEqualTo(!overtaken);
    assertThat(story.last.reason() == Reason.MOVED_IN).isEqualTo(!overtaken);
  }

  @Test
  @Tag("M03")
  @DisplayName("reports each turn of a rebuild, also the one that calls it off")
  void calledOff() {
    beginRebuild();
    story.turn();
    assertThat(story.overtaken).isFalse();

    MoveFault.mend(story);
    story.old.offForGood.clear();
    story.old.supervise();
    story.world.pass(Duration.ofSeconds(10));
    story.turn();

    assertThat(story.overtaken).isFalse();
    assertThat(lastTurn().assessment().verdict()).isEqualTo(Verdict.QUORATE);
  }

  private void beginRebuild() {
    assertThat(story.followUntil(() -> story.voters().equals("3+2"))).isTrue();
    story.turn();
    MoveFault.ALL_OLD_DOWN.strike(story);
    assertThat(story.followUntil(() -> story.world.kube.window.replicas() == 0)).isTrue();
  }

  private Incident incident() {
    return story.world.record().incident().orElseThrow();
  }

  private void begin() {
    assertThat(story.followUntil(() -> story.world.record().hashCheck().isPresent())).isTrue();
  }

  private void goBackWithLearner() {
    begin();
    story.turn();
    story.goesBack = true;
  }

  private void changeMoveRecord() {
    story.moves.stored = story.moves.stored.map(move -> move.withClientsMoved(true));
  }

  private void changeRecoveryRecord() {
    RecoveryRecords records = story.world.operator(0).ports(story.world::now).records();
    RecoveryRecords.Versioned stored = records.load(World.CLUSTER);
    assertThat(
            records.store(
                World.CLUSTER, stored.record().withSpentChoice(Optional.of(1)), stored.version()))
        .isPresent();
  }

  private List<MemberEndpoint> askedInNextTurn() {
    List<MemberEndpoint> asked = new ArrayList<>();
    story.atMemberChange =
        call -> {
          asked.addAll(asked(call));
          return call.proceed();
        };
    story.turn();
    return asked;
  }

  private static List<MemberEndpoint> asked(Interceptor.Call call) {
    Object first = call.arguments()[0];
    List<?> all = first instanceof List<?> several ? several : List.of(first);
    return all.stream().map(MemberEndpoint.class::cast).toList();
  }

  private Object refuseNextAct(Interceptor.Call call) throws Throwable {
    if (call.isAct()) {
      return Outcome.refused("conflict");
    }
    story.atNextWrite = Optional.of(this::refuseNextAct);
    return call.proceed();
  }

  private Etcd leader() {
    return story.world.leaders().get(0);
  }

  private Turn lastTurn() {
    return story.last.members().orElseThrow();
  }
}
