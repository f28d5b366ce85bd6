package dev.requorum.core.internal.plan;

import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.core.model.Look.lost;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.quorum.QuorumAssessor;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S15")
@Tag("S26")
@DisplayName("S15, S26: what stands in the way of acting on a loss that lasted long enough")
class PlanTest {

  private static final RecoveryPolicy POLICY = RecoveryPolicy.defaults();

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 voters; 0 1 gone                           | RECOVERY_STARTED
          3 voters; 0 1 gone; STATEFUL_SET hidden      | EVIDENCE_INCOMPLETE
          3 voters; 0 1 gone; INITIAL_CLUSTER hidden   | EVIDENCE_INCOMPLETE
          3 voters; 0 1 gone; PODS hidden              | MEMBER_UNREACHABLE
          3 voters; 0 1 gone; no StatefulSet           | WORKLOAD_MISSING
          3 voters; 0 1 gone; data in the pods         | STORAGE_NOT_RECOVERABLE
          3 voters; 0 1 gone; one claim for all        | STORAGE_NOT_RECOVERABLE
          5 voters; 0 1 2 gone; 3 unreachable          | MEMBER_UNREACHABLE
          3 voters; 0 1 2 gone                         | NO_SURVIVOR
          3 voters; 0 1 gone; 2 new volume             | NO_SURVIVOR
          3 voters; 0 1 gone; 2 pod ends               | SURVIVOR_POD_MISSING
          3 voters; 0 1 gone; 2 claim doomed           | SURVIVOR_VOLUME_DOOMED
          3 voters; 0 1 gone; 2 cordoned               | SURVIVOR_CORDONED
          3 voters; 0 1 gone; 2 pod outdated           | TEMPLATE_CHANGED
          # its template is that of a flag that was left
          3 voters; 0 1 gone; 2 pod outdated; flag set | RECOVERY_STARTED
          """)
  void plan(Look look, Reason reason) {
    look.leaderless();
    Assessment loss = look.assess();
    Plan plan = Plan.of(new Situation(look.seen(), loss, record(look), POLICY));
    assertThat(plan.hold().map(NextStep::reason).orElse(Reason.RECOVERY_STARTED)).isEqualTo(reason);
    assertThat(plan.hold().stream()).allMatch(NextStep::blocked);
    assertThat(plan.plan().isPresent()).isEqualTo(plan.hold().isEmpty());
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "new pods refused, ACT_REFUSED, exceeded quota",
    "new pods not tried, EVIDENCE_INCOMPLETE, timed out"
  })
  @DisplayName("a plan is not carried out if Kubernetes refuses its pods, or nobody knows")
  void refused(String tried, Reason reason, String inWords) {
    Look look = lost().leaderless().but(tried);
    Assessment loss = look.assess();
    Plan plan = Plan.of(new Situation(look.seen(), loss, record(look), POLICY));

    assertThat(plan.plan()).isPresent();
    assertThat(plan.hold().orElseThrow().reason()).isEqualTo(reason);
    assertThat(plan.hold().orElseThrow().message()).contains(inWords);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 25_165_824})
  @DisplayName("the plan keeps how large the survivor's database is, where it says so")
  void databaseSize(long bytes) {
    Look look = lost().answer(2, status -> with(status, "dbSize", bytes)).leaderless();
    Assessment loss = look.assess();
    Plan plan = Plan.of(new Situation(look.seen(), loss, record(look), POLICY));

    assertThat(plan.plan().orElseThrow().databaseBytes())
        .isEqualTo(bytes == 0 ? OptionalLong.empty() : OptionalLong.of(bytes));
  }

  @Test
  @DisplayName("every member that may be alive is named, and every silent node")
  void namesAllThatMayBeAlive() {
    Look look = healthy(5).gone(0).gone(1).gone(2).unreachable(3).unreachable(4).leaderless();
    Assessment loss = look.assess();
    assertThat(
            Plan.mayBeAlive(
                loss.missing(Missing.UNREACHABLE), look.seen().workload(), look.lastKnown()))
        .contains("demo-3, demo-4 may be alive: nodes node-3, node-4 do not report");
  }

  @Test
  @DisplayName("one silent node explains only the member that was on it")
  void firstOfSeveral() {
    Look look = healthy(5).gone(0).gone(1).gone(2).but("3 pod runs; 3 silent").unreachable(4);
    Assessment loss = QuorumAssessor.assess(look.leaderless().seen(), look.lastKnown());
    assertThat(
            Plan.mayBeAlive(
                loss.missing(Missing.UNREACHABLE), look.seen().workload(), look.lastKnown()))
        .contains("demo-3, demo-4 may be alive: it does not answer, but its container runs");
  }

  private static RecoveryRecord record(Look look) {
    return Recorded.detecting(look, Duration.ofMinutes(20), 50);
  }
}
