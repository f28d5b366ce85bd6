package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("A01")
@DisplayName("The sessions in a new directory")
class SessionsTest {

  private static final RecoveryPlan PLAN = Recorded.plan(Strategy.RESTORE, 2);

  /**
   * The columns: the look, whether the plan is complete, how many tries failed, the border that is
   * ordered.
   */
  @Table(
      """
      sessions up to 60 s | false | 0 | 60
      sessions up to 60 s | true  | 0 |
      sessions up to 60 s | true  | 1 | 60
      after 0 s           | false | 0 |
      """)
  @DisplayName("are ordered to end, except by the first try of a plan that loses nothing:")
  void ordered(String given, boolean complete, int failed, Long seconds) {
    RecoveryRecord before =
        Recorded.rebuilding(stopped(""), Step.RESTORE, with(PLAN, "complete", complete), failed);

    Decision decision =
        stopped(given)
            .decide(failed == 0 ? before : Recorded.trying(before, RestoreTry::asUnusable));

    assertThat(((Action.Restore) decision.action()).order().longestSession())
        .isEqualTo(Optional.ofNullable(seconds).map(Duration::ofSeconds));
  }

  /** The columns: the number of the try, how many sessions it ended, the look, what is done. */
  @Table(
      """
      1 |   | sessions up to 60 s; 2 disk whole   | DiscardRestore
      1 | 0 | sessions up to 60 s; 2 disk whole   | MarkVolumes
      1 |   | sessions up to 60 s; 1 2 disk whole | MarkVolumes
      1 |   | 2 disk whole                        | MarkVolumes
      # this one was ordered to end them, and could not
      2 |   | sessions up to 60 s; 2 disk whole   | MarkVolumes
      """)
  @DisplayName("have another try made if the first has kept them, and writes may be lost:")
  void checked(int number, Integer ended, String given, String act) {
    Look look = stopped("1 own volume; restored; into: i-1-%d; %s".formatted(number, given));
    OptionalInt count = ended == null ? OptionalInt.empty() : OptionalInt.of(ended);
    look.restore = look.restore.map(found -> found.map(pod -> with(pod, "endedSessions", count)));

    Decision decision =
        look.decide(
            Recorded.rebuilding(stopped(""), Step.RESTORE, with(PLAN, "complete", true), number));

    boolean repeated = act.equals("DiscardRestore");
    assertStep(decision, act, repeated ? Reason.RESTORING : Reason.ADOPTING, null);
    assertThat(decision.next().incident().flatMap(Incident::restore).orElseThrow())
        .returns(repeated, RestoreTry::unusable)
        .returns(count, RestoreTry::endedSessions);
  }

  @Test
  @DisplayName("cost no second try if the first one was meant to end them, and could not")
  void notRepeated() {
    Decision decision =
        stopped("restored; sessions up to 60 s; 2 disk whole")
            .decide(Recorded.rebuilding(stopped(""), Step.RESTORE, PLAN, 1));

    assertStep(decision, "MarkVolumes", Reason.ADOPTING, null);
  }

  private static Look stopped(String given) {
    return Rebuilds.look("stopped; " + given, Strategy.RESTORE);
  }
}
