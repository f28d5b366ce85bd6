package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertSays;
import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.internal.account.LossAccount;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.TopUp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("L01")
@DisplayName("The continuous log in a rebuild from demo-2")
class SurvivorTopUpTest {

  private static final RecoveryPlan PLAN = Recorded.plan(Strategy.RESTORE, 2);
  private static final TopUp LOG = new TopUp("ns/demo.log/uid/first/", 45, Optional.empty());

  /** The columns: the look, the strategy, whether the plan is complete, the timeline, why none. */
  @Table(
      """
      log of: first                            | RESTORE | false | first
      log of: i-0-1; directory on record: i-0-1 | RESTORE | false | i-0-1
      after 0 s                                | RESTORE | false |
      # of another timeline
      log of: first; directory on record: i-0-1 | RESTORE | false |
      log of: i-0-1                            | RESTORE | false |
      log of: xi-0-1; directory on record: i-0-1 | RESTORE | false |
      # the survivor has every acknowledged write
      log of: first                            | RESTORE | true  |
      log of: first | FORCE_NEW_CLUSTER | false | | only the strategy Restore can use it
      """)
  @DisplayName("is read if it is of the survivor's timeline, and can add something:")
  void ordered(String given, Strategy strategy, boolean complete, String timeline, String whyNot) {
    Look look = stopped(given);
    RecoveryPlan plan = with(Recorded.plan(strategy, 2), "complete", complete);

    Decision decision = look.decide(Recorded.rebuilding(look, Step.RESTORE, plan, 0));

    assertThat(timeline(decision))
        .isEqualTo(Optional.ofNullable(timeline).map("ns/demo.log/uid/%s/"::formatted));
    assertThat(whyNot(decision)).isEqualTo(Optional.ofNullable(whyNot));
  }

  @Table(
      """
      log unknown; after 57999 ms | wait          | Looking for the continuous log: timed out
      log unknown; after 58 s     | Restore i-1-1
      """)
  @DisplayName("is waited for, up to a minute, if it is unknown whether there is one:")
  void unknown(String given, String act, String message) {
    Decision decision =
        stopped(given).decide(Recorded.rebuilding(stopped(""), Step.RESTORE, PLAN, 0));

    assertStep(decision, act, Reason.RESTORING, message);
  }

  @Table(
      """
      log of: first
      log unknown
      """)
  @DisplayName("is left to the pod that fetches a backup:")
  void backup(String given) {
    Look look = stopped(given);
    RecoveryPlan plan = with(PLAN, "backup", Optional.of(Recorded.backup(1)));
    Source source =
        Rebuilds.context(look, Recorded.rebuilding(look, Step.RESTORE, plan, 0)).source();

    assertThat(source.beforeOrder()).isEmpty();
    assertThat(source.prepared(new RestoreTry(1, OptionalLong.empty(), false)).topUp()).isEmpty();
  }

  @Table(
      """
      log of: first | 2 disk whole   | DiscardRestore
      log of: first | 1 2 disk at 3/55/45 | MarkVolumes
      # the log has a later revision than the best disk of a majority
      log of: first | 1 2 disk whole | DiscardRestore
      after 0 s     | 2 disk whole   | MarkVolumes
      """)
  @DisplayName("is read by a second try if the disks no longer prove that nothing is lost:")
  void planWasWrong(String log, String disks, String act) {
    RecoveryRecord first =
        stopped(log)
            .decide(Recorded.rebuilding(stopped(""), Step.RESTORE, with(PLAN, "complete", true), 0))
            .next();

    Decision decision = stopped("1 own volume; restored; " + disks).decide(first);

    assertStep(decision, act, act.equals("MarkVolumes") ? Reason.ADOPTING : Reason.RESTORING, null);
    assertThat(whyNot(decision)).isEmpty();
    if (tried(decision).unusable()) {
      assertThat(timeline(stopped("").decide(decision.next()))).contains(LOG.timeline());
    }
  }

