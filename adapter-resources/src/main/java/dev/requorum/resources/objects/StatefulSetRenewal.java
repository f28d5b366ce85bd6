package dev.requorum.resources.objects;

import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.objects.StatefulSets;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Replaces the StatefulSet by another one, to change what Kubernetes lets nobody change. The pods
 * keep running, and belong to the new one.
 *
 * <p>The new one is written down in an annotation of {@code <name>-state} before the old one is
 * deleted, and created in the next round, by this or another operator. As long as that annotation
 * may be there, the StatefulSet is marked.
 */
record StatefulSetRenewal(ClusterApi api) {

  /** The annotation that marks the StatefulSet, with the time at which this began. */
  private static final String MARK = "operator.etcd.io/renewed-at";

  /** The annotation of {@code <name>-state} with the StatefulSet to create. */
  private static final String NEXT = "operator.etcd.io/next-statefulset";

  /** How long Kubernetes may take to delete a StatefulSet and to keep its pods. */
  private static final Duration DELETION_LIMIT = Duration.ofSeconds(10);

  /**
   * Deletes the StatefulSet, so that the next one takes its place.
   *
   * @param next the same object with another spec
   * @throws NotWrittenException if the API server refuses, or another client changed one of them.
   *     The StatefulSet is still there then
   */
  void begin(StatefulSet live, StatefulSet next, Instant now) {
    Optional<ConfigMap> state = api.state();
    if (state.isEmpty()) {
      return;
    }
    StatefulSet fresh = next.edit().withStatus(null).build();
    fresh.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(live.getMetadata().getNamespace())
            .withName(live.getMetadata().getName())
            .withLabels(live.getMetadata().getLabels())
            .withAnnotations(live.getMetadata().getAnnotations())
            .addToAnnotations(MARK, now.toString())
            .withOwnerReferences(live.getMetadata().getOwnerReferences())
            .build());
    // asks whether the API server would do both, under another name and without effect
    var other = fresh.edit().editMetadata().withName(api.cluster().name() + "-next").endMetadata();
    NotWrittenException.write(fresh, api.resource(other.build()).dryRun()::create);
    delete(live, true);
    StatefulSet marked = annotate(live, annotations -> annotations.put(MARK, now.toString()));
    annotate(state.get(), annotations -> annotations.put(NEXT, Serialization.asJson(fresh)));
    delete(marked, false);
  }

  /**
   * The StatefulSet to create, if the last one was deleted for it. A restored state may name that
   * of a former cluster.
   */
  Optional<StatefulSet> next() {
    return api.state()
        .map(state -> state.getMetadata().getAnnotations().get(NEXT))
        .map(json -> Serialization.unmarshal(json, StatefulSet.class))
        .filter(next -> Ownership.isOwned(api.cluster(), next));
  }

  /** Forgets the StatefulSet that was to be created, once it is there. Returns it as it is then. */
  StatefulSet end(StatefulSet live) {
    if (StatefulSets.annotation(live, MARK).isEmpty()) {
      return live;
    }
    api.state().ifPresent(state -> annotate(state, annotations -> annotations.remove(NEXT)));
    return annotate(live, annotations -> annotations.remove(MARK));
  }

  /** Whether Kubernetes is about to delete it. */
  static boolean isGoing(StatefulSet live, Instant now) {
    String since = live.getMetadata().getDeletionTimestamp();
    return since != null && now.isBefore(Instant.parse(since).plus(DELETION_LIMIT));
  }

  /** Deletes exactly what was read, and neither its pods nor their claims. */
  private void delete(StatefulSet live, boolean dryRun) {
    ObjectMeta metadata = live.getMetadata();
    DeleteOptions options =
        new DeleteOptionsBuilder()
            .withPropagationPolicy("Orphan")
            .withDryRun(dryRun ? List.of("All") : List.of())
            .withNewPreconditions(metadata.getResourceVersion(), metadata.getUid())
            .build();
    String path =
        "/apis/apps/v1/namespaces/%s/statefulsets/%s"
            .formatted(metadata.getNamespace(), metadata.getName());
    NotWrittenException.write(live, () -> api.server().client().raw(path, "DELETE", options));
  }

  private <T extends HasMetadata> T annotate(T object, Consumer<Map<String, String>> change) {
    Map<String, String> annotations = new TreeMap<>(object.getMetadata().getAnnotations());
    change.accept(annotations);
    return api.patch(object, new JsonPatch().set("/metadata/annotations", annotations));
  }
}
