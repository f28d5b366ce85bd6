package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.internal.plan.SurvivorChoice;
import dev.requorum.core.internal.quorum.QuorumAssessor;
import dev.requorum.core.model.Answers;
import dev.requorum.core.model.Look;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.record.Survivor;
import java.util.Optional;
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
  @Label("Healthy learners do not change the verdict")
  void learnersAreNotCounted(
      @ForAll @IntRange(min = 1, max = 7) int voters,
      @ForAll @IntRange(max = 7) int missing,
      @ForAll @IntRange(min = 1, max = 5) int learners) {
    Look without = Look.healthy(voters);
    Look with = Look.healthy(voters);
    for (int i = 0; i < learners; i++) {
      with.member(voters + i, true).runs(voters + i);
    }
    for (Look look : new Look[] {without, with}) {
      look.leaderless();
      for (int i = 0; i < Math.min(voters, missing); i++) {
        look.gone(i);
      }
    }

    Assessment plain = QuorumAssessor.assess(without.seen(), without.knownNow());
    Assessment crowded = QuorumAssessor.assess(with.seen(), with.knownNow());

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
    Look look = Look.healthy(2).member(2, true).runs(2);
    look.leaderless().gone(0).answer(2, Answers.freshness(3 + ahead, 50 + ahead, 40 + ahead));

    Assessment loss = QuorumAssessor.assess(look.seen(), look.knownNow());
    Optional<Survivor> survivor =
        SurvivorChoice.choose(Look.CLUSTER, loss, look.knownNow(), look.seen().workload());

    assertThat(loss.verdict()).isEqualTo(Verdict.LOST);
    assertThat(survivor.map(Survivor::name)).contains("demo-1");
  }
}
