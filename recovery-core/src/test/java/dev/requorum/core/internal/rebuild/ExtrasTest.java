package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.recovery.Recovery;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.TopUp;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("D05")
@DisplayName("If Kubernetes refuses the restore pod,")
class ExtrasTest {

  private static final RecoveryPlan PLAN = Recorded.plan(Strategy.RESTORE, 2);
  private static final RecoveryRecord DRAINING =
      Recorded.rebuilding(look(""), Step.RESTORE, with(PLAN, "drains", true), 0);
  private static final Fact<Optional<String>> REFUSED = Fact.known(Optional.of("no room"));
  private static final Fact<Optional<String>> ACCEPTED = Fact.known(Optional.empty());

  /**
   * The columns: how many orders are refused, whether the next one tops up, drains, and ends
   * sessions.
   */
  @Table(
      """
      0 | true  | true  | true
      1 | false | true  | true
      2 | true  | false | true
      3 | false | false | true
      4 | true  | false | false
      5 | false | false | false
      """)
  @DisplayName(
      "the first order that is accepted after a minute is recorded, and gets its full time:")
  void smaller(int refused, boolean topsUp, boolean drains, boolean endsSessions) {
    Decision decision = decide(look("after 60 s"), waiting(), refused, ACCEPTED);

    RestoreOrder order = ((Action.Restore) decision.action()).order();
    assertThat(
            List.of(
                order.timeline().isPresent(), order.drains(), order.longestSession().isPresent()))
        .containsExactly(topsUp, drains, endsSessions);
    Optional<String> why = Optional.of("its pod was refused: no room");
    assertThat(tried(decision).whyNotDrained()).isEqualTo(why.filter(any -> !drains));
    assertThat(tried(decision).topUp().flatMap(TopUp::whyNot))
        .isEqualTo(why.filter(any -> !topsUp));
    assertThat(decision.next().incident().orElseThrow().progress().since())
        .isEqualTo(Look.AT.plusSeconds(60));
  }

  /** The columns: the look, how many orders are refused before one gets no answer, what is done. */
  @Table(
      """
      after 59999 ms          | 1 | wait  | The restore pod is refused: no room. After a minute...
      after 10 s; log unknown | 1 | wait  | The restore pod is refused...
      after 60 s              | 0 | wait  | ...cannot be read: timed out
      after 60 s              | 1 | wait  | ...cannot be read: timed out
      after 60 s              | 6 | block | The restore pod is refused: no room. Correct that
      """)
  @DisplayName("nothing is left out before the minute is over and a smaller pod is accepted:")
  void waits(String given, int refused, String act, String message) {
    Decision decision = decide(look(given), waiting(), refused, Fact.unknown("timed out"));

    assertStep(decision, act, Reason.ACT_REFUSED, message);
    assertThat(tried(decision).drains()).isTrue();
    assertThat(tried(decision).topUp().orElseThrow().whyNot()).isEmpty();
    assertThat(decision.next().incident().orElseThrow().progress().since()).isEqualTo(Look.AT);
  }

  @Test
  @DisplayName("the minute begins with the refusal, however long the step has taken")
  void lateRefusal() {
    assertStep(
        decide(look("after 100 s"), DRAINING, 1, ACCEPTED), "wait", Reason.ACT_REFUSED, null);
  }

  @Test
  @DisplayName("it has to say so: a first rehearsal without an answer delays nothing")
  void unanswered() {
    assertThat(decide(look(""), DRAINING, 0, Fact.unknown("timed out")))
        .isEqualTo(decide(look(""), DRAINING, 0, ACCEPTED));
  }

  @Test
  @DisplayName("a smaller pod needs a rehearsal of its own")
  void rehearsedAgain() {
    RestoreOrder whole = ((Action.Restore) look("").decide(DRAINING).action()).order();

    Rehearsals answers = Rehearsals.none().with(whole, REFUSED);

    assertThat(answers.has(whole)).isTrue();
    assertThat(answers.has(whole.withoutTopUp())).isFalse();
  }

  @Test
  @DisplayName("a human is needed at once if there is no smaller pod")
  void plain() {
    Look look = Rebuilds.look("stopped", Strategy.RESTORE);

    assertStep(
        decide(look, Recorded.rebuilding(look, Step.RESTORE, PLAN, 0), 1, ACCEPTED),
        "block",
        Reason.ACT_REFUSED,
        null);
  }

  @Test
  @DisplayName("and a late operator creates it after all, the record says that it has drained")
  void createdLate() {
    RecoveryRecord less = decide(look("after 60 s"), waiting(), 3, ACCEPTED).next();
    Look look = Rebuilds.look("made; after 62 s", Strategy.RESTORE);
    look.restore = look.restore.map(found -> found.map(pod -> with(pod, "drains", true)));

    assertThat(tried(look.decide(less)))
        .returns(true, RestoreTry::drains)
        .returns(Optional.empty(), RestoreTry::whyNotDrained);
  }

  private static RecoveryRecord waiting() {
    return decide(look(""), DRAINING, 1, ACCEPTED).next();
  }

  private static Decision decide(
      Look look, RecoveryRecord before, int refused, Fact<Optional<String>> then) {
    Recovery recovery =
        new Recovery(look.seen(), before, RecoveryPolicy.defaults(), SurvivorHealth.leadsItself());
    Rehearsals answers = Rehearsals.none();
    for (int i = 0; i <= refused; i++) {
      if (recovery.decide(answers).action() instanceof Action.Restore restore) {
        answers = answers.with(restore.order(), i < refused ? REFUSED : then);
      }
    }
    return recovery.decide(answers);
  }

  private static RestoreTry tried(Decision decision) {
    return decision.next().incident().flatMap(Incident::restore).orElseThrow();
  }

  private static Look look(String given) {
    return Rebuilds.look("stopped; log of: first; sessions up to 60 s; " + given, Strategy.RESTORE);
  }
}