  /**
   * The columns: the number of the try, its pod, whether the next one reads the log, and drains.
   */
  @Table(
      """
      1 | it tops up; it drains; cause: TOP_UP_FAILED | false | true
      3 | it tops up; cause: TOP_UP_FAILED            | false | true
      # a pod that was killed gets one more chance
      1 | it tops up; it drains | true  | true
      2 | it tops up; it drains | false | true
      # the log is not why it failed
      2 | it tops up; it drains; cause: DRAIN_FAILED | true | false
      2 | it tops up; cause: VOLUME_FULL             | true | true
      2 | cause: OTHER                               | true | true
      """)
  @DisplayName("is left out of the next try if it may be why one failed:")
  void fails(int number, String pod, boolean reads, boolean drains) {
    Look failed =
        stopped("restore failed; it says: killed; into: i-1-%d; %s".formatted(number, pod));

    Decision discarded =
        failed.decide(Recorded.trying(trying(PLAN, number, LOG), RestoreTry::draining));
    Decision next = stopped("log of: first").decide(discarded.next());

    assertStep(discarded, "DiscardRestore", Reason.RESTORING, null);
    assertThat(timeline(next).isPresent()).isEqualTo(reads);
    assertThat(whyNot(next)).isEqualTo(reads ? Optional.empty() : Optional.of("killed"));
    assertThat(tried(next).drains()).isEqualTo(drains);
  }

  @Table(
      """
      RESTORE           | true
      FORCE_NEW_CLUSTER | false
      """)
  @DisplayName("gets another chance if the tries without it fail, too:")
  void notItsFault(Strategy strategy, boolean reads) {
    RecoveryRecord before = trying(Recorded.plan(strategy, 2), 3, LOG.leftOut("killed"));

    Decision blocked = stopped("restore failed; into: i-1-3").decide(before);

    assertStep(blocked, "block", Reason.RESTORE_FAILED, null);
    assertThat(timeline(stopped("").decide(blocked.next())).isPresent()).isEqualTo(reads);
  }

  /** The columns: the pod, the revision that it has added, whether it is given up. */
  @Table(
      """
      it tops up; after 58 s     |    | true
      it tops up; after 57999 ms |    | false
      # the next pod would not start either
      after 58 s                                  |    | false
      it tops up; after 58 s                      | 50 | false
      it tops up; after 58 s; it drains           |    | false
      it tops up; after 58 s; sessions up to 60 s |    | false
      """)
  @DisplayName("is left out after a minute if only its container lacks an image:")
  void noImage(String pod, Long added, boolean givenUp) {
    Look look =
        reporting(
            "restore stalls; it says: no image; " + pod,
            Optional.ofNullable(added)
                .map(revision -> new Replayed(revision, Optional.of(Look.AT), Optional.empty())));

    Decision decision = look.decide(trying(PLAN, 1, LOG));

    assertStep(decision, givenUp ? "DiscardRestore" : "block", Reason.RESTORING, null);
    assertThat(tried(decision).unusable()).isEqualTo(givenUp);
    assertThat(whyNot(decision)).isEqualTo(Optional.of("no image").filter(any -> givenUp));
  }

