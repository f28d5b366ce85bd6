package dev.requorum.e2e.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.e2e.fixture.OverwriteGuard;
import dev.requorum.e2e.fixture.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("On a cluster the scenarios")
class OverwriteGuardTest extends Scenario {
  @Test
  @DisplayName("overwrite only what they installed, and stay away from EtcdClusters of others")
  void refuse() {
    List<HasMetadata> objects = List.of(configMap("own"), configMap("theirs"), configMap("new"));
    OverwriteGuard.mark(objects.get(0));
    client.resource(objects.get(0)).create();
    HasMetadata stored = client.resource(objects.get(1)).create();
    cluster.create();
    TestCluster theirs = new TestCluster(site, "default", "theirs");
    theirs.create();
    afterTest(theirs::delete);

    assertThatThrownBy(() -> new OverwriteGuard(client).requireFree(objects))
        .hasMessageContainingAll(
            "ConfigMap " + namespace + "/theirs", "EtcdCluster default/theirs", "E2E_OVERWRITE=1")
        .hasMessageNotContainingAny("/own", "/new", namespace + "/demo");
    assertThat(client.resource(stored).get()).isEqualTo(stored);
  }

  private static HasMetadata configMap(String name) {
    return new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build();
  }
}
