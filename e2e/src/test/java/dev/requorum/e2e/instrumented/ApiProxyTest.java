package dev.requorum.e2e.instrumented;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.e2e.stage.Scenario;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A proxy that gave no trouble would let {@code make chaos} pass in silence. */
@Tag(Scenario.ASSURANCE)
@DisplayName("The proxy between an operator and the API server")
class ApiProxyTest extends Scenario {
  @AutoClose private ApiProxy proxy;
  @AutoClose private KubernetesClient behind;

  @BeforeEach
  void connect() {
    proxy = new ApiProxy(site.world(), 1);
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl(proxy.address)
            .withNamespace(namespace)
            .withOauthToken(client.getConfiguration().getOauthToken())
            .withRequestRetryBackoffLimit(0)
            .build();
    behind = new KubernetesClientBuilder().withConfig(config).build();
    behind
        .resource(new ConfigMapBuilder().withNewMetadata().withName("one").endMetadata().build())
        .create();
  }

  @ParameterizedTest(name = "with {0} answers {1}")
  @CsvSource({"NONE, done", "CONFLICTS, done|409", "ERRORS, done|429|500|503|500done"})
  void answers(ApiProxy.Trouble trouble, String expected) {
    proxy.give(trouble);
    Set<String> outcomes = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      String error = "";
      try {
        Yaml.patch(behind.configMaps().withName("one"), "data: {key: v" + i + "}");
      } catch (KubernetesClientException e) {
        error += e.getCode();
      }
      boolean done = client.configMaps().withName("one").require().getData().containsValue("v" + i);
      outcomes.add(done ? error + "done" : error);
    }
    assertThat(outcomes).containsOnly(expected.split("\\|"));
  }

  @Test
  @DisplayName("stalls watches, which hear everything later")
  void stalls() {
    var heard = behind.configMaps().withName("one").inform().getStore();
    proxy.stallWatches(true);
    client.configMaps().withName("one").delete();
    assertThat(behind.configMaps().withName("one").get()).isNull();
    assertThat(heard.list()).hasSize(1);

    proxy.stallWatches(false);
    cluster.await("the watch hears of the deletion", () -> heard.list().isEmpty());
  }
}