  /**
   * The columns: what the pod says (revision, cause, replaced from), what is kept, why not the log.
   */
  @Table(
      """
      50 |       |    | ALL_OF_ITS_DISK |
      50 | a gap |    | ALL_OF_ITS_DISK |
      50 |       | 41 |                 |
      0  |       |    | ALL_OF_ITS_DISK |
      0  | a gap |    | ALL_OF_ITS_DISK | a gap
      """)
  @DisplayName("is on record with the point of no return, if it has added something:")
  void result(long revision, String cause, Long replacedFrom, Kept kept, String whyNot) {
    var said =
        Optional.of(
            new Replayed(
                revision,
                Optional.of(Look.AT).filter(any -> revision > 0),
                Optional.ofNullable(cause),
                replacedFrom == null ? OptionalLong.empty() : OptionalLong.of(replacedFrom)));

    Decision decision =
        reporting("restored; it tops up; 2 disk whole", said).decide(trying(PLAN, 1, LOG));

    assertStep(decision, "MarkVolumes", Reason.ADOPTING, null);
    assertThat(tried(decision).replayed()).isEqualTo(said.filter(any -> revision > 0));
    assertThat(tried(decision).kept()).isEqualTo(Optional.ofNullable(kept));
    assertThat(tried(decision).whyNotDrained().isPresent()).isEqualTo(replacedFrom != null);
    assertThat(whyNot(decision)).isEqualTo(Optional.ofNullable(whyNot));
    assertThat(tried(decision).keeping(Optional.empty()).replayed())
        .isEqualTo(tried(decision).replayed());
  }

  /** The columns: the pod's revision, whether the log added it, its cause, what is on record. */
  @Table(
      """
    47 | true  |         | true  |
    40 | true  |         | true  |
    40 | false |         | false |
    40 | false | damaged | true  | damaged
    38 | true  | damaged | true  | damaged
    38 | true  |         | true  | the revisions 39 to 40 are missing in the log
    33 | false |         | true  | the revisions 34 to 40 are missing in the log
    """)
  @DisplayName("of a backup is compared with the plan, which has counted on revision 40:")
  void shorterThanPlanned(
      long revision, boolean added, String cause, boolean recorded, String stoppedBy) {
    var said =
        new Replayed(
            revision, Optional.of(Look.AT).filter(any -> added), Optional.ofNullable(cause));
    Look look = reporting("restored", Optional.of(said));
    RecoveryPlan plan =
        with(PLAN, "backup", Optional.of(with(Recorded.backup(1), "revision", 40L)));
    RebuildContext context =
        Rebuilds.context(look, Recorded.rebuilding(look, Step.RESTORE, plan, 1));

    RestoreTry result =
        context
            .source()
            .result(context.restorePod().orElseThrow(), context.incident.restore().orElseThrow());

    assertThat(result.replayed())
        .isEqualTo(
            Optional.of(with(said, "stoppedBy", Optional.ofNullable(stoppedBy)))
                .filter(any -> recorded));
  }

  @Test
  @DisplayName("of a backup counts as missing if the plan has counted on it and the pod found none")
  void noLogFound() {
    Look look = reporting("restored", Optional.empty());
    var withLog = new Backup("demo/20260131T120000Z-33.db.gz", Look.AT, 40);
    RecoveryPlan plan = with(PLAN, "backup", Optional.of(withLog));
    RebuildContext context =
        Rebuilds.context(look, Recorded.rebuilding(look, Step.RESTORE, plan, 1));

    RestoreTry result =
        context
            .source()
            .result(context.restorePod().orElseThrow(), context.incident.restore().orElseThrow());

    assertThat(result.replayed())
        .contains(
            new Replayed(
                33,
                Optional.empty(),
                Optional.of("the revisions 34 to 40 are missing in the log")));
  }

  /**
   * The columns: the revision that was replayed, the one that the survivor serves, what follows.
   */
  @Table(
      """
    38 | 1038 | RECOVERY_SCALING_OUT
    38 | 1037 | VERIFYING
    47 | 1046 | VERIFYING
    2  | 1001 | VERIFYING
    1  | 1000 | RECOVERY_SCALING_OUT
    """)
  @DisplayName("says which revision the rebuilt survivor must have, whatever was planned:")
  void verified(long replayed, long serves, Reason reason) {
    Look look = Rebuilds.look("serves", Strategy.RESTORE).answer(2, "revision", serves);
    var log = Optional.of(new Replayed(replayed, Optional.of(Look.AT), Optional.empty()));

    Decision decision =
        Rebuilds.next(
            look,
            Recorded.trying(Rebuilds.at(Step.VERIFY, Strategy.RESTORE), one -> one.replaying(log)));

    assertThat(decision.reason()).isEqualTo(reason);
  }

