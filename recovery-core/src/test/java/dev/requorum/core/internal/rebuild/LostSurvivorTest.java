package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Look.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.model.Answers;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("S06")
@Tag("S26")
@DisplayName("S06, S26: demo-3 was chosen of five members and is lost; demo-4 has its volume")
class LostSurvivorTest {

  /** The others are cut off. */
  private static final String CUT = "5 voters; no leader; 0 1 2 gone; pods 3 to 3; 4 no pod; ";

  @ParameterizedTest(name = "{0}, at {1}: {2}, {3} ({4})")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 gone                               | FENCE   | CallOff        | ABANDON | SURVIVOR_LOST
          3 new volume; 3 down; 4 no volume    | STOP    | None           | STOP    | NO_SURVIVOR
          3 new volume; 3 down; 4 claim doomed | STOP    | None           | STOP    | NO_SURVIVOR
          3 new volume; 3 down; 4 new volume   | STOP    | None           | STOP    | NO_SURVIVOR
          3 gone; VOLUMES hidden               | STOP    | None           | STOP    | EVIDENCE_INCOMPLETE
          # it still has its data, and runs again
          new pods refused                     | STOP    | CallOff        | ABANDON | ACT_REFUSED
          new pods not tried                   | STOP    | None           | STOP    | EVIDENCE_INCOMPLETE
          # abandoned: all voters are run again
          3 new volume; 3 down; flag set       | ABANDON | Disarm         | ABANDON | DISARMING
          3 gone                               | ABANDON | CallOff        | ABANDON | QUORUM_LOST
          3 gone; called off; restoring        | ABANDON | DiscardRestore | ABANDON | RESTORING
          3 gone; called off                   | ABANDON | Resize         | ABANDON | RESIZING
          """)
  void row(String given, Step at, String act, Step then, Reason reason) {
    check(Rebuilds.look(CUT + given, Strategy.RESTORE), at(at), act, then, reason);
  }

  @Test
  @DisplayName("no other takes its place where that one is a learner, or this one may have served")
  void nobodyElse() {
    Look emptied = cutToSurvivor().but("3 new volume; 3 down");
    check(emptied, withLearner(at(Step.STOP)), "None", Step.STOP, Reason.NO_SURVIVOR);
    check(emptied, at(Step.ADOPT), "None", Step.ADOPT, Reason.NO_SURVIVOR);
  }

  private static void check(
      Look look, RecoveryRecord before, String act, Step then, Reason reason) {
    Decision decision = Rebuilds.next(look, before);
    assertThat(decision.action().getClass().getSimpleName()).isEqualTo(act);
    assertThat(decision.next().incident().flatMap(Incident::step)).contains(then);
    assertThat(decision.reason()).isEqualTo(reason);
    assertThat(decision.next().attempts()).isEqualTo(1);
  }

  @Test
  @DisplayName("one that merely does not run is rebuilt from, however long the fence took to close")
  void downAfterALongFence() {
    Look look = cutToSurvivor().down(3).at(Look.AT.plus(Duration.ofMinutes(11)));
    assertThat(Rebuilds.next(look, at(Step.FENCE)).next().incident().flatMap(Incident::step))
        .contains(Step.STOP);
    assertThat(Rebuilds.next(look, at(Step.STOP)).action()).isInstanceOf(Action.Resize.class);
  }

  @Test
  @Tag("S22")
  @DisplayName(
      "S22: the loss is observed anew; what was given up is kept, and its attempt stays counted")
  void chosenAnew() {
    Decision decision = lost().gone(3).decide(at(Step.FENCE));
    Incident anew = decision.next().incident().orElseThrow();
    Incident before = decision.next().history().get(0);

    assertThat(anew.phase()).isEqualTo(Phase.DETECTING);
    assertThat(anew.id()).isNotEqualTo(before.id());
    assertThat(anew.evidence().observedLost()).isZero();
    assertThat(before.reason()).isEqualTo(Reason.SURVIVOR_LOST);
    assertThat(decision.next().attempts()).isEqualTo(1);
    assertThat(decision.announcements()).extracting(a -> a.reason()).contains(Reason.SURVIVOR_LOST);
  }

  @Test
  @DisplayName("what was given up goes on to say why, whatever is done or fails meanwhile")
  void givenUpFor() {
    RecoveryRecord record = cutToSurvivor().node(4, false, false).decide(at(Step.FENCE)).next();
    record = cutToSurvivor().hidden(WorkloadPart.STATEFUL_SET).decide(record).next();
    record = lost().decide(record).next();

    assertThat(record.history())
        .singleElement()
        .returns(Reason.MEMBER_UNREACHABLE, Incident::reason)
        .satisfies(
            before -> assertThat(before.message()).contains("node node-4", "does not report"));
  }

  @Test
  @DisplayName("all voters are run again, and no learner that was cut off with them")
  void noLearners() {
    RecoveryRecord before = at(Step.ABANDON);

    Look look = cutToSurvivor().calledOff(Recorded.INCIDENT).gone(3);
    Action act =
        Rebuilds.next(look, before.withLastKnown(healthy(5).newLearner(5).knownNow())).action();
    assertThat(((Action.Resize) act).window()).isEqualTo(new OrdinalWindow(0, 5));
  }

  @Test
  @DisplayName("where no other can take its place it says why")
  void noneLeft() {
    Look look = cutToSurvivor().volume(3, "new").down(3).noVolume(4);
    assertThat(Rebuilds.next(look, at(Step.STOP)).message())
        .contains("volume of demo-3", "no other voter has its volume");
    assertThat(Rebuilds.next(look, at(Step.ADOPT)).message()).contains("written since the rebuild");
  }

  @Test
  @DisplayName("what was given up does not come back where the loss that followed it heals")
  void heals() {
    RecoveryRecord anew = lost().gone(3).decide(at(Step.FENCE)).next();
    RecoveryRecord healed = healthy(5).decide(anew).next();
    assertThat(healed.incident()).isEmpty();
    assertThat(healed.history()).hasSize(1);
    assertThat(healed.attempts()).isEqualTo(1);
  }

  @Test
  @Tag("S20")
  @DisplayName("S20: the next survivor is measured by what this one had")
  void measured() {
    RecoveryRecord before = at(Step.ABANDON);
    Look look = lost().gone(3).answer(4, Answers.freshness(3, 49, 39));
    RecoveryRecord stale = before.withLastKnown(healthy(5).but("3 4 at 3/9/7").knownNow());
    RecoveryRecord next = look.decide(stale).next();
    assertThat(next.lastKnown().member(Look.id(3)).orElseThrow().revision()).isEqualTo(40);
    assertThat(next.lastKnown().member(Look.id(4)).orElseThrow().revision()).isEqualTo(7);
  }

  private static RecoveryRecord at(Step step) {
    return Recorded.rebuilding(lost(), step, 3);
  }

  /** As if demo-4 had been a learner all along. */
  private static RecoveryRecord withLearner(RecoveryRecord record) {
    return record.withLastKnown(healthy(5).but("4 a learner").knownNow());
  }

  /** The rebuild was called off already. */
  private static Look lost() {
    return healthy(5).calledOff(Recorded.INCIDENT).leaderless().gone(0).gone(1).gone(2);
  }

  private static Look cutToSurvivor() {
    return Look.of(CUT);
  }
}
