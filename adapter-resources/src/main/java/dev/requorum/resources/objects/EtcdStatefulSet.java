package dev.requorum.resources.objects;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.requorum.core.access.GuessableTokens;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.StorageSpec;
import dev.requorum.resources.validation.ClusterRequest;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The StatefulSet {@code <name>}. */
public final class EtcdStatefulSet {

  /** Only the recovery engine restarts pods. */
  private static final StatefulSetUpdateStrategy ON_DELETE =
      new StatefulSetUpdateStrategy(null, "OnDelete");

  /** Which CAs the members trust. They restart to trust others. */
  public static final String TRUST = "operator.etcd.io/trusted-cas";

  /** Is there while members may have {@link GuessableTokens}. */
  static final String GUESSABLE_TOKENS = "operator.etcd.io/guessable-tokens";

  private static final ObjectMapper JSON = new ObjectMapper();

  private EtcdStatefulSet() {}

  static StatefulSet create(ClusterRequest request, OrdinalWindow window, Serving serving) {
    EtcdCluster cluster = request.cluster();
    var spec = cluster.getSpec();
    var metadata = Ownership.metadata(cluster, cluster.name()).edit();
    metadata.addToAnnotations(TemplateHash.ANNOTATION, TemplateHash.of(spec));
    metadata.addToAnnotations(new RestartMarks(request, serving).wanted());
    return new StatefulSetBuilder()
        .withMetadata(metadata.build())
        .withNewSpec()
        .withReplicas(window.replicas())
        .withNewOrdinals(window.start())
        .withServiceName(cluster.name())
        .withPodManagementPolicy("Parallel")
        .withUpdateStrategy(ON_DELETE)
        .withPersistentVolumeClaimRetentionPolicy(retention(cluster))
        .withSelector(new LabelSelector(List.of(), Ownership.selector(cluster)))
        .withTemplate(new EtcdPod(request, false, serving).template(false))
        .withVolumeClaimTemplates(
            spec.hasOwnClaims() ? List.of(ClaimTemplate.of(spec.storageSpec)) : List.of())
        .endSpec()
        .build();
  }

  /**
   * The changes that the manifest asks for; empty if there are none. The part of the recovery
   * engine stays as it is.
   *
   * @param overlap for how long clients can still use plain text when all members serve over TLS
   *     too
   * @param pods its pods, which have to restart to read other secrets
   */
  static JsonPatch changes(
      ClusterRequest request,
      StatefulSet live,
      Instant now,
      Duration overlap,
      Supplier<List<Pod>> pods) {
    var spec = request.cluster().getSpec();
    JsonPatch patch = settings(request.cluster(), live);
    boolean changed = isOutdated(request, live);
    MoveToTls move = new MoveToTls(live, spec.tls != null);
    EtcdContainer etcd = EtcdContainer.of(live);
    Serving next = changed ? etcd.serving() : move.next(now);
    EtcdPod pod = new EtcdPod(request, isOrdered(live), next);
    Map<String, String> annotations = new TreeMap<>(live.getMetadata().getAnnotations());
    annotations.put(TemplateHash.ANNOTATION, TemplateHash.of(spec));
    if (changed) {
      patch.set("/spec/template", pod.template(etcd.isForced()));
      annotations.remove(StatefulSets.SAME_BUT_SERVING);
    } else if (next != etcd.serving()) {
      patch.set("/spec/template", pod.serving(live.getSpec().getTemplate()));
      annotations.put(StatefulSets.SAME_BUT_SERVING, live.getStatus().getUpdateRevision());
    }
    move.limitPlainText(next, now, overlap, annotations);
    RestartMarks marks = new RestartMarks(request, next);
    annotations.putAll(marks.wanted());
    boolean signed = EtcdTokens.areTakenBy(etcd);
    GuessableTokens tokens =
        new GuessableTokens(
            annotations.remove(GUESSABLE_TOKENS) != null,
            signed,
            pod.hasTokenKey() && (changed || signed),
            request.cluster().moving() && spec.auth != null,
            !changed && isRolledOut(live));
    if (tokens.mayExist()) {
      annotations.put(GUESSABLE_TOKENS, "true");
    }
    if (marks.differFrom(live) || tokens.needRestart()) {
      annotations.put(StatefulSets.RESTART, StatefulSets.restarting(pods.get()));
    }
    if (!annotations.equals(live.getMetadata().getAnnotations())) {
      patch.set("/metadata/annotations", annotations);
    }
    return patch;
  }

