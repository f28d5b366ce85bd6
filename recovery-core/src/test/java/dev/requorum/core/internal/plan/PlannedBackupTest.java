package dev.requorum.core.internal.plan;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.LogBase;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.TopUp;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@Tag("S02")
@DisplayName("S02: a rebuild from the last backup, before its point of no return")
class PlannedBackupTest {

  private static final String ALL_GONE = "lost; 2 gone; backup 10 min old";

  /** The plan says that the database of demo-1 is damaged. */
  @Table(
      """
      # before the loss       | now                       | abandoned
      3 voters                | 1 pod runs                | false
      # a voter outside of the pods counts as alive only until that crash
      7 votes elsewhere       | 1 pod runs                | false
      # a member may stay alive
      3 voters                | 1 pod runs; 2 unreachable | true
      3 voters                | 1 node silent             | true
      6 7 8 9 votes elsewhere | 1 down                    | true
      """)
  @DisplayName("waits for a member that is about to crash, and is abandoned for any other")
  void memberMayBeAlive(Look look, String now, boolean abandoned) {
    look.but("on record").but(ALL_GONE).but("1 own volume; 1 down").but(now);
    RecoveryPlan plan = with(planOf(Recorded.backup(10)), "unusableVolumes", List.of("claim-1"));

    Decision decision = look.decide(Recorded.rebuilding(look, Step.FENCE, plan, 0));

    assertThat(decision.reason()).isEqualTo(Reason.MEMBER_UNREACHABLE);
    assertThat(decision.next().incident().orElseThrow().abandoned()).isEqualTo(abandoned);
  }

  /** The columns: the age of the planned backup, that of the newest one without its log. */
  @Table(
      """
      30 | 30
      30 | 20 | FRESHER_VOLUME
      """)
  @DisplayName("goes on without the log, unless there is a newer backup")
  void withoutLog(long planned, long newest, Reason obstacle) {
    Look look = Look.of(ALL_GONE);
    LogBase base = new LogBase(Recorded.backup(newest), "timeline");
    look.remains = look.remains.map(remains -> remains.withBaseOfLog(Optional.of(base)));
    RecoveryPlan plan = planOf(Recorded.backup(planned));
    TopUp omitted = new TopUp(base.timeline(), 45, Optional.of("the replay failed"));
    RecoveryRecord record =
        Recorded.trying(
            Recorded.rebuilding(look, Step.RESTORE, plan, 3),
            tried -> tried.toppingUp(Optional.of(omitted)));

    assertThat(LastBackup.obstacle(plan, look.situation().with(record)).map(NextStep::reason))
        .isEqualTo(Optional.ofNullable(obstacle));
  }

  private static RecoveryPlan planOf(Backup backup) {
    return with(Recorded.plan(Strategy.RESTORE, 0), "backup", Optional.of(backup));
  }
}
