package dev.requorum.fabric8.internal;

import dev.requorum.fabric8.InitialClusterData;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.DowngradeMark;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.StatefulSetView;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Changes the StatefulSet, if it is still as it was seen. Its status changes all the time, so a
 * write that was overtaken is decided again.
 */
public record StatefulSetWriter(ApiServer api, ClusterRef cluster, StatefulSetView seen) {

  public Outcome resize(OrdinalWindow window) {
    return edit(change -> change.run(window), live -> Optional.empty());
  }

  public Outcome arm(String survivor, String incident) {
    OptionalInt ordinal = cluster.ordinalOf(survivor);
    if (ordinal.isEmpty()) {
      return Outcome.refused("%s is no member of EtcdCluster %s".formatted(survivor, cluster));
    }
    return edit(
        change -> change.run(OrdinalWindow.only(ordinal.getAsInt())).armFor(incident),
        live -> objects().running(live, survivor).or(() -> notAlone(survivor)));
  }

  public Outcome disarm() {
    return edit(change -> change.armFor(null), live -> Optional.empty());
  }

  public Outcome callOff(String incident) {
    return edit(
        change -> change.annotate(StatefulSets.CALLED_OFF, incident), live -> Optional.empty());
  }

  public Outcome setVersion(String imageTag, Optional<DowngradeMark> mark) {
    String text = mark.map(StatefulSets::downgrading).orElse(null);
    return edit(
        change -> change.tag(imageTag).annotate(StatefulSets.DOWNGRADE, text),
        live -> Optional.empty());
  }

  /** Each change of a StatefulSet ends the pause of its controller. */
  public Outcome retryPods(Instant due) {
    return edit(
        change -> change.annotate(StatefulSets.PODS_RETRIED, due.toString()),
        live -> Optional.empty());
  }

  private Outcome edit(Consumer<Change> edit, Function<StatefulSet, Optional<String>> refusal) {
    return ApiServer.retrying("write StatefulSet " + cluster, () -> attempt(edit, refusal));
  }

  private Optional<Outcome> attempt(
      Consumer<Change> edit, Function<StatefulSet, Optional<String>> refusal) {
    String name = "StatefulSet " + cluster;
    StatefulSet live = objects().statefulSet().orElse(null);
    if (live == null || !live.getMetadata().getUid().equals(seen.uid())) {
      return Optional.of(
          Outcome.refused("%s of uid %s does not exist any more".formatted(name, seen.uid())));
    }
    JsonPatch patch = new JsonPatch();
    edit.accept(new Change(live, new TreeMap<>(live.getMetadata().getAnnotations()), patch));
    if (patch.isEmpty()) {
      return Optional.of(Outcome.done());
    }
    Optional<String> refused = refusal.apply(live);
    if (refused.isPresent() || !seen.isStill(StatefulSets.view(live))) {
      return Optional.of(Outcome.refused(refused.orElse(name + " was changed meanwhile")));
    }
    return api.patch("write " + name, live, patch) ? Optional.of(Outcome.done()) : Optional.empty();
  }

  private Optional<String> notAlone(String survivor) {
    InitialCluster told = objects().initialCluster().map(InitialClusterData::parse).orElse(null);
    if (told != null
        && told.state() == InitialCluster.State.NEW
        && told.members().keySet().equals(Set.of(survivor))
        && told.directory().isPresent()) {
      return Optional.empty();
    }
    String why = "%s does not name %s alone, with state new and a directory of its own";
    return Optional.of(why.formatted(InitialClusterWriter.name(cluster), survivor));
  }

  private ClusterReader objects() {
    return new ClusterReader(api, cluster);
  }

  /** Adds to the patch only what differs from the live StatefulSet. A null value removes. */
  private record Change(StatefulSet live, Map<String, String> annotations, JsonPatch patch) {

    Change run(OrdinalWindow window) {
      if (!StatefulSets.window(live).equals(window)) {
        if (live.getSpec().getOrdinals() == null) {
          patch.set("/spec/ordinals", Map.of());
        }
        patch.set("/spec/ordinals/start", window.start()).set("/spec/replicas", window.replicas());
        annotate(StatefulSets.WINDOW, window.start() + "," + window.replicas());
      }
      return this;
    }

    /** Drops a digest, which would go on naming the former image. */
    Change tag(String imageTag) {
      EtcdContainer etcd = EtcdContainer.of(live);
      if (!etcd.imageTag().equals(Optional.of(imageTag))) {
        String name = etcd.container().getImage().replaceFirst("(:[^/@:]+)?(@.*)?$", "");
        patch.set(
            "/spec/template/spec/containers/" + etcd.index() + "/image", name + ":" + imageTag);
        annotate(StatefulSets.SAME_BUT_SERVING, null);
      }
      return this;
    }

    void armFor(@Nullable String incident) {
      EtcdContainer.of(live).setForced(incident != null, patch);
      annotate(StatefulSets.ARMED_FOR, incident);
    }

    void annotate(String name, @Nullable String value) {
      String before = value == null ? annotations.remove(name) : annotations.put(name, value);
      if (!Objects.equals(before, value)) {
        patch.set("/metadata/annotations", annotations);
      }
    }
  }
}
