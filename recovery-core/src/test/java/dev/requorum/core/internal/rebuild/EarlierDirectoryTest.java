package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.LogBase;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("L02")
@DisplayName(
    "L02: a restore to demo-0 ends at revision 33, after an abandoned one of the same loss")
class EarlierDirectoryTest {

  /** The columns: the member, planned revision and tries of the abandoned restore. */
  @Table(
      """
      0 | 34 | 1 | block       | AWAITING_APPROVAL | The restore ends at revision 33, and directory i-0-1 of demo-0 may have more...
      0 | 33 | 1 | MarkVolumes | ADOPTING
      0 | 34 | 0 | MarkVolumes | ADOPTING
      1 | 34 | 1 | MarkVolumes | ADOPTING
      """)
  @DisplayName("it waits for a human if a directory on the same volume may have more")
  void mayHaveMore(
      int member, long revision, int tries, String act, Reason reason, String message) {
    assertStep(
        restored("").decide(after(abandoned(member, revision, tries))), act, reason, message);
  }

  @Test
  @DisplayName("it also waits if its log has a gap, which the abandoned restore may have passed")
  void stoppedEarly() {
    assertStep(
        withGap(restored("")).decide(after(abandoned(0, 33, 1))),
        "block",
        Reason.AWAITING_APPROVAL,
        "The restore ends at revision 35...");
  }

  /** The columns: the try whose end was not seen, and whether the log has a gap. */
  @Table(
      """
      1 | true  | block       | AWAITING_APPROVAL | The restore ends at revision 35, and directory i-1-1 of demo-0 may have more...
      1 | false | MarkVolumes | ADOPTING
      2 | true  | MarkVolumes | ADOPTING
      """)
  @DisplayName("a second try waits likewise if the pod of the first was deleted")
  void afterUnseenTry(int unseen, boolean gap, String act, Reason reason, String message) {
    Look look = restored("");
    look.restore = look.restore.map(found -> found.map(pod -> with(pod, "directory", "i-1-2")));
    RestoreTry tried =
        new RestoreTry(2, OptionalLong.empty(), false).withUnseenTry(Optional.of(unseen));

    assertStep(
        (gap ? withGap(look) : look).decide(trying(tried, Reason.RESTORING)), act, reason, message);
  }

  @Test
  @DisplayName(
      "so does a try that ran again on a new claim, if the volume of its first pod is left")
  void sameTryOnNewClaim() {
    RestoreTry tried = new RestoreTry(1, OptionalLong.empty(), false).withUnseenTry(Optional.of(1));

    Decision decision =
        withGap(restored("left, used since: deleted-claim"))
            .decide(trying(tried, Reason.RESTORING));

    assertStep(
        decision, "block", Reason.AWAITING_APPROVAL, "...PersistentVolume pv-1 may have more...");
  }

  /** The columns: where the first try was seen to end. The plan says 33, as does the second. */
  @Table(
      """
      34 | block       | AWAITING_APPROVAL | The restore ends at revision 33, and directory i-1-1 of demo-0 may have more...
      33 | MarkVolumes | ADOPTING
      """)
  @DisplayName("or if the first was seen to get further, although the log looks whole")
  void afterFurtherTry(long revision, String act, Reason reason, String message) {
    RecoveryRecord first = trying(new RestoreTry(1, OptionalLong.empty(), false), Reason.RESTORING);
    Decision discard = endingAt(revision, restored("0 no volume")).decide(first);
    RecoveryRecord second =
        Recorded.trying(discard.next(), lost -> lost.next(OptionalLong.empty()));
    Look look = restored("");
    look.restore = look.restore.map(found -> found.map(pod -> with(pod, "directory", "i-1-2")));

    assertStep(look.decide(second), act, reason, message);
  }

  @Test
  @DisplayName("an abandoned restore counts with what it reached, if that is more than its plan")
  void abandonedGotFurther() {
    RecoveryRecord further =
        Recorded.trying(
            RecoveryRecord.empty().withIncident(Optional.of(abandoned(0, 33, 1))),
            tried -> tried.withFurthestRevision(Optional.of(34L)));

    Decision decision = restored("").decide(after(further.incident().orElseThrow()));

    assertStep(decision, "block", Reason.AWAITING_APPROVAL, "...directory i-0-1 of demo-0...");
  }

