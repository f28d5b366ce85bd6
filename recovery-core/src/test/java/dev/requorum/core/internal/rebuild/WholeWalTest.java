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
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("D05")
@DisplayName("The log of demo-2, of whose data a new directory is made")
class WholeWalTest {
  private static final RecoveryPlan PLAN = Recorded.plan(Strategy.RESTORE, 2);

  @Table(
      """
      2 disk whole  | MarkVolumes    | ADOPTING
      2 log to 3/52 | DiscardRestore | RESTORING | ...the WAL of the survivor has later entries
      # for 20 s from the first try, which was 2 s ago
      0 2 being read; after 17999 ms | wait        | READING_DISKS | Reading the disks of demo-0, demo-2, now that no member can run
      2 being read; after 18 s       | MarkVolumes | ADOPTING
      readings unknown               | wait        | READING_DISKS | ...demo-0, demo-1, demo-2...
      # a reading that another operator ordered later gets as long
      2 being read; readings ordered after 30 s; after 30 s   | wait        | READING_DISKS
      2 being read; readings ordered after 30 s; after 49 s   | wait        | READING_DISKS
      2 being read; readings ordered after 30 s; after 50 s   | MarkVolumes | ADOPTING
      2 being read; readings ordered after 597 s; after 600 s | block       | READING_DISKS
      2 being read; readings ordered after 598 s; after 600 s | MarkVolumes | ADOPTING
      # the clock of the API server is ahead
      2 being read; readings ordered after 31 s; after 30 s   | MarkVolumes | ADOPTING
      # its data is no longer what it was chosen for
      2 database damaged | CallOff | SURVIVOR_LOST
      2 disk of 1        | CallOff | SURVIVOR_LOST
      """)
  @DisplayName("is read once more before a directory without it is used:")
  void checked(String given, String act, Reason reason, String message) {
    assertStep(stopped("restored; " + given).decide(ordered(PLAN).next()), act, reason, message);
  }

  @Test
  @DisplayName("is not judged by a reading from before the restore pod")
  void beforeThePod() {
    Decision next = stopped("2 database damaged").decide(ordered(PLAN).next());

    assertStep(next, "Restore i-1-1", Reason.RESTORING, null);
  }

  @Test
  @DisplayName("is drained if the plan says so, or if a try has left entries behind")
  void drained() {
    Decision discarded = stopped("restored; 2 log to 3/52").decide(ordered(PLAN).next());
    Decision again = stopped("").decide(discarded.next());

    assertThat(drains(ordered(PLAN))).isFalse();
    assertThat(drains(ordered(with(PLAN, "drains", true)))).isTrue();
    assertStep(again, "Restore i-1-2", Reason.RESTORING, null);
    assertThat(drains(again)).isTrue();
  }

  /** The columns: whether the try was to drain, the look, what is kept, why the log is not. */
  @Table(
      """
      false | 2 disk whole             | ALL_OF_ITS_DISK
      true  | 2 log to 3/52; it drains | ALL_OF_ITS_DISK
      # a majority of the logs is no later than its own
      false | 1 2 disk whole                                                | ALL_ACKNOWLEDGED
      true  | 1 database damaged; 2 log to 3/52; it drains                  | ALL_ACKNOWLEDGED
      false | 1 log to 3/51; 2 disk whole                                   | ALL_OF_ITS_DISK
      false | 1 WAL damaged; 2 disk whole                                   | ALL_OF_ITS_DISK
      true  | 1 disk whole; 2 log to 3/52; 2 log changes members; it drains | ALL_OF_ITS_DISK
      # nothing is certain
      false | 2 reading failed         |  |
      true  | 2 WAL damaged; it drains |  |
      false | 2 WAL damaged            |  | it is damaged
      true  | 2 log to 3/52            |  | no pod could be made that applies it
      """)
  @DisplayName("is recorded as kept with the point of no return, as far as the disks prove it:")
  void kept(boolean drains, String given, Kept kept, String whyNot) {
    RecoveryRecord before = ordered(with(with(PLAN, "complete", true), "drains", drains)).next();

    Decision decision = stopped("1 own volume; restored; " + given).decide(before);

    assertStep(decision, "MarkVolumes", Reason.ADOPTING, null);
    assertThat(tried(decision).kept()).isEqualTo(Optional.ofNullable(kept));
    assertThat(tried(decision).whyNotDrained()).isEqualTo(Optional.ofNullable(whyNot));
  }

  @Test
  @DisplayName("is no longer certain to be all if the survivor runs after the point of no return")
  void ranSince() {
    Decision adopted = stopped("restored; 2 disk whole").decide(ordered(PLAN).next());
    Incident ran =
        IncidentDraft.of(adopted.next().incident().orElseThrow()).outdatingDirectory().build();

    assertThat(tried(adopted).kept()).isPresent();
    assertThat(ran.restore()).contains(tried(adopted).keeping(Optional.empty()));
  }

  /** The columns: the number of the try, its pod, what is done, whether the next try drains. */
  @Table(
      """
      1 | it drains; cause: DRAIN_FAILED | DiscardRestore | false
      3 | it drains; cause: DRAIN_FAILED | DiscardRestore | false
      # a pod that was killed gets one more chance
      1 | it drains | DiscardRestore | true
      2 | it drains | DiscardRestore | false
      # draining is not why it failed
      2 | it drains; cause: VOLUME_FULL | DiscardRestore | true
      3 | cause: OTHER                  | block          | true
      """)
  @DisplayName("is left out of the next try if draining fails:")
  void fails(int number, String pod, String act, boolean drains) {
    RecoveryRecord before = Recorded.rebuilding(stopped(""), Step.RESTORE, PLAN, number);
    Look look = stopped("restore failed; it says: killed; into: i-1-%d; %s".formatted(number, pod));

    Decision decision = look.decide(Recorded.trying(before, RestoreTry::draining));

    assertStep(decision, act, act.equals("block") ? Reason.RESTORE_FAILED : Reason.RESTORING, null);
    assertThat(tried(decision).drains()).isEqualTo(drains);
    assertThat(tried(decision).whyNotDrained())
        .isEqualTo(drains ? Optional.empty() : Optional.of("killed"));
  }

  @Test
  @DisplayName("is not tried again once draining has failed, and nothing is said to be certain")
  void afterFailure() {
    RecoveryRecord record = ordered(with(PLAN, "drains", true)).next();
    record = stopped("restore failed; it drains; cause: DRAIN_FAILED").decide(record).next();
    record = stopped("").decide(record).next();

    Decision decision = stopped("restored; into: i-1-2; 2 log to 3/52").decide(record);

    assertStep(decision, "MarkVolumes", Reason.ADOPTING, null);
    assertThat(tried(decision).kept()).isEmpty();
  }

  private static Decision ordered(RecoveryPlan plan) {
    return stopped("").decide(Recorded.rebuilding(stopped(""), Step.RESTORE, plan, 0));
  }

  private static boolean drains(Decision decision) {
    return ((Action.Restore) decision.action()).order().drains();
  }

  private static RestoreTry tried(Decision decision) {
    return decision.next().incident().flatMap(Incident::restore).orElseThrow();
  }

  private static Look stopped(String given) {
    return Rebuilds.look("stopped; " + given, Strategy.RESTORE);
  }
}
