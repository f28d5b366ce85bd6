package dev.requorum.core.restore;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.model.Expected;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.core.restore.RestoreAnswer.Phase;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.restore.RestoreCheck;
import dev.requorum.ports.restore.RestorePoint;
import dev.requorum.ports.task.Moment;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("B08")
@DisplayName("B08: a request to go back, of a cluster at revision 40")
class RestoresTest {
  private static final Instant MISTAKE = Look.AT.minusSeconds(30);
  private static final Backup FILE = new Backup("demo/1", Look.AT.minusSeconds(900), 20);
  private static final Replayed REPLAYED =
      new Replayed(33, Optional.of(Look.AT.minusSeconds(600)), Optional.empty());

  private Moment moment = new Moment(Optional.of(MISTAKE), OptionalLong.empty());
  private Optional<RestorePoint> point = Optional.empty();
  private boolean begun;
  private Optional<RestoreCheck> check = Optional.empty();
  private Optional<LogRecord> log = Optional.empty();

  @Table(
      """
      -1 | 3 voters    | CHECKING | Starting the pod that fetches the data
      60 | 3 voters    | PENDING  | Waiting until all writes up to that moment are stored
      60 | after 60 s  | CHECKING
      61 | after 90 s  | FAILED   | 2026-01-31T12:01:01Z is in the future. Name an earlier time
      """)
  @DisplayName("may name a time up to a minute after its creation, and waits for it")
  void future(int seconds, Look look, Phase phase, String message) {
    moment = new Moment(Optional.of(Look.AT.plusSeconds(seconds)), OptionalLong.empty());

    assertAnswer(decide(look.turn()), phase, message);
  }

  @Table(
      """
      -30 | false | 3 voters    | PENDING
      -29 | false | 3 voters    | CHECKING
      -30 | true  | 3 voters    | CHECKING
      -30 | false | after 179 s | PENDING
      -30 | false | after 180 s | CHECKING
      """)
  @DisplayName("waits up to three minutes until a log that runs has its time")
  void logOfTime(int completeAt, boolean ended, Look look, Phase phase) {
    logIs(35, Look.AT.plusSeconds(completeAt), ended);

    assertAnswer(decide(look.turn()), phase, null);
  }

  @Table(
      """
      35 | CHECKING
      36 | PENDING
      40 | PENDING
      41 | CHECKING
      """)
  @DisplayName("waits for a revision that was written, while the log ends at 35")
  void logOfRevision(long revision, Phase phase) {
    moment = new Moment(Optional.empty(), OptionalLong.of(revision));
    logIs(35, Look.AT, false);

    assertAnswer(decide("3 voters"), phase, null);
  }

  @Test
  @DisplayName("waits while the data of another request is checked")
  void another() {
    check =
        Optional.of(
            new RestoreCheck(
                "other",
                "another request",
                Look.AT,
                Optional.empty(),
                new RestoreCheck.Failed("not its matter")));

    assertAnswer(
        decide("3 voters"), Phase.PENDING, "Waiting until the data of another request is checked");
  }

  @Test
  @DisplayName("follows its check, and fails if that does not start or fails")
  void follows() {
    checkIs(new RestoreCheck.Starting(Optional.of("no node")));
    assertAnswer(
        decide("after 179 s"), Phase.CHECKING, "Starting the pod that fetches the data (no node)");
    assertAnswer(
        decide("after 180 s"),
        Phase.FAILED,
        "Nothing was stopped or changed: ...does not start: no node");
    checkIs(new RestoreCheck.Running());
    assertAnswer(decide("after 900 s"), Phase.CHECKING, "Fetching the data, while the members run");
    checkIs(new RestoreCheck.Failed("no key"));
    assertAnswer(decide("3 voters"), Phase.FAILED, "Nothing was stopped or changed: no key");
    checkIs(new RestoreCheck.Found(FILE, "former uid", Optional.empty()));
    assertAnswer(decide("3 voters"), Phase.FAILED, "...is of a former cluster with this name...");
  }

  @Test
  @DisplayName("shows the plan for what the check has found, and keeps that when the pod is gone")
  void plan() {
    checkIs(new RestoreCheck.Found(FILE, "uid", Optional.of(REPLAYED)));

    RestoreAnswer answer = decide("3 voters");

    RestoreAnswer.Plan plan = answer.plan().orElseThrow();
    assertAnswer(
        answer,
        Phase.AWAITING_APPROVAL,
        "The cluster goes back to revision 33 of 2026-01-31T11:50:00Z, and discards at least 7 revisions. To approve that, annotate...="
            + plan.hash());
    assertThat(plan.discardsAtLeast()).isEqualTo(7);
    assertThat(answer.point()).contains(Recorded.point());
    point = answer.point();
    assertThat(decide("after 5 s")).isEqualTo(answer);
    check = Optional.empty();
    assertThat(decide("after 900 s")).isEqualTo(answer);
  }

