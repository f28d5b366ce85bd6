package dev.requorum.operator.objects;

import dev.requorum.core.internal.EtcdRelease;
import dev.requorum.fabric8.internal.ApiServer;
import dev.requorum.fabric8.internal.EtcdContainer;
import dev.requorum.fabric8.internal.JsonPatch;
import dev.requorum.fabric8.internal.StatefulSets;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.api.StorageSpec;
import dev.requorum.operator.spec.ClusterRequest;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.Serving;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategyBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The StatefulSet {@code <name>}. */
public final class EtcdStatefulSet {

  /** Only the recovery engine restarts pods. */
  private static final StatefulSetUpdateStrategy ON_DELETE =
      new StatefulSetUpdateStrategyBuilder().withType("OnDelete").build();

  /** Which CAs the members trust. They restart to trust others. */
  public static final String TRUST = "operator.etcd.io/trusted-cas";

  private EtcdStatefulSet() {}

  static StatefulSet create(
      EtcdCluster cluster, ClusterRequest request, OrdinalWindow window, Serving serving) {
    StatefulSet statefulSet =
        new StatefulSetBuilder()
            .withMetadata(Ownership.metadata(cluster, cluster.getMetadata().getName()))
            .withNewSpec()
            .withReplicas(window.replicas())
            .withNewOrdinals()
            .withStart(window.start())
            .endOrdinals()
            .withServiceName(cluster.getMetadata().getName())
            .withPodManagementPolicy("Parallel")
            .withUpdateStrategy(ON_DELETE)
            .withPersistentVolumeClaimRetentionPolicy(retention(cluster))
            .withNewSelector()
            .withMatchLabels(Ownership.selector(cluster))
            .endSelector()
            .withTemplate(new EtcdPod(cluster, request, false, serving).template(false))
            .withVolumeClaimTemplates(ClaimTemplate.of(cluster.getSpec().storageSpec))
            .endSpec()
            .build();
    Map<String, String> annotations =
        new TreeMap<>(Map.of(TemplateHash.ANNOTATION, TemplateHash.of(cluster.getSpec())));
    request
        .trust()
        .filter(any -> serving != Serving.PLAIN_TEXT)
        .ifPresent(trust -> annotations.put(TRUST, trust));
    statefulSet.getMetadata().setAnnotations(annotations);
    return statefulSet;
  }

  /**
   * The changes that the manifest asks for; empty if there are none. The part of the recovery
   * engine stays as it is.
   *
   * @param overlap for how long clients can still use plain text when all members serve over TLS
   *     too
   * @param pods its pods, which have to restart to trust other CAs
   */
  static JsonPatch changes(
      EtcdCluster cluster,
      ClusterRequest request,
      StatefulSet live,
      Instant now,
      Duration overlap,
      Supplier<List<Pod>> pods) {
    JsonPatch patch = new JsonPatch();
    Map<String, String> labels =
        merged(live.getMetadata().getLabels(), Ownership.selector(cluster));
    if (!labels.equals(live.getMetadata().getLabels())) {
      patch.set("/metadata/labels", labels);
    }
    if (!ON_DELETE.equals(live.getSpec().getUpdateStrategy())) {
      patch.set("/spec/updateStrategy", ON_DELETE);
    }
    if (!retention(cluster).equals(live.getSpec().getPersistentVolumeClaimRetentionPolicy())) {
      patch.set("/spec/persistentVolumeClaimRetentionPolicy", retention(cluster));
    }
    boolean changed = isOutdated(cluster, live);
    MoveToTls move = new MoveToTls(live, cluster.getSpec().tls != null);
    Serving is = MoveToTls.serving(live);
    Serving next = changed ? is : move.next(now);
    EtcdPod pod = new EtcdPod(cluster, request, isOrdered(live), next);
    PodTemplateSpec template = live.getSpec().getTemplate();
    if (changed) {
      patch.set(
          "/spec/template", pod.template(EtcdContainer.forced(template.getSpec().getContainers())));
    } else if (next != is) {
      patch.set("/spec/template", pod.serving(template));
    }
    Map<String, String> annotations =
        merged(
            live.getMetadata().getAnnotations(),
            Map.of(TemplateHash.ANNOTATION, TemplateHash.of(cluster.getSpec())));
    if (changed) {
      annotations.remove(StatefulSets.SAME_BUT_SERVING);
    }
    if (next != is) {
      annotations.put(StatefulSets.SAME_BUT_SERVING, live.getStatus().getUpdateRevision());
    }
    move.limitPlainText(next, now, overlap, annotations);
    Optional<String> trust = request.trust().filter(any -> next != Serving.PLAIN_TEXT);
    trust.ifPresent(id -> annotations.put(TRUST, id));
    if (trust.filter(id -> !id.equals(trustOf(live))).isPresent()) {
      annotations.put(StatefulSets.RESTART, StatefulSets.restarting(pods.get()));
    }
    if (!annotations.equals(live.getMetadata().getAnnotations())) {
      patch.set("/metadata/annotations", annotations);
    }
    return patch;
  }

