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
import dev.requorum.ports.backup.LogBase;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("L02")
@DisplayName("L02: all tries to restore a backup with its log, up to revision 33, have failed")
class BackupAloneTest {

  private static final Backup BASE = with(Recorded.backup(30), "revision", 20L);
  private static final RecoveryPlan WITH_LOG =
      with(Recorded.plan(Strategy.RESTORE, 0), "backup", Optional.of(Recorded.backup(10)));
  private static final String FAILED = "restore failed; into: i-1-3; it says: killed; ";

  private final RecoveryRecord offered = look(FAILED).decide(atTry(3)).next();
  private final String approved = "approved: " + plan(offered).hash() + "; ";

  /** The first column is the revision of the backup without its log. */
  @Table(
      """
      20 | at least 13 revisions
      33 | any later writes
      """)
  @DisplayName("a plan for the backup alone says what it loses, and how to approve it")
  void offers(long revision, String lost) {
    Backup base = with(BASE, "revision", revision);

    Decision decision = look(FAILED, base).decide(atTry(3));

    assertStep(
        decision,
        "block",
        Reason.AWAITING_APPROVAL,
        "...delete pod demo-2-restore. To use only the backup of 2026-01-31T11:30:00Z and no log, losing %s, ...%s"
            .formatted(lost, plan(decision.next()).hash()));
    assertThat(plan(decision.next()).backup()).contains(base);
  }

  @Test
  @DisplayName("the approval of the plan with the log does not count for it")
  void awaitsItsOwnApproval() {
    Decision decision = look(FAILED + "approved: " + WITH_LOG.hash()).decide(offered);

    assertStep(decision, "block", Reason.AWAITING_APPROVAL, null);
  }

  @Test
  @DisplayName("the log is left out only after the approval")
  void restoresWithoutLog() {
    Decision discard = look(FAILED + approved + "after 600 s").decide(offered);

    assertStep(discard, "DiscardRestore", Reason.RESTORING, "...without the log is approved");
    assertThat(discard.next().incident().orElseThrow().progress().since())
        .as("the wait for the human does not use up the time of the next pod")
        .isEqualTo(Look.AT.plusSeconds(600));
    assertThat(order(look(approved).decide(discard.next())).replays()).isFalse();
    assertThat(order(look("").decide(atTry(0))).replays()).isTrue();
  }

  @Test
  @DisplayName("the approved backup is used, although an abandoned restore of the log got further")
  void needsNoSecondApproval() {
    Incident earlier =
        Recorded.rebuilding(look(""), Step.ABANDON, WITH_LOG, 1).incident().orElseThrow();
    RecoveryRecord before = orderedAlone().withHistory(List.of(with(earlier, "id", "i-0")));

    Decision decision =
        look(approved + "restored; restore pod made 9 s ago; into: i-1-4").decide(before);

    assertStep(decision, "MarkVolumes", Reason.ADOPTING, null);
  }

  @Test
  @DisplayName("if a human deletes the pod instead of approving, the log is tried again")
  void logIsTriedAgain() {
    Rebuilds.assertNext(look(""), offered, "CallOff", Step.ABANDON, Reason.RESTORE_FAILED, null);
  }

  @Test
  @DisplayName("if the backup alone fails too, deleting its pod has the log tried again")
  void failsToo() {
    Look failed = look(approved + FAILED + "into: i-1-4");

    Decision blocked = failed.decide(orderedAlone());
    Decision later = failed.decide(blocked.next());

    assertStep(blocked, "block", Reason.RESTORE_FAILED, null);
    assertStep(later, "block", Reason.RESTORE_FAILED, null);
    Rebuilds.assertNext(
        look(approved), later.next(), "CallOff", Step.ABANDON, Reason.RESTORE_FAILED, null);
  }

  private RecoveryRecord orderedAlone() {
    return look(approved).decide(look(FAILED + approved).decide(offered).next()).next();
  }

  private static RecoveryRecord atTry(int number) {
    RecoveryPlan plan = with(WITH_LOG, "survivor", with(WITH_LOG.survivor(), "revision", 33L));
    return Recorded.rebuilding(look("0 1 2 last seen at revision 33"), Step.RESTORE, plan, number);
  }

  private static Look look(String given) {
    return look(given, BASE);
  }

  private static Look look(String given, Backup base) {
    Look look = Look.of("lost; 2 gone; pods 0 to -1; 0 new volume; backup 10 min old; " + given);
    look.remains =
        look.remains.map(remains -> remains.withBaseOfLog(Optional.of(new LogBase(base, "log/"))));
    return look;
  }

  private static RecoveryPlan plan(RecoveryRecord record) {
    return record.incident().flatMap(Incident::plan).orElseThrow();
  }

  private static RestoreOrder order(Decision decision) {
    return ((Action.Restore) decision.action()).order();
  }
}
