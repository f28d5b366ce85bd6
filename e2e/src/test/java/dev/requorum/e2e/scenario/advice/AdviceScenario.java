package dev.requorum.e2e.scenario.advice;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.fabric8.controlplane.Await;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/**
 * Each test leads to a reason, follows its advice, and ends with a healthy cluster and its data.
 */
@Tag(Scenario.ASSURANCE)
abstract class AdviceScenario extends Scenario {

  /** Waits until a condition has this reason, and returns the messages of all that have it. */
  static String awaitShown(TestCluster cluster, String reason) {
    return Await.untilPresent(
        "a condition of %s has the reason %s".formatted(cluster.name(), reason),
        LIMIT,
        () -> messages(cluster, reason).reduce((one, other) -> one + "\n" + other),
        cluster::describe);
  }

  static void awaitGone(TestCluster cluster, String reason) {
    cluster.await(reason + " is gone", () -> messages(cluster, reason).findAny().isEmpty());
  }

  private static Stream<String> messages(TestCluster cluster, String reason) {
    return Stream.ofNullable(cluster.status().conditions)
        .flatMap(List::stream)
        .filter(condition -> condition.getReason().equals(reason))
        .map(Condition::getMessage);
  }

  /** Waits until the cluster is healthy, each member has these keys, and it accepts a write. */
  static void awaitHealthyWith(TestCluster cluster, Map<String, String> keys) {
    cluster.awaitHealthy();
    cluster.await("all have the data", () -> !cluster.each(one -> one.has(keys)).contains(false));
    cluster.member(0).awaitWrites();
  }
}