  /** Whether all its pods are ready and have the current template. */
  static boolean isRolledOut(StatefulSet live) {
    Integer pods = live.getSpec().getReplicas();
    return StatefulSets.currentStatus(live)
        .filter(status -> Objects.equals(status.getUpdatedReplicas(), pods))
        .filter(status -> Objects.equals(status.getReadyReplicas(), pods))
        .isPresent();
  }

  /** Whether the template is for another manifest, or admits other peers. */
  static boolean isOutdated(ClusterRequest request, StatefulSet live) {
    EtcdContainer etcd = EtcdContainer.of(live);
    return TemplateHash.isOutdated(live, request.cluster().getSpec())
        || (etcd.serving() != Serving.PLAIN_TEXT
            && !EtcdTls.peerName(etcd).equals(request.secrets().peerName()));
  }

  /** The changes that do not concern pods. */
  private static JsonPatch settings(EtcdCluster cluster, StatefulSet live) {
    JsonPatch patch = new JsonPatch();
    if (!Ownership.isLabelled(cluster, live)) {
      var labelled = live.getMetadata().edit().addToLabels(Ownership.selector(cluster));
      patch.set("/metadata/labels", labelled.getLabels());
    }
    if (!ON_DELETE.equals(live.getSpec().getUpdateStrategy())) {
      patch.set("/spec/updateStrategy", ON_DELETE);
    }
    if (!retention(cluster).equals(live.getSpec().getPersistentVolumeClaimRetentionPolicy())) {
      patch.set("/spec/persistentVolumeClaimRetentionPolicy", retention(cluster));
    }
    return patch;
  }

  /**
   * Those {@linkplain #changes changes} that do not touch how etcd is started. Pods that run can
   * start again, and restart when the others follow.
   */
  static JsonPatch placing(ClusterRequest request, StatefulSet live) {
    PodTemplateSpec template = live.getSpec().getTemplate();
    PodTemplateSpec next =
        new EtcdPod(request, isOrdered(live), EtcdContainer.of(live).serving()).placing(template);
    JsonPatch patch = new JsonPatch();
    // equals tells null from an empty list, and throws on an invalid quantity
    if (!JSON.valueToTree(next).equals(JSON.valueToTree(template))) {
      Map<String, String> annotations = new TreeMap<>(live.getMetadata().getAnnotations());
      annotations.putIfAbsent(StatefulSets.SAME_BUT_SERVING, live.getStatus().getUpdateRevision());
      patch.set("/spec/template", next).set("/metadata/annotations", annotations);
    }
    return patch;
  }

  /**
   * Deletes pods outside of the ordinals of an OrderedReady StatefulSet. Kubernetes deletes such a
   * pod when all others are ready. After a lost quorum they may never be, and no recovery would get
   * beyond its fence.
   */
  static void deleteSurplusPods(ClusterApi api, StatefulSet live) {
    OrdinalWindow window = StatefulSets.window(live);
    Integer created = live.getStatus() == null ? null : live.getStatus().getReplicas();
    if (!isOrdered(live) || created == null || created <= window.replicas()) {
      return;
    }
    for (Pod pod : api.pods(live)) {
      OptionalInt ordinal = api.cluster().ref().ordinalOf(pod.getMetadata().getName());
      boolean surplus = ordinal.isPresent() && !window.contains(ordinal.getAsInt());
      if (surplus && !pod.isMarkedForDeletion()) {
        api.deleteIfUnchanged(pod);
      }
    }
  }

  /** Whether its pods start and stop in order, as those of etcd-operator do. */
  private static boolean isOrdered(StatefulSet live) {
    return "OrderedReady".equals(live.getSpec().getPodManagementPolicy());
  }

  private static StatefulSetPersistentVolumeClaimRetentionPolicy retention(EtcdCluster cluster) {
    StorageSpec storage = cluster.getSpec().storageSpec;
    boolean delete = storage != null && StorageSpec.DELETE.equals(storage.volumeRetention);
    return new StatefulSetPersistentVolumeClaimRetentionPolicy(
        delete ? "Delete" : "Retain", "Retain");
  }
}
