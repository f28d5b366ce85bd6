package dev.requorum.core.internal.plan;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.core.model.Recorded.approvalOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.AttemptLimits;
import dev.requorum.core.Decision;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S22")
@DisplayName("S22: what a plan lacks to be begun")
class ClearanceTest {

  private static final RecoveryPolicy POLICY =
      RecoveryPolicy.defaults()
          .withLimits(new AttemptLimits(2, Duration.ofHours(1), Duration.ofMinutes(1)), 1000);

  @Table(
      """
      mode: AUTOMATIC                      | wait  | RECOVERY_STARTED
      rebuilt 60 s ago                     | wait  | RECOVERY_STARTED
      rebuilt 59 s ago                     | wait  | COOLING_DOWN       | ...at 2026-01-31T12:00:01Z...
      rebuilt -5 s ago                     | wait  | COOLING_DOWN
      rebuilt 3599 s ago; rebuilt 60 s ago | block | ATTEMPTS_EXHAUSTED | 2 rebuilds began since 2026-01-31T11:00:01Z...
      rebuilt 3599 s ago; rebuilt 59 s ago | block | ATTEMPTS_EXHAUSTED | ...spec.recovery.maxAttempts...at 2026-01-31T12:00:01Z...
      # rebuilds before the window do not count
      rebuilt 4000 s ago; rebuilt 3700 s ago; rebuilt 3600 s ago; rebuilt 60 s ago | wait | RECOVERY_STARTED
      # the limits come before an approval, and Never before the limits
      mode: APPROVE; rebuilt 59 s ago                     | wait  | COOLING_DOWN
      mode: APPROVE; rebuilt 3599 s ago; rebuilt 60 s ago | block | ATTEMPTS_EXHAUSTED
      mode: NEVER; rebuilt 3599 s ago; rebuilt 59 s ago   | block | RECOVERY_OFF
      mode: NEVER                                         | block | RECOVERY_OFF | ...spec.recovery.mode is Never...set another mode
      # Kubernetes refuses its pods, or nobody knows
      new pods refused   | block | ACT_REFUSED         | ...exceeded quota
      new pods not tried | block | EVIDENCE_INCOMPLETE | ...timed out
      """)
  void missing(String given, String act, Reason reason, String message) {
    Decision decision = decide(Look.of("lost; " + given));

    assertStep(decision, act, reason, message);
    assertThat(decision.next().attempts()).isEqualTo(reason == Reason.RECOVERY_STARTED ? 1 : 0);
    assertThat(plan(decision)).isPresent();
  }

  @Test
  @DisplayName("a backup that may have wrong data needs an approval for that")
  void mayBeWrong() {
    Look look = Look.of("lost; 2 gone; backup 10 min old");
    String hash = plan(decide(look)).orElseThrow().hash();
    look.remains = look.remains.map(sound -> Copy.with(sound, "mayBeWrong", true));

    Decision decision = decide(look.but("approved: " + hash));

    assertStep(decision, "block", Reason.AWAITING_APPROVAL, "The backup may have wrong data...");
    assertThat(decision.message())
        .endsWith(plan(decision).orElseThrow().hash())
        .hasSizeLessThanOrEqualTo(Words.LONGEST);
  }

  @Table(
      """
      mode: APPROVE; 2 at 3/50/39 | AWAITING_APPROVAL | ...losing at least 1 revision. To approve...
      mode: APPROVE; 2 at 3/50/33 | AWAITING_APPROVAL | The plan waits...Restore from demo-2 at revision 33, losing at least 7 revisions
      # the log that is drained may have those revisions
      mode: APPROVE; 2 at 3/50/33; 2 log to 3/57 | AWAITING_APPROVAL | ...at revision 33. To approve
      # a backup is older than two hours, or was taken after the loss began, so that a member may be alive
      2 gone; backup 180 min old | AWAITING_APPROVAL  | The data of 2026-01-31T09:00:00Z is older than maxBackupAge...losing at least 7 revisions
      2 gone; backup 0 min old   | MEMBER_UNREACHABLE | A backup was taken at
      # the survivor may be the corrupt member, whichever one the alarm names
      2 lists 0 as corrupt | AWAITING_APPROVAL | etcd has raised the alarm CORRUPT
      2 is corrupt         | AWAITING_APPROVAL | etcd has raised the alarm CORRUPT
      2 differed 1 times   | AWAITING_APPROVAL | The voters had different data
      # a former member has used a volume since the backup
      2 gone; backup 10 min old; left, used since: claim-9 | AWAITING_APPROVAL | PersistentVolume pv-1
      """)
  @Tag("S02")
  @DisplayName("a request for approval says why and how, and the plan that is approved is begun")
  void approved(String given, Reason reason, String why) {
    Look look = Look.of("lost; " + given);

    Decision held = decide(look);
    String hash = plan(held).orElseThrow().hash();
    Decision begun = decide(look.but("approved: " + hash));

    assertStep(held, "block", reason, why + "...operator.etcd.io/approve-recovery=" + hash);
    assertThat(held.next().attempts()).isZero();
    assertThat(begun.reason()).isEqualTo(Reason.RECOVERY_STARTED);
    assertThat(begun.next().incident().map(Incident::phase)).contains(Phase.REBUILDING);
    assertThat(plan(begun)).isEqualTo(plan(held));
  }

