package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.quorum.QuorumAssessor;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Optional;

/** Looks at a cluster of three that is rebuilt from demo-2, as they follow each other. */
public final class Rebuilds {

  private static final VolumeMarks MARKS =
      new VolumeMarks(
          Optional.of("i-1-1"),
          Optional.of(Look.id(2)),
          List.of(new KeptDirectory(Recorded.INCIDENT, Optional.empty())));

  private Rebuilds() {}

  /** As {@link Look#of}, with words for how far the rebuild is: {@code fenced; 1 pod waits}. */
  public static Look look(String words, Strategy strategy) {
    return but(Look.of("3 voters"), words, strategy);
  }

  private static Look but(Look look, String words, Strategy strategy) {
    boolean restores = strategy == Strategy.RESTORE;
    for (String phrase : words.split("; ", -1)) {
      switch (phrase) {
        case "3 voters" -> {}
        case "fenced" -> look.but("lost; pods 2 to 2");
        case "stopped" -> look.but("lost; 2 no pod; pods 2 to 1");
        case "made" -> but(look, "stopped; restored", strategy);
        case "marked" -> look.volume(2, "marks", MARKS);
        case "marked as of this cluster" ->
            look.volume(2, "marks", with(MARKS, "cluster", Optional.of("uid")));
        case "told" ->
            look.but(restores ? "sealed" : "2 may start alone").but("members use: i-1-1");
        case "ready" -> but(look, "stopped; marked; told", strategy);
        case "started" ->
            but(look, "fenced; 2 silent; marked; told", strategy)
                .but(restores ? "" : "flag set now; 2 pod forced");
        case "leads itself" ->
            look.but("2 a member; 0 1 not a member; 2 leads; member list confirmed");
        case "serves" ->
            but(
                look,
                restores ? "started; 2 leads the restored cluster" : "started; leads itself",
                strategy);
        case "disarmed" -> but(look, "fenced; marked; members use: i-1-1; leads itself", strategy);
        default -> look.but(phrase);
      }
    }
    return look;
  }

  /** What is recorded when a rebuild is at this step. */
  public static RecoveryRecord at(Step step, Strategy strategy) {
    int number = step.compareTo(Step.RESTORE) > 0 ? 1 : 0;
    return Recorded.rebuilding(Look.of("lost"), step, Recorded.plan(strategy, 2), number);
  }

  /** Asserts what is done next, and the step that is recorded then. Returns the decision. */
  static Decision assertNext(
      Look look, RecoveryRecord before, String act, Step then, Reason reason, String message) {
    Decision decision = next(look, before);

    assertStep(decision, act, reason, message);
    assertThat(decision.next().incident().flatMap(Incident::step))
        .isEqualTo(Optional.ofNullable(then));
    assertThat(decision.next().incident().filter(Incident::abandoned).isPresent())
        .isEqualTo(then == Step.ABANDON);
    assertThat(decision.next().attempts()).isOne();
    return decision;
  }

  static Decision next(Look look, RecoveryRecord before) {
    return Rebuild.next(situation(look, before), SurvivorHealth.leadsItself(), Rehearsals.none());
  }

  static RebuildContext context(Look look, RecoveryRecord before) {
    return new RebuildContext(
        situation(look, before), SurvivorHealth.leadsItself(), Rehearsals.none());
  }

  private static Situation situation(Look look, RecoveryRecord before) {
    Observation seen = look.seen();
    Assessment assessment = QuorumAssessor.assess(seen, before.lastKnown());
    return new Situation(seen, assessment, before, RecoveryPolicy.defaults());
  }
}