  /** Whether the manifest has changed what it says about pods. */
  static boolean isOutdated(EtcdCluster cluster, StatefulSet live) {
    return !TemplateHash.of(cluster.getSpec()).equals(TemplateHash.of(live, cluster.getSpec()));
  }

  /**
   * Those {@linkplain #changes changes} that do not touch how etcd is started. Pods that run can
   * start again, and restart when the others follow.
   */
  static JsonPatch placing(EtcdCluster cluster, ClusterRequest request, StatefulSet live) {
    PodTemplateSpec template = live.getSpec().getTemplate();
    PodTemplateSpec next =
        new EtcdPod(cluster, request, isOrdered(live), MoveToTls.serving(live)).placing(template);
    JsonPatch patch = new JsonPatch();
    if (!next.equals(template)) {
      Map<String, String> annotations = merged(live.getMetadata().getAnnotations(), Map.of());
      annotations.putIfAbsent(StatefulSets.SAME_BUT_SERVING, live.getStatus().getUpdateRevision());
      patch.set("/spec/template", next).set("/metadata/annotations", annotations);
    }
    return patch;
  }

  /** The id of the CAs that its pods are made to trust; null if it has none. */
  static String trustOf(StatefulSet live) {
    Map<String, String> annotations = live.getMetadata().getAnnotations();
    return annotations == null ? null : annotations.get(TRUST);
  }

  /**
   * Reads it; empty if it does not exist.
   *
   * @throws dev.requorum.ports.PortFailure if the API server could not be asked
   */
  public static Optional<StatefulSet> find(ApiServer api, EtcdCluster cluster) {
    String name = cluster.getMetadata().getName();
    return api.find(
        "StatefulSet " + name,
        api.client()
            .apps()
            .statefulSets()
            .inNamespace(cluster.getMetadata().getNamespace())
            .withName(name));
  }

  /**
   * Its pods, whatever their ordinal.
   *
   * @throws dev.requorum.ports.PortFailure if the API server could not be asked
   */
  static List<Pod> pods(ApiServer api, StatefulSet live) {
    return api.call(
        "list the pods of " + Ownership.describe(live),
        () ->
            api.client()
                .pods()
                .inNamespace(live.getMetadata().getNamespace())
                .withLabelSelector(live.getSpec().getSelector())
                .list()
                .getItems());
  }

  /**
   * The claims that it made, or a former one of its name, or that somebody made for its members.
   *
   * @throws dev.requorum.ports.PortFailure if the API server could not be asked
   */
  static List<PersistentVolumeClaim> claims(ApiServer api, EtcdCluster cluster) {
    return api
        .call(
            "list the claims of " + cluster.getMetadata().getName(),
            () ->
                api.client()
                    .persistentVolumeClaims()
                    .inNamespace(cluster.getMetadata().getNamespace())
                    .list()
                    .getItems())
        .stream()
        .filter(claim -> ordinal(cluster, claim).isPresent())
        .toList();
  }

  /** The ordinal of the member that the claim is for, by its name. */
  static OptionalInt ordinal(EtcdCluster cluster, PersistentVolumeClaim claim) {
    String prefix = EtcdPod.DATA_VOLUME + "-";
    String name = claim.getMetadata().getName();
    return name.startsWith(prefix)
        ? new ClusterRef(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName())
            .ordinalOf(name.substring(prefix.length()))
        : OptionalInt.empty();
  }

  /**
   * The etcd of each pod that a deleted StatefulSet left.
   *
   * @throws dev.requorum.ports.PortFailure if the API server could not be asked
   */
  static List<EtcdContainer> left(ApiServer api, EtcdCluster cluster) {
    return api
        .call(
            "list the pods of " + cluster.getMetadata().getName(),
            () ->
                api.client()
                    .pods()
                    .inNamespace(cluster.getMetadata().getNamespace())
                    .withLabels(Ownership.selector(cluster))
                    .list()
                    .getItems())
        .stream()
        .map(pod -> EtcdContainer.of(pod.getSpec().getContainers()))
        .toList();
  }

  /** Whether its pods start and stop in order, as those of etcd-operator do. */
  static boolean isOrdered(StatefulSet live) {
    return "OrderedReady".equals(live.getSpec().getPodManagementPolicy());
  }

  /** The version of etcd in its pod template; empty if the image has no such tag. */
  static Optional<EtcdRelease> version(StatefulSet live) {
    return EtcdContainer.of(live.getSpec().getTemplate().getSpec().getContainers())
        .imageTag()
        .flatMap(EtcdRelease::parse);
  }

  private static Map<String, String> merged(Map<String, String> live, Map<String, String> ours) {
    Map<String, String> merged = new TreeMap<>(live == null ? Map.of() : live);
    merged.putAll(ours);
    return merged;
  }

  private static StatefulSetPersistentVolumeClaimRetentionPolicy retention(EtcdCluster cluster) {
    StorageSpec storage = cluster.getSpec().storageSpec;
    boolean delete = storage != null && StorageSpec.DELETE.equals(storage.volumeRetention);
    return new StatefulSetPersistentVolumeClaimRetentionPolicy(
        delete ? "Delete" : "Retain", "Retain");
  }
}
