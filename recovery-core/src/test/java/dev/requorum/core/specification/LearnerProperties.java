package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RemovedMember;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("Learners")
class LearnerProperties extends OperatedCluster {

  @Property(tries = 280)
  @Tag("S04")
  @Label("Healthy learners do not change the verdict on the quorum")
  void learnersAreNotCounted(
      @ForAll @IntRange(min = 1, max = 7) int voters,
      @ForAll @IntRange(max = 7) int missing,
      @ForAll @IntRange(min = 1, max = 5) int learners) {
    Look look = Look.of(voters + " voters; no leader");
    IntStream.range(0, Math.min(voters, missing)).forEach(one -> look.but(one + " gone"));
    Assessment plain = look.but("on record").assess();

    IntStream.range(voters, voters + learners).forEach(one -> look.but(one + " a learner"));
    Assessment crowded = look.but("on record").assess();

    assertThat(crowded.verdict()).isEqualTo(plain.verdict());
    assertThat(crowded.voters()).isEqualTo(plain.voters());
  }

  @Example
  @Tag("S04")
  @Label(
      "If one voter and one learner are left of three members, the quorum is lost, and the cluster"
          + " is rebuilt from the voter")
  void oneVoterAndOneLearner() {
    givenHealthy(2).askForSize(3);
    world.lagBehind(2);
    operator.steps(20);
    assertThat(world.acts()).contains("AddLearner demo-2").doesNotContain("Promote");

    world.loseVolume(0);
    world.tick();
    operator.until("a recovery", () -> world.record().attempts() == 1);
    world.catchUp(2);
    endsWellAfterAttempts(1);
    assertThat(survivor().name()).isEqualTo("demo-1");
  }

  @Property
  @Tag("S04")
  @Label("A learner is never the survivor, however late its revision is")
  void neverTheSurvivor(@ForAll @IntRange(max = 9) int ahead) {
    Look look = Look.of("2 voters; 2 a learner; on record; no leader; 0 gone");
    look.but("2 at %d/%d/%d".formatted(3 + ahead, 50 + ahead, 40 + ahead));

    RecoveryRecord decided = look.decide(Recorded.overdue(look)).next();

    assertThat(decided.incident().flatMap(Incident::survivor).map(Survivor::name))
        .contains("demo-1");
  }

  @Property(tries = 120)
  @Tag("S04")
  @Label(
      "After a member was replaced on another node, a further learner waits until Kubernetes would have noticed that the former node is silent")
  void silenceIsNoticedLate(@ForAll @IntRange(max = 119) int seconds) {
    Look look = Look.of("2 alone; on record; 7 node back; after %d s".formatted(seconds));
    LastKnown known =
        look.lastKnown().withRemoved(List.of(new RemovedMember("demo-2", "node-7", Look.AT)));

    Action action = look.decide(look.record().withLastKnown(known)).action();

    assertThat(action instanceof Action.AddLearner)
        .isEqualTo(seconds >= RecoveryPolicy.defaults().silentNodeDelay().toSeconds());
  }

  @Example
  @Tag("S04")
  @Label(
      "If a learner's node falls silent before it has joined, the next learner of that name does not vote until that node is gone")
  void podWithTicketMayRun() {
    givenHealthy(2).askForSize(3);
    world.mute(2);
    operator.until("its pod", () -> !world.record().lastKnown().admitted().isEmpty());

    world.cutOff(2);
    world.loseVolume(2);
    operator.steps(30);
    assertThat(doesNothingFor(30).message())
        .startsWith("Not promoting demo-2, since a former pod demo-2 could still join");

    world.deleteNode(2);
    endsWellAfterAttempts(0);
  }

  @Example
  @Tag("S04")
  @Label(
      "After a member on a silent node was replaced, no further learner is added until that node is gone")
  void removedMemberMayRun() {
    givenHealthy(3).cutOff(0);
    world.loseVolume(0);
    endsWellAfterAttempts(0);

    world.loseVolume(2);
    operator.steps(20);
    assertThat(doesNothingFor(30).message())
        .startsWith("Not adding demo-2, since it could join a former demo-0");

    world.deleteNode(0);
    endsWellAfterAttempts(0);
  }
}
