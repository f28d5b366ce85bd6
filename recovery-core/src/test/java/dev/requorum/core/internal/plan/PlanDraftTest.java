package dev.requorum.core.internal.plan;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.Strategy;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A plan that keeps less than the one for a backup with its log")
class PlanDraftTest {

  private static final RecoveryPolicy POLICY = RecoveryPolicy.defaults();
  private static final PlanDraft DRAFT = new PlanDraft(POLICY, Recorded.INCIDENT);
  private static final Backup FILE = Recorded.backup(10);
  private static final RecoveryPlan WITH_LOG =
      with(Recorded.plan(Strategy.RESTORE, 0), "backup", Optional.of(with(FILE, "revision", 40L)));

  @Test
  @DisplayName("needs its own approval without the log, and still passes all seen revisions")
  void withoutLog() {
    RecoveryPlan plan = DRAFT.withoutLog(WITH_LOG, FILE, Look.of("lost").record());

    assertThat(plan.backup()).contains(FILE);
    assertThat(plan.hash()).isNotEqualTo(WITH_LOG.hash());
    assertThat(FILE.revision() + plan.revisionBump()).isEqualTo(40 + POLICY.revisionBump());
  }
}
