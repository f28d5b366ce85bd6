package dev.requorum.resources.objects;

import static dev.requorum.resources.objects.EtcdPod.CLIENT_PORT;
import static dev.requorum.resources.objects.EtcdPod.PEER_PORT;

import dev.requorum.core.engine.Turn;
import dev.requorum.fabric8.Fabric8Restoration;
import dev.requorum.fabric8.InitialClusterData;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.List;
import java.util.Map;

/** Describes the Service, the ConfigMap and the PodDisruptionBudgets of a cluster. */
record SupportingObjects(EtcdCluster cluster) {
  /** By this label a ServiceMonitor finds the Services of all clusters. */
  private static final String METRICS = "operator.etcd.io/metrics";

  /**
   * The headless Service, which gives each member a DNS name. It publishes addresses that are not
   * ready: no member gets ready before a majority has found each other.
   */
  Service service() {
    return new ServiceBuilder()
        .withNewMetadataLike(Ownership.metadata(cluster, cluster.name()))
        .addToLabels(METRICS, "true")
        .endMetadata()
        .withNewSpec()
        .withClusterIP("None")
        .withPublishNotReadyAddresses(true)
        .withSelector(Ownership.selector(cluster))
        .addToPorts(new ServicePortBuilder().withName("client").withPort(CLIENT_PORT).build())
        .addToPorts(new ServicePortBuilder().withName("peer").withPort(PEER_PORT).build())
        .addToPorts(metrics())
        .endSpec()
        .build();
  }

  /** Members without TLS serve their metrics at the port for clients. */
  private ServicePort metrics() {
    int target = cluster.getSpec().tls == null ? CLIENT_PORT : EtcdPod.METRICS_PORT;
    return new ServicePortBuilder()
        .withName("metrics")
        .withPort(EtcdPod.METRICS_PORT)
        .withNewTargetPort(target)
        .build();
  }

  /** {@code <name>-state}. Once it exists, only the recovery engine changes its data. */
  ConfigMap state(Map<String, String> data) {
    return new ConfigMapBuilder()
        .withMetadata(Ownership.metadata(cluster, InitialClusterData.configMapName(cluster.ref())))
        .withData(data)
        .build();
  }

  /**
   * One budget for the members, and in a rebuild one for the restore pod. By default
   * (unhealthyPodEvictionPolicy) a pod that is not ready, such as a survivor without a quorum, is
   * evicted only if as many others are ready as the budget asks for.
   */
  List<PodDisruptionBudget> budgets(Turn turn) {
    String name = cluster.name();
    PodDisruptionBudget members = budget(name, Ownership.selector(cluster), turn.minAvailable());
    // with a dot, because <name>-restore may be another cluster
    return ClusterObjects.isRebuilding(turn.record())
        ? List.of(members, budget(name + ".restore", Map.of(Fabric8Restoration.LABEL, name), 1))
        : List.of(members);
  }

  private PodDisruptionBudget budget(String name, Map<String, String> pods, int minAvailable) {
    return new PodDisruptionBudgetBuilder()
        .withMetadata(Ownership.metadata(cluster, name))
        .withNewSpec()
        .withNewMinAvailable(minAvailable)
        .withSelector(new LabelSelector(List.of(), pods))
        .endSpec()
        .build();
  }
}
