package dev.requorum.e2e.scenario.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.safety.Rule;
import dev.requorum.e2e.safety.SafetyOperator;
import dev.requorum.e2e.stage.AcknowledgedWrites;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.stage.WithOwnOperator;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Order(1)
@WithOwnOperator
@DisplayName("The owner of a cluster wants to approve rebuilds, and allows one an hour")
class ConsentTest extends Scenario {
  private static final String WISH = "recovery: {mode: Approve, maxAttempts: 1}";
  private static final String APPROVE = "operator.etcd.io/approve-recovery";
  private static final List<Integer> LOST = List.of(0, 2);

  @Test
  @Tag(ASSURANCE)
  @DisplayName("a rebuild waits for the hash of its plan")
  void approved() {
    start(PLAIN_TEXT, WISH);

    approveARebuild();
  }

  @Test
  @Tag("S07")
  @Tag("S22")
  @Tag(ASSURANCE)
  @DisplayName("only the approved plan is carried out. Before and after it, members can come back")
  void ownerDecides() {
    // So long that the wait for the fresher volume can be seen.
    start(PLAIN_TEXT, WISH, "recovery: {downGracePeriod: 20s}");
    downUntil(this::approvalIsAwaited).assertKept();
    cluster.awaitEvents("Healed");
    assertThat(cluster.attempts()).isZero();

    approveARebuild();

    cluster.change("recovery: {mode: Automatic}");
    downUntil(() -> awaitBlocked("AttemptsExhausted")).assertKept();
    assertThat(cluster.attempts()).isEqualTo(1);
  }

  @Test
  @Tag(Rule.OFF)
  @DisplayName(
      "without these rules, it is rebuilt twice, and loses writes that would have come back")
  void writesAreLost() {
    useOperator(SafetyOperator.without(Rule.CONSENT, Rule.BOUNDS));
    start(WISH);

    // The first loss only lacks an approval, and the second one is only beyond the limit.
    for (String mode : List.of("Approve", "Automatic")) {
      cluster.change("recovery: {mode: " + mode + "}");
      AcknowledgedWrites writes = downUntil(() -> cluster.awaitPhase("ScalingOut"));
      cluster.awaitCompleted();
      cluster.members().forEach(writes::assertMissingOn);
      assertThat(cluster.condition("DataLossPossible").getStatus()).isEqualTo("True");
    }
    assertThat(cluster.attempts()).isEqualTo(2);
    assertThat(cluster.recovery().history).hasSize(1);
  }

  /** Members 0 and 2 are down for a while, with writes that member 1 lacks. Returns those. */
  private AcknowledgedWrites downUntil(Runnable end) {
    var cut = cut(List.of(1), LOST);
    var writes = new AcknowledgedWrites(member(0));
    writes.awaitMore(6);
    writes.assertMissingOn(member(1));
    member(0).awaitSeen();
    cluster.holdDown(LOST);
    end.run();
    cut.heal();
    cluster.release(LOST);
    return writes;
  }

  private void approvalIsAwaited() {
    cluster.awaitReason("FresherVolume");
    assertThat(cluster.recovery().message).contains("demo-0");
    cluster.change("recovery: {downGracePeriod: 8s}");
    awaitBlocked("AwaitingApproval");
  }

  private void approveARebuild() {
    Baseline before = Baseline.of(cluster, 1);
    keepDeleting(LOST);
    awaitBlocked("AwaitingApproval");
    assertThat(cluster.recovery().plan.survivor.name).isEqualTo("demo-1");

    cluster.annotate(APPROVE, "0000000000000000");
    long observed = secondsLost();
    cluster.await("the operator has seen the wrong hash", () -> secondsLost() > observed + 3);
    assertThat(cluster.attempts()).isZero();
    assertThat(cluster.replicas()).isEqualTo(3);

    cluster.await(
        "the approved plan is begun",
        () -> {
          cluster.annotate(APPROVE, cluster.recovery().plan.hash);
          return cluster.attempts() == 1;
        });
    before.assertRecovered();
  }

  private void awaitBlocked(String reason) {
    cluster.awaitReason(reason);
    cluster.awaitCondition("RecoveryBlocked", "True");
  }

  private long secondsLost() {
    return Duration.parse(cluster.recovery().evidence.observedLost).toSeconds();
  }
}
