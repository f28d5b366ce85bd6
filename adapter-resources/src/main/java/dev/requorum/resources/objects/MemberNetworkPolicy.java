package dev.requorum.resources.objects;

import static dev.requorum.resources.objects.EtcdPod.CLIENT_PORT;
import static dev.requorum.resources.objects.EtcdPod.METRICS_PORT;
import static dev.requorum.resources.objects.EtcdPod.PEER_PORT;
import static java.util.Objects.requireNonNullElse;

import dev.requorum.fabric8.backup.Fabric8LogPods;
import dev.requorum.fabric8.task.RestorePod;
import dev.requorum.fabric8.task.Task;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.NetworkPolicySpec;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the NetworkPolicy of a cluster's members. It limits only connections to them. */
record MemberNetworkPolicy(EtcdCluster cluster) {

  /** Tells such a policy from one that a human made, when it has lost its owner. */
  private static final String LABEL = "operator.etcd.io/network-policy";

  private static final Map<String, String> OPERATOR =
      Map.of("app.kubernetes.io/name", "requorum", "app.kubernetes.io/component", "operator");

  String name() {
    return cluster.name() + "-members";
  }

  boolean isOurs(NetworkPolicy live) {
    return Ownership.isOwned(cluster, live)
        || (Ownership.isOrphan(cluster, live) && live.getMetadata().getLabels().containsKey(LABEL));
  }

  /**
   * The operator needs the peer port, too: only there does a member answer that waits for a leader.
   */
  NetworkPolicy build(NetworkPolicySpec asked, String operatorNamespace) {
    var operator =
        new NetworkPolicyPeer(
            null,
            selector(Map.of("kubernetes.io/metadata.name", operatorNamespace)),
            selector(OPERATOR));
    var members = pods(Ownership.selector(cluster));
    var backup = pods(Task.BACKUP.labels(cluster.ref()));
    var restore = pods(Map.of(RestorePod.LABEL, cluster.name()));
    var rules =
        Stream.of(
            admit(List.of(members, operator), CLIENT_PORT, PEER_PORT, METRICS_PORT),
            admit(
                List.of(
                    backup,
                    restore,
                    pods(Fabric8LogPods.labels(cluster.ref())),
                    pods(Task.KEY_RESTORE.labels(cluster.ref()))),
                CLIENT_PORT),
            admit(requireNonNullElse(asked.clients, List.of()), CLIENT_PORT),
            admit(requireNonNullElse(asked.metrics, List.of()), METRICS_PORT));
    return new NetworkPolicyBuilder()
        .withNewMetadataLike(Ownership.metadata(cluster, name()))
        .addToLabels(LABEL, "true")
        .endMetadata()
        .withNewSpec()
        .withPodSelector(members.getPodSelector())
        .withPolicyTypes("Ingress")
        .withIngress(rules.flatMap(Optional::stream).toList())
        .endSpec()
        .build();
  }

  /** Empty without sources, because such a rule would admit everybody. */
  private static Optional<NetworkPolicyIngressRule> admit(
      List<NetworkPolicyPeer> sources, Integer... ports) {
    var tcp =
        Stream.of(ports).map(port -> new NetworkPolicyPort(null, new IntOrString(port), "TCP"));
    return sources.isEmpty()
        ? Optional.empty()
        : Optional.of(new NetworkPolicyIngressRule(sources, tcp.toList()));
  }

  private static NetworkPolicyPeer pods(Map<String, String> labels) {
    return new NetworkPolicyPeer(null, null, selector(labels));
  }

  private static LabelSelector selector(Map<String, String> labels) {
    return new LabelSelector(List.of(), labels);
  }
}