  @Test
  @DisplayName("is looked for once in a whole recovery: when the restore is ordered")
  void lookedFor() {
    Operator plain = Loss.TWO_VOLUMES.strike();
    plain.world().by(Strategy.RESTORE);
    List<String> calls = new ArrayList<>();

    plain
        .through(
            call -> {
              calls.add(call.name());
              return call.name().equals("log")
                  ? Look.of("log of: first").seen().log()
                  : call.proceed();
            })
        .untilSteady();

    assertThat(calls).containsOnlyOnce("log");
    assertThat(
            plain
                .world()
                .record()
                .incident()
                .flatMap(Incident::restore)
                .flatMap(RestoreTry::topUp)
                .map(TopUp::timeline))
        .contains(LOG.timeline());
  }

  @Test
  @DisplayName("is said to be left out if Kubernetes has refused a pod that reads it")
  void refused() {
    Decision decision = stopped("restored; 2 disk whole").decide(trying(PLAN, 1, LOG));

    assertThat(whyNot(decision)).contains("no pod could be made that reads it");
  }

  /**
   * The columns: the revision that the log gave, its gap, why it was left out, why the WAL was,
   * kept, lost.
   */
  @Table(
      """
      47 |     |      |     | 47 | 0 | The cluster was rebuilt from demo-2 and the continuous log, and has all keys up to revision 47, where that log ends. Later writes may be lost, though no member was seen at a later revision
      43 | gap |      |     | 43 | 2 | ...up to revision 43, where that log has a gap. Of the later writes, at least 2 revisions are lost
         |     | dead |     | 40 | 5 | The cluster was rebuilt from demo-2 without the continuous log, and has everything up to revision 40. Of the later...
         |     | dead | bad | 40 | 5 | ...from demo-2 without either log, and has...
      """)
  @DisplayName("counts in the report of the loss with what it gave, and what it is known to have:")
  void account(
      Long gave,
      String gap,
      String whyNot,
      String whyNotDrained,
      long kept,
      long lost,
      String message) {
    RecoveryRecord record =
        Recorded.trying(
            trying(PLAN, 1, with(LOG, "whyNot", Optional.ofNullable(whyNot))),
            one ->
                (gave == null
                    ? with(one, "whyNotDrained", Optional.ofNullable(whyNotDrained))
                    : one.draining()
                        .replaying(
                            Optional.of(
                                new Replayed(
                                    gave, Optional.of(Look.AT), Optional.ofNullable(gap))))));
    Observation seen = Look.of("3 voters").answer(2, "revision", Recorded.BUMP + 60).seen();

    DataLoss loss = LossAccount.of(seen, record, seen.etcd().status("demo-2").orElseThrow());

    assertThat(loss.retainedRevision()).isEqualTo(kept);
    assertThat(loss.lostAtLeast()).isEqualTo(lost);
    assertSays(loss.message(), message);
  }

  private static RecoveryRecord trying(RecoveryPlan plan, int number, TopUp log) {
    return Recorded.trying(
        Recorded.rebuilding(stopped(""), Step.RESTORE, plan, number),
        one -> one.toppingUp(Optional.of(log)));
  }

  private static Look reporting(String given, Optional<Replayed> said) {
    Look look = stopped(given);
    look.restore = look.restore.map(found -> found.map(pod -> with(pod, "replayed", said)));
    return look;
  }

  private static Optional<String> timeline(Decision decision) {
    return ((Action.Restore) decision.action()).order().timeline();
  }

  private static Optional<String> whyNot(Decision decision) {
    return tried(decision).topUp().flatMap(TopUp::whyNot);
  }

  private static RestoreTry tried(Decision decision) {
    return decision.next().incident().flatMap(Incident::restore).orElseThrow();
  }

  private static Look stopped(String given) {
    return Rebuilds.look("stopped; " + given, Strategy.RESTORE);
  }
}