  @Table(
      """
      2 is corrupt               | AWAITING_APPROVAL  | ...stop it for good...
      2 gone; backup 180 min old | AWAITING_APPROVAL  | ...stop it for good...
      2 gone; backup 0 min old   | MEMBER_UNREACHABLE | ...could split the cluster...
      """)
  @DisplayName("beside a voter outside of the pods, no other doubt hides the risk of a split")
  void splitIsNamedFirst(String given, Reason reason, String message) {
    Look look = Look.of("7 votes elsewhere; on record; lost; " + given);

    assertStep(decide(look), "block", reason, message);
  }

  @Test
  @DisplayName("each doubt needs its own approval")
  void severalDoubts() {
    Look look = Look.of("7 votes elsewhere; on record; lost; 2 is corrupt");

    Decision first = decide(look);
    Decision second = decide(look.but(approvalOf(first)));
    Decision begun = decide(look.but(approvalOf(second)));

    assertStep(first, "block", Reason.AWAITING_APPROVAL, "Approval 1 of 2: A voter that was...");
    assertStep(second, "block", Reason.AWAITING_APPROVAL, "Approval 2 of 2: ...CORRUPT...");
    assertThat(begun.reason()).isEqualTo(Reason.RECOVERY_STARTED);
    assertThat(plan(begun)).isEqualTo(plan(second));
  }

  @Table(
      """
      mode: APPROVE              | 2 is corrupt              | etcd has raised the alarm...
      2 gone; backup 180 min old | left, used since: claim-9 | Approval 1 of 2: PersistentVolume...
      """)
  @DisplayName("an approval does not cover a doubt that comes up after it")
  void laterDoubt(String given, String later, String message) {
    Look look = Look.of("lost; " + given);
    String approval = approvalOf(decide(look));

    assertStep(decide(look.but(approval).but(later)), "block", Reason.AWAITING_APPROVAL, message);
  }

  @Test
  @DisplayName("one approval covers all doubtful volumes, which the plan lists")
  void severalVolumes() {
    Look look = Look.of("lost; 2 gone; backup 10 min old");
    Map<String, String> volumes = Map.of("claim-8", "pv-8", "claim-9", "pv-9");
    look.remains = look.remains.map(left -> new Remains(left.backup(), volumes, volumes.keySet()));

    Decision held = decide(look);

    assertStep(held, "block", Reason.AWAITING_APPROVAL, "PersistentVolume pv-8 and 1 more may...");
    assertThat(plan(held).orElseThrow().doubtfulVolumes()).containsExactly("pv-8", "pv-9");
    assertThat(decide(look.but(approvalOf(held))).reason()).isEqualTo(Reason.RECOVERY_STARTED);
  }

  @Test
  @DisplayName("an approval of another plan is void, and said to be")
  void another() {
    Look look = Look.of("lost; mode: APPROVE");
    String hash = plan(decide(look)).orElseThrow().hash();

    Decision decision = decide(look.but("2 at 4/50/40; approved: " + hash));

    String next = plan(decision).orElseThrow().hash();
    assertThat(next).isNotEqualTo(hash);
    assertStep(decision, "block", Reason.AWAITING_APPROVAL, "...void...revision 40. To..." + next);
  }

  @Test
  @DisplayName("a plan is forgotten as soon as the loss is not certain any more")
  void forgotten() {
    Decision planned = decide(Look.of("lost; mode: APPROVE"));

    assertThat(plan(planned)).isPresent();
    assertThat(plan(Look.of("no leader; 0 gone; 1 unreachable").decide(planned.next()))).isEmpty();
  }

  private static Decision decide(Look look) {
    return look.decide(Recorded.overdue(look), POLICY);
  }

  private static Optional<RecoveryPlan> plan(Decision decision) {
    return decision.next().incident().orElseThrow().plan();
  }
}