  /** The columns: whether the try on record is unusable, and the reason on record. */
  @Table(
      """
      false | RESTORING   | true
      false | ACT_REFUSED | false
      true  | RESTORING   | false
      """)
  @DisplayName(
      "the end of a try counts as unseen if its pod is gone, unless it failed or was refused")
  void podIsGone(boolean unusable, Reason reason, boolean unseen) {
    Look look = restored("");
    look.restore = Fact.known(Optional.empty());

    Decision ordered =
        look.decide(trying(new RestoreTry(1, OptionalLong.empty(), unusable), reason));

    assertThat(ordered.action()).isInstanceOf(Action.Restore.class);
    assertThat(ordered.next().incident().flatMap(Incident::restore).orElseThrow().unseenTry())
        .isEqualTo(unseen ? Optional.of(1) : Optional.empty());
  }

  @Table(
      """
      false | true
      true  | false
      """)
  @DisplayName("so does that of a try whose claim is lost, unless it has failed")
  void claimIsLost(boolean unusable, boolean unseen) {
    RestoreTry first = new RestoreTry(1, OptionalLong.empty(), unusable);

    Decision discard = restored("0 no volume").decide(trying(first, Reason.RESTORING));

    assertStep(discard, "DiscardRestore", Reason.RESTORING, "...its volume is lost");
    assertThat(discard.next().incident().flatMap(Incident::restore))
        .contains(first.asUnusable().withUnseenTry(unseen ? Optional.of(1) : Optional.empty()));
  }

  @Table(
      """
      8 | DiscardRestore | RESTORING
      9 | MarkVolumes    | ADOPTING
      """)
  @DisplayName("a claim counts as lost if the present one was made after the pod")
  void claimIsReplaced(int age, String act, Reason reason) {
    Look look = restored("restore pod made 9 s ago; 0 claim made %d s ago".formatted(age));
    RestoreTry first = new RestoreTry(1, OptionalLong.empty(), false);

    assertStep(look.decide(trying(first, Reason.RESTORING)), act, reason, null);
  }

  @Test
  @DisplayName("the first such try stays on record if a later pod is gone, too")
  void firstUnseenTry() {
    Look look = restored("");
    look.restore = Fact.known(Optional.empty());
    RestoreTry second =
        new RestoreTry(2, OptionalLong.empty(), false).withUnseenTry(Optional.of(1));

    Decision ordered = look.decide(trying(second, Reason.RESTORING));

    assertThat(ordered.next().incident().flatMap(Incident::restore)).contains(second);
  }

  @Table(
      """
      32 | block       | AWAITING_APPROVAL | ...PersistentVolume pv-1 may have more...
      33 | MarkVolumes | ADOPTING
      """)
  @DisplayName("a replay that ends before its plan waits if a volume was released during the log")
  void releasedDuringLog(long revision, String act, Reason reason, String message) {
    Look look = endingAt(revision, restored("left: old"));
    look.remains = look.remains.map(left -> left.withReleasedDuringLog(Set.of("old")));

    assertStep(
        look.decide(Recorded.rebuilding(look, Step.RESTORE, plan(0, 33), 1)), act, reason, message);
  }

  @Test
  @DisplayName("each revision at which a replay ends needs another approval, for the same plan")
  void hashOfEachEnd() {
    RecoveryPlan planned = plan(0, 33);
    RecoveryPlan asked = askedAfterReplayTo(32);

    assertThat(asked.hash()).isNotIn(planned.hash(), askedAfterReplayTo(31).hash());
    assertThat(with(asked, "hash", planned.hash())).isEqualTo(planned);
  }