  @Test
  @DisplayName(
      "says why the data may end before its time. A revision is reached exactly or not at all")
  void whyNoLater() {
    checkIs(
        new RestoreCheck.Found(
            FILE, "uid", Optional.of(new Replayed(20, Optional.empty(), Optional.of("a gap")))));
    assertThat(decide("3 voters").message())
        .contains("revision 20 of 2026-01-31T11:45:00Z", "Later data cannot be restored: a gap.");
    checkIs(new RestoreCheck.Found(FILE, "uid", Optional.of(REPLAYED)));
    logIs(33, MISTAKE, false);
    assertThat(decide("3 voters").message()).contains("the log is behind");
    logIs(33, MISTAKE.minusSeconds(1), true);
    assertThat(decide("3 voters").message()).contains("the log ended after 2026-01-31T11:59:29Z");
    logIs(33, MISTAKE, true);
    assertThat(decide("3 voters").point().orElseThrow().whyNoLater()).isEmpty();
    checkIs(new RestoreCheck.Found(FILE, "uid", Optional.empty()));
    assertThat(decide("3 voters").message()).contains("no log continues that backup");
    moment = new Moment(Optional.empty(), OptionalLong.of(20));
    assertThat(decide("3 voters").point().orElseThrow().whyNoLater()).isEmpty();
  }

  @Table(
      """
      2 pod outdated | PENDING  | It is approved, and waits. The pod template has changed...
      after 601 s    | CHECKING | It is approved. Fetching the data once more, while the members run
      """)
  @DisplayName("says what keeps an approved plan from beginning")
  void approved(String given, Phase phase, String message) {
    point = Optional.of(Recorded.point());

    RestoreAnswer answer = decide("restore approved; " + given);

    assertAnswer(answer, phase, message);
    assertThat(answer.point()).isEqualTo(point);
  }

  @Test
  @DisplayName("waits for the engine, also while the cluster is paused")
  void paused() {
    point = Optional.of(Recorded.point());
    Turn turn = Look.of("restore approved; requests unknown").turn();

    assertAnswer(decide(turn), Phase.PENDING, "It is approved, and begins");
    assertAnswer(
        decide(with(turn, "decision", with(turn.decision(), "reason", Reason.PAUSED))),
        Phase.PENDING,
        "...The cluster is paused");
  }

  @Test
  @DisplayName("runs until its incident is over, and has succeeded if that has an account")
  void incident() {
    point = Optional.of(Recorded.point());
    Look look = Look.of("restore approved");
    RecoveryRecord calledOff =
        Look.of("3 voters")
            .decide(Recorded.rebuilding(look, Step.FENCE, Recorded.requestedPlan(), 0))
            .next();
    RecoveryRecord completed =
        Recorded.but(
            Recorded.in(look, dev.requorum.ports.record.Phase.COMPLETED, 2),
            "plan",
            Optional.of(Recorded.requestedPlan()));

    RestoreAnswer running = decide(look.turn());

    assertAnswer(running, Phase.RUNNING, "All members stop...");
    assertThat(running.point()).isEqualTo(point);
    assertThat(running.incident()).isPresent();
    assertThat(decide(look.but("called off").turn(calledOff)).phase()).isEqualTo(Phase.FAILED);
    assertAnswer(decide(look.turn(completed)), Phase.SUCCEEDED, "lost");
    RecoveryRecord growing =
        Recorded.but(
            Recorded.in(look, dev.requorum.ports.record.Phase.SCALING_OUT, 2),
            "plan",
            Optional.of(Recorded.requestedPlan()));
    assertAnswer(decide(look.but("size 4").turn(growing)), Phase.RUNNING, "...demo-3...");
  }

  @Test
  @DisplayName("does not begin again if the record has lost its incident")
  void forgotten() {
    begun = true;

    assertAnswer(decide("3 voters"), Phase.FAILED, "It had begun...");
  }

  private void checkIs(RestoreCheck.Progress progress) {
    check =
        Optional.of(
            new RestoreCheck(
                "check", Recorded.REQUEST.id(), Look.AT, Optional.of("node-1"), progress));
  }

  private void logIs(long revision, Instant completeAt, boolean ended) {
    var chain =
        new LogRecord.Chain(
            "timeline", "bucket", FILE.takenAt(), FILE.revision(), revision, completeAt, ended);
    log = Optional.of(with(LogRecord.empty(), "chain", Optional.of(chain)));
  }

  private RestoreAnswer decide(String look) {
    return decide(Look.of(look).turn());
  }

  private RestoreAnswer decide(Turn turn) {
    return Restores.decide(
        new RestoreObservation(
            Recorded.REQUEST, moment, Look.AT, "uid", point, begun, check, log, turn));
  }

  private static void assertAnswer(RestoreAnswer answer, Phase phase, String message) {
    assertThat(answer.phase()).isEqualTo(phase);
    assertThat(answer.needsCheck()).isEqualTo(phase == Phase.CHECKING);
    Expected.assertSays(answer.message(), message);
  }
}
