package dev.requorum.e2e.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.OnAnySite;
import dev.requorum.e2e.stage.Scenario;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnAnySite
@InOrder
@Tag("S02")
@Tag(Scenario.ASSURANCE)
@DisplayName("Nothing is rebuilt")
class NoRecoveryTest extends Scenario {
  private Baseline before;

  @Test
  @Order(1)
  @DisplayName("if one member of three is down for longer than the grace periods")
  void oneMemberDown() {
    start();

    cluster.holdDown(List.of(2));
    cluster.await("two members are ready", () -> cluster.status().readyReplicas == 2);
    assertNoRebuildFor(LONG_ENOUGH);
    assertThat(cluster.phase()).isEmpty();
    before = Baseline.of(cluster, 0);
    cluster.release(List.of(2));

    before.assertNothingLost();
  }

  @Test
  @Order(2)
  @DisplayName("if somebody scales the StatefulSet to 0: all members run again")
  void scaledToZero() {
    client.apps().statefulSets().withName("demo").scale(0);

    cluster.await("the StatefulSet runs three pods again", this::runsAll);
    before.assertNothingLost();
  }

  /** False while pods of the earlier size still stop. */
  private boolean runsAll() {
    var set = cluster.statefulSet().require();
    return set.getSpec().getReplicas() == 3
        && set.getMetadata().getGeneration().equals(set.getStatus().getObservedGeneration())
        && cluster.each(member -> member.pod().require()).stream()
            .allMatch(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion());
  }

  @Test
  @Order(3)
  @DisplayName("if a loss heals within the grace period, which begins anew for the next loss")
  void healsInTime() {
    cluster.change("recovery: {downGracePeriod: 60s}");

    Instant first = loseForAMoment();
    Instant healed = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    assertThat(loseForAMoment()).isAfterOrEqualTo(healed).isAfter(first);
    before.assertNothingLost();
  }

  private Instant loseForAMoment() {
    cluster.holdDown(List.of(0, 1));
    cluster.awaitPhase("Detecting");
    Instant detected = Instant.parse(cluster.recovery().detectedAt);
    cluster.release(List.of(0, 1));
    cluster.awaitHealthy();
    cluster.awaitPhase("");
    return detected;
  }
}