  private static RecoveryPlan askedAfterReplayTo(long revision) {
    Look look = endingAt(revision, restored("left: old"));
    look.remains = look.remains.map(left -> left.withReleasedDuringLog(Set.of("old")));
    Decision held = look.decide(Recorded.rebuilding(look, Step.RESTORE, plan(0, 33), 1));
    return held.next().incident().flatMap(Incident::plan).orElseThrow();
  }

  @Test
  @DisplayName(
      "it also waits if a damaged volume keeps the former data of a rebuild that the log leads through")
  void keptByRebuild() {
    Look look = endingAt(32, restored("1 own volume; 1 keeps data; left: claim-1"));
    LogBase base = new LogBase(Recorded.backup(20), "timeline");
    look.remains = look.remains.map(left -> left.withBaseOfLog(Optional.of(base)));
    RecoveryPlan plan = with(plan(0, 33), "unusableVolumes", List.of("claim-1"));
    RecoveryRecord record = Recorded.rebuilding(look, Step.RESTORE, plan, 1);
    Incident rebuild = Recorded.begun("i-0", Look.AT.minusSeconds(900));

    assertStep(look.decide(record), "MarkVolumes", Reason.ADOPTING, null);
    assertStep(
        look.decide(record.withHistory(List.of(rebuild))),
        "block",
        Reason.AWAITING_APPROVAL,
        "...PersistentVolume pv-1 may have more...");
  }

  @Test
  @DisplayName("it does not wait for a directory that was reported lost")
  void reportedLost() {
    var loss = new DataLoss(Look.id(0), 34, 0, Look.AT, "lost");
    Incident lost = with(abandoned(0, 34, 1), "dataLoss", Optional.of(loss));

    assertStep(restored("").decide(after(lost)), "MarkVolumes", Reason.ADOPTING, null);
  }

  @Test
  @DisplayName("it goes on only with the approval that its message names")
  void approved() {
    RecoveryRecord before = after(abandoned(0, 34, 1));
    Decision held = restored("approved: " + plan(0, 33).hash()).decide(before);
    String hash = held.message().substring(held.message().indexOf('=') + 1);

    Decision approved = restored("approved: " + hash).decide(held.next());

    assertStep(held, "block", Reason.AWAITING_APPROVAL, null);
    assertStep(approved, "MarkVolumes", Reason.ADOPTING, null);
  }

  private static Look restored(String given) {
    return Look.of("lost; 2 gone; pods 0 to -1; backup 10 min old; 0 new volume; restored")
        .but(given);
  }

  private static Look withGap(Look look) {
    return replaying(
        new Replayed(35, Optional.of(Look.AT), Optional.of("a segment is damaged")), look);
  }

  private static Look endingAt(long revision, Look look) {
    return replaying(new Replayed(revision, Optional.of(Look.AT), Optional.empty()), look);
  }

  private static Look replaying(Replayed log, Look look) {
    look.restore =
        look.restore.map(found -> found.map(pod -> with(pod, "replayed", Optional.of(log))));
    return look;
  }

  private static RecoveryRecord trying(RestoreTry tried, Reason reason) {
    RecoveryRecord record = Recorded.rebuilding(restored(""), Step.RESTORE, plan(0, 33), 1);
    IncidentDraft draft = IncidentDraft.of(record.incident().orElseThrow());
    return record.withIncident(Optional.of(draft.restoring(tried).saying(reason, "").build()));
  }

  private static RecoveryRecord after(Incident abandoned) {
    return Recorded.rebuilding(restored(""), Step.RESTORE, plan(0, 33), 1)
        .withHistory(List.of(abandoned));
  }

  private static Incident abandoned(int member, long revision, int tries) {
    RecoveryRecord record =
        Recorded.rebuilding(restored(""), Step.ABANDON, plan(member, revision), tries);
    return with(record.incident().orElseThrow(), "id", "i-0");
  }

  private static RecoveryPlan plan(int member, long revision) {
    RecoveryPlan plan = Recorded.plan(Strategy.RESTORE, member);
    Backup backup = with(Recorded.backup(10), "revision", revision);
    return with(
        with(plan, "survivor", with(plan.survivor(), "revision", revision)),
        "backup",
        Optional.of(backup));
  }
}
