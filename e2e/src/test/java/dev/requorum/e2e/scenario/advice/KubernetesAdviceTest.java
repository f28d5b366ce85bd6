package dev.requorum.e2e.scenario.advice;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.Resources;
import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.DiskLoss;
import dev.requorum.e2e.fixture.LocalSite;
import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("it cordons a node, and changes the definition of all clusters")
@DisplayName("The advice to the administrator of Kubernetes lets a rebuild go on")
class KubernetesAdviceTest extends AdviceScenario {
  private static final List<Integer> LOST = List.of(1, 2);
  private static final String DEFINITION = "META-INF/fabric8/etcdclusters.operator.etcd.io-v1.yml";

  @Test
  @DisplayName("if the node of the survivor is cordoned: uncordon it")
  void cordoned() {
    start(PLAIN_TEXT, LOCAL_VOLUMES);
    Baseline before = Baseline.of(cluster, 0);
    String name = member(0).node();
    var node = client.nodes().withName(name);
    Yaml.patch(node, "spec: {unschedulable: true}");
    afterTest(() -> Yaml.patch(node, "spec: {unschedulable: null}"));
    DiskLoss loss = keepDeleting(LOST);
    assertThat(awaitShown(cluster, "SurvivorCordoned")).contains(name);

    Yaml.patch(node, "spec: {unschedulable: null}");

    loss.awaitRebuilding();
    before.assertRecovered();
  }

  @Test
  @DisplayName("if the definition drops a part of the record: apply that of this release")
  void outdatedDefinition() throws IOException {
    start(PLAIN_TEXT);
    Baseline before = Baseline.of(cluster, 0);
    LocalSite local = new LocalSite(site.world());
    String shipped = Resources.toString(Resources.getResource(DEFINITION), UTF_8);
    JsonNode outdated = Serialization.unmarshal(shipped, JsonNode.class);
    outdated
        .at("/spec/versions/0/schema/openAPIV3Schema/properties/status/properties/recovery")
        .withObject("/properties/lastKnown/properties/members/items/properties")
        .remove("seenAt");
    local.installDefinition(Serialization.asYaml(outdated), EtcdCluster.class);
    afterTest(local::installDefinitions);
    DiskLoss loss = keepDeleting(LOST);
    awaitShown(cluster, "DefinitionOutdated");

    local.installDefinitions();

    loss.awaitRebuilding();
    before.assertRecovered();
  }
}
