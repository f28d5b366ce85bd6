package dev.requorum.operator.objects;

import com.google.common.base.Splitter;
import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import dev.requorum.core.volumes.CopiedData;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.fabric8.task.TaskResult;
import dev.requorum.operator.objects.Ensured.Refusal;
import dev.requorum.operator.spec.ClusterRequest;
import dev.requorum.operator.spec.TaskPodsAsked;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreView.State;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.task.DirectoryNames;
import dev.requorum.ports.task.TaskCommands;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The data on claims that were there before the cluster. A deleted cluster of the same name may
 * have left them, or they may be copies of another cluster's, which a backup restored. An etcd that
 * runs on a copy takes part in the original. So before the first member starts, a pod for each
 * claim reads which cluster the data belongs to.
 *
 * <p>A claim that is annotated with the uid of this EtcdCluster is not looked at again.
 *
 * @param claims by the ordinals of their members
 */
public record FormerData(ClusterApi api, Map<Integer, PersistentVolumeClaim> claims) {

  /** Directories are named after the time of a loss and counters: 20261125-034918-2-10. */
  private static final Comparator<String> BY_AGE =
      Comparator.comparing(
          Splitter.on('-')::splitToList,
          Comparators.lexicographical(
              Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())));

  /** Claims beside a StatefulSet may be its own, unless a restore has marked them. */
  static FormerData among(Map<Integer, PersistentVolumeClaim> all, ClusterApi api, boolean hasSet) {
    FormerData none = new FormerData(api, Map.of());
    FormerData found = new FormerData(api, Maps.filterValues(all, MemberClaims::mayHaveData));
    return hasSet && found.directory().isEmpty() ? none : found;
  }

  /** The newest data directory that the claims name; empty for the top of the volumes. */
  Optional<String> directory() {
    return claims.values().stream()
        .flatMap(claim -> ClaimAnnotations.of(claim).directory().stream())
        .max(BY_AGE);
  }

  /** Looks at all claims with the operator's image. Empty if members may start. */
  Optional<Ensured> obstacle(ClusterRequest request, String image) {
    PodSpec members = new EtcdPod(request, false, Serving.PLAIN_TEXT).template(false).getSpec();
    List<Ensured> obstacles =
        claims.entrySet().stream()
            .filter(claim -> !Ownership.hasDataOf(api.cluster(), claim.getValue()))
            .flatMap(one -> obstacle(one.getValue(), pod(one.getKey(), members, image)).stream())
            .toList();
    if (obstacles.isEmpty()) {
      claims.keySet().stream()
          .flatMap(ordinal -> api.find(pod(ordinal, members, image)).stream())
          .filter(pod -> Ownership.isOwned(api.cluster(), pod))
          .forEach(api::deleteAtOnce);
    }
    // a refusal comes before a wait
    return obstacles.stream().min(Comparator.comparing(Ensured.Waiting.class::isInstance));
  }

  private Optional<Ensured> obstacle(PersistentVolumeClaim claim, Pod wanted) {
    String pod = wanted.getMetadata().getName();
    String name = claim.getMetadata().getName();
    Optional<Pod> live = api.find(wanted);
    if (live.isPresent() && !Ownership.isOwned(api.cluster(), live.get())) {
      return Optional.of(Ownership.nameRefused(live.get()));
    }
    if (claim.isMarkedForDeletion()) {
      live.ifPresent(api::deleteAtOnce); // it would keep the claim
      return Optional.of(new Ensured.Waiting("Waiting until claim %s is deleted".formatted(name)));
    }
    if (live.isEmpty()) {
      api.create(wanted);
    }
    String why = "Waiting until pod %s has read whose data is on claim %s".formatted(pod, name);
    return live.map(TaskResult::of)
        .filter(run -> run.state() == State.SUCCEEDED || run.state() == State.FAILED)
        .map(run -> meaning(run, name, pod))
        .orElseGet(() -> Optional.of(new Ensured.Waiting(why)));
  }

  private static Optional<Ensured> meaning(TaskResult run, String claim, String pod) {
    if (run.state() == State.SUCCEEDED) {
      return Optional.empty();
    }
    if (run.exitCode().equals(OptionalInt.of(TaskCommands.COPIED))) {
      String log = run.result().strip();
      String original = log.substring(log.lastIndexOf('\n') + 1);
      return Optional.of(new Refusal(Reason.COPIED_VOLUMES, CopiedData.advice(original)));
    }
    String unknown = "It is unknown whose data is on claim %s: %s. To try again, delete pod %s";
    return Optional.of(
        new Refusal(Reason.EVIDENCE_INCOMPLETE, unknown.formatted(claim, run.failure(), pod)));
  }

  private Pod pod(int ordinal, PodSpec members, String image) {
    ClusterRef cluster = api.cluster().ref();
    String member = cluster.memberName(ordinal);
    Map<String, String> labels = TaskPod.labels(TaskCommands.CHECK_DATA, cluster.name());
    String data = directory().orElse(DirectoryNames.TOP);
    var command =
        List.of(
            TaskCommands.CHECK_DATA, EtcdPod.DATA_DIR, data, cluster.namespace(), cluster.name());
    PodSpec spec =
        new TaskPod(members)
            .onClaim(image, member, EtcdPod.DATA_DIR, command)
            .withNodeSelector(members.getNodeSelector())
            .withAffinity(PodDefaults.affinity(labels))
            .build();
    spec.getAffinity().setNodeAffinity(members.getAffinity().getNodeAffinity());
    var metadata = Ownership.metadata(api.cluster(), member + "-" + TaskCommands.CHECK_DATA);
    metadata.setLabels(labels);
    TaskPodsAsked.by(api.cluster()).metadata().addTo(metadata, spec);
    return new PodBuilder().withMetadata(metadata).withSpec(spec).build();
  }
}
