package dev.requorum.resources.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.move.SourceObjects;
import dev.requorum.ports.move.SourceObjects.Trait;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The objects of a source, in a real API server")
class SourceReaderTest {
  private final OperatorWorld world = OperatorWorld.shared();
  private final ClusterRef old = new ClusterRef(world.newNamespace(), "old");
  @AutoClose private final KubernetesClient operator = world.operator();
  @AutoClose private final KubernetesClient withoutRights = world.as("nobody");
  private final SourceReader reader = new SourceReader(new ApiServer(operator));

  @Test
  @DisplayName("show what the pods do, and which Services can lead to the new members")
  void reads() {
    assertThat(reader.statefulSet(old)).isEqualTo(Fact.known(Optional.empty()));
    world.add(
        old.namespace(),
        StatefulSet.class,
        "old",
        """
        spec: {replicas: 0, serviceName: names, selector: {matchLabels: {app: old}},
          persistentVolumeClaimRetentionPolicy: {whenScaled: Delete},
          template: {metadata: {labels: {app: old}}, spec: {containers: [{name: etcd, image: etcd,
            lifecycle: {preStop: {exec: {command: [prestop.sh]}}},
            env: [{name: BITNAMI_DEBUG, value: 'false'}, {name: ETCD_DISASTER_RECOVERY, value: 'yes'}]}]}}}""");
    service("names", "old", "client");
    service("clients", "old", "client");
    service("metrics", "old", "9090");
    service("other", "other", "2379");

    assertThat(reader.statefulSet(old).value().orElseThrow())
        .contains(
            new SourceObjects.OldSet(
                old,
                new OrdinalWindow(0, 0),
                Set.of(),
                Set.of(
                    Trait.BITNAMI, Trait.STOP_HOOK, Trait.DISASTER_RECOVERY, Trait.DELETES_CLAIMS),
                Set.of("clients")));
    assertThat(reader.selectors(old.namespace()).value().orElseThrow())
        .containsEntry("other", Map.of("app", "other"));
    assertThat(new SourceReader(new ApiServer(withoutRights)).statefulSet(old))
        .isEqualTo(Fact.known(Optional.empty()));
  }

  private void service(String name, String app, String target) {
    world.add(
        old.namespace(),
        Service.class,
        name,
        "spec: {clusterIP: None, selector: {app: %s}, ports: [{port: 2379, targetPort: %s}]}"
            .formatted(app, target));
  }
}
