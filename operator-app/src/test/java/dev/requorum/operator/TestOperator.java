package dev.requorum.operator;

import com.google.common.io.Resources;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.operator.config.OperatorConfig;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** The operator in this JVM. It watches one namespace, and has no leader election by default. */
public final class TestOperator implements AutoCloseable {

  Runnable onDecision = () -> {};
  RequorumOperator running;
  public final Map<String, String> environment = new HashMap<>();

  public TestOperator(String namespace) {
    set("WATCH_NAMESPACES", namespace).set("LEADER_ELECTION", "false").set("HTTP_PORT", "0");
    set("POD_NAMESPACE", "requorum").set("POD_NAME", "requorum-0");
    set("OPERATOR_IMAGE", "requorum/operator:test");
  }

  TestOperator set(String variable, String value) {
    environment.put(variable, value);
    return this;
  }

  public OperatorConfig config() {
    return OperatorConfig.of(environment);
  }

  void start() {
    start(OperatorWorld.shared().operator());
  }

  void start(KubernetesClient client) {
    start(client, listener(onDecision));
  }

  void start(KubernetesClient client, TurnListener listener) {
    start(() -> client, listener);
  }

  /** Its rounds use this very client, so that a test can see their requests. */
  void startWithoutGate(KubernetesClient client) {
    var clients =
        new ApiClient.Source() {
          @Override
          public KubernetesClient first() {
            return OperatorWorld.shared().operator();
          }

          @Override
          public KubernetesClient gated(Predicate<String> gate, KubernetesClient first) {
            return client;
          }
        };
    start(clients, listener(onDecision));
  }

  private void start(ApiClient.Source clients, TurnListener listener) {
    running = new RequorumOperator(config(), clients, listener, ports -> ports, () -> {});
  }

  String get(String path) throws IOException {
    URI url = URI.create("http://127.0.0.1:" + running.httpPort() + path);
    return Resources.toString(url.toURL(), StandardCharsets.UTF_8);
  }

  public static TurnListener listener(Runnable onDecision) {
    return new TurnListener() {
      @Override
      public void decided(Observation seen, RecoveryRecord before, Decision decision) {
        onDecision.run();
      }
    };
  }

  @Override
  public void close() {
    if (running != null) {
      running.close();
      running = null;
    }
  }
}
