package dev.requorum.e2e.bench;

import static dev.requorum.e2e.fixture.OperatorDeployment.NAME;
import static dev.requorum.e2e.fixture.OperatorDeployment.NAMESPACE;

import dev.requorum.e2e.fixture.OperatorDeployment;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.fabric8.controlplane.Await;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/**
 * Restarts the installed operator with a free Lease, and reads from its metrics how soon it decided
 * and how much memory it has after three turns. An EtcdCluster must exist.
 */
record OperatorFootprint(OperatorDeployment deployment) {

  void print(int runs) {
    Figure firstTurn = new Figure("s");
    Figure memory = new Figure("MB");
    for (int i = 0; i < runs; i++) {
      restart();
      Await.until(
          "three turns",
          TestCluster.LIMIT,
          () -> metric("requorum_turns_total").sum() >= 3,
          this::scrape);
      firstTurn.add(metric("requorum_first_turn_seconds").findFirst().orElseThrow());
      memory.add(metric("process_resident_memory_bytes").findFirst().orElseThrow() / 1e6);
    }
    firstTurn.print("operator's start to its first decision", "", 2);
    memory.print("operator's resident memory, one cluster", "etcd-operator: 60 MB", 150);
  }

  private void restart() {
    try {
      deployment.scale(0);
      Await.until(
          "no operator", TestCluster.LIMIT, () -> deployment.pods().isEmpty(), deployment::pods);
      deployment.client().leases().inNamespace(NAMESPACE).withName(NAME).delete();
    } finally {
      deployment.scale(1);
    }
  }

  private DoubleStream metric(String name) {
    Matcher lines = Pattern.compile("(?m)^" + name + "(?:\\{.*})? (\\S+)$").matcher(scrape());
    return lines.results().mapToDouble(line -> Double.parseDouble(line.group(1)));
  }

  private String scrape() {
    String path = "/api/v1/namespaces/%s/pods/%s:8080/proxy/metrics";
    try {
      return deployment.pods().stream()
          .findFirst()
          .map(
              pod ->
                  deployment.client().raw(path.formatted(NAMESPACE, pod.getMetadata().getName())))
          .orElse("no pod");
    } catch (KubernetesClientException notYet) {
      return notYet.toString();
    }
  }
}
