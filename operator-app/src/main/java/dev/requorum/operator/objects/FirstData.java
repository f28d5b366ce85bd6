package dev.requorum.operator.objects;

import static java.util.Objects.requireNonNullElse;

import com.google.common.collect.Maps;
import dev.requorum.fabric8.internal.ClaimAnnotations;
import dev.requorum.fabric8.internal.ClusterReader;
import dev.requorum.fabric8.internal.JsonPatch;
import dev.requorum.fabric8.internal.RestorePod;
import dev.requorum.fabric8.internal.TaskResult;
import dev.requorum.operator.api.BootstrapSpec;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.objects.Ensured.Refusal;
import dev.requorum.operator.spec.ClusterRequest;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.Serving;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The data that {@code spec.bootstrap} names for a new cluster. A pod restores it on the claim of
 * one member. After that, the claim looks as a former cluster of that member alone would have left
 * it, and the cluster goes on from there.
 *
 * <p>If any member has data already, nothing is restored.
 */
record FirstData(ClusterApi api, ClusterRequest request, OperatorImage image) {

  private static final DateTimeFormatter DIRECTORY =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss'-0-1'").withZone(ZoneOffset.UTC);

  private static final Duration PAUSE = Duration.ofMinutes(1);

  private static final Ensured WAITING =
      new Ensured.Waiting("Restoring the data that spec.bootstrap names");

  /** Does what is next, and tells why no member may start yet; empty if they may. */
  Optional<Ensured> obstacle(boolean hasLived, Instant now) {
    BootstrapSpec spec = api.cluster().getSpec().bootstrap;
    if (spec == null || hasLived) {
      return Optional.empty();
    }
    boolean copies = spec.volumes != null;
    int ordinal = copies ? requireNonNullElse(spec.volumes.ordinal, 0) : 0;
    String claimName = ClusterReader.claimName(api.cluster().ref().memberName(ordinal));
    Map<Integer, PersistentVolumeClaim> claims = api.claims();
    Optional<PersistentVolumeClaim> target = Optional.ofNullable(claims.get(ordinal));
    Optional<String> directory = target.flatMap(claim -> ClaimAnnotations.of(claim).directory());
    boolean ours = target.isPresent() && Ownership.hasDataOf(api.cluster(), target.get());
    Optional<Pod> pod = api.find(Pod.class, podName());
    if (ours && directory.isPresent()) { // restored
      pod.ifPresent(api::deleteAtOnce);
      return Optional.empty();
    }
    if (!copies && !ours && claims.values().stream().anyMatch(MemberClaims::hadVolume)) {
      return Optional.empty();
    }
    if (target.isEmpty() && copies) {
      String why = "spec.bootstrap.volumes needs claim %s, with a copy of a member's data";
      return Optional.of(new Refusal(Reason.INVALID_SPEC, why.formatted(claimName)));
    }
    if (target.isEmpty()) {
      api.create(claim(claimName));
    }
    if (pod.isEmpty()) {
      api.create(pod(ordinal, copies, directory, DIRECTORY.format(now)));
    }
    return Optional.of(pod.map(found -> follow(found, claims, ordinal, now)).orElse(WAITING));
  }

  private Ensured follow(
      Pod pod, Map<Integer, PersistentVolumeClaim> claims, int target, Instant now) {
    TaskResult run = TaskResult.of(pod);
    return switch (run.state()) {
      case UNDER_WAY -> WAITING;
      case SUCCEEDED -> {
        // the others first: with the mark on the target, all is done
        Maps.filterKeys(claims, one -> one != target).values().forEach(claim -> mark(claim, pod));
        Optional.ofNullable(claims.get(target)).ifPresent(claim -> mark(claim, pod));
        yield WAITING;
      }
      case STALLED, FAILED -> {
        if (Instant.parse(pod.getMetadata().getCreationTimestamp()).plus(PAUSE).isBefore(now)) {
          api.deleteAtOnce(pod);
        }
        yield new Refusal(
            Reason.RESTORE_FAILED,
            "The data that spec.bootstrap names could not be restored: %s. It is tried again every minute"
                .formatted(run.failure()));
      }
    };
  }

  private String podName() {
    return api.cluster().name() + "-bootstrap";
  }

  /** As the StatefulSet would make it. */
  private PersistentVolumeClaim claim(String name) {
    PersistentVolumeClaim claim = ClaimTemplate.of(api.cluster().getSpec().storageSpec);
    claim.setMetadata(Ownership.metadata(api.cluster(), name));
    claim.getMetadata().setOwnerReferences(List.of()); // data outlives its cluster
    claim.getMetadata().setAnnotations(Map.of(ClaimAnnotations.CLUSTER, api.cluster().uid()));
    return claim;
  }

  private Pod pod(int ordinal, boolean copies, Optional<String> ofCopy, String directory) {
    EtcdCluster cluster = api.cluster();
    RestoreOrder order =
        new RestoreOrder(
            cluster.ref().memberName(ordinal),
            "",
            copies ? ofCopy : Optional.empty(),
            directory,
            Optional.of(
                new RestoreOrder.NewCluster(
                    "requorum-%s-%s".formatted(cluster.uid(), directory),
                    request.goal().peerUrl(ordinal),
                    request.policy().revisionBump())),
            copies ? Optional.empty() : Optional.of(directory));
    StatefulSet members =
        EtcdStatefulSet.create(request, new OrdinalWindow(0, 0), Serving.PLAIN_TEXT);
    Pod restore = new RestorePod(request.goal().cluster(), members, order).build(image.name());
    restore.getMetadata().setName(podName());
    restore.getMetadata().setOwnerReferences(List.of(Ownership.reference(cluster)));
    restore.setSpec(image.fetchingFirstData().apply(cluster, restore.getSpec()));
    return restore;
  }

  /** Names the restored directory on a claim, in place of what was written on a copy. */
  private void mark(PersistentVolumeClaim claim, Pod pod) {
    var marks =
        Map.of(
            ClaimAnnotations.DIRECTORY,
            RestorePod.directory(pod),
            ClaimAnnotations.CLUSTER,
            api.cluster().uid());
    api.patch(claim, new JsonPatch().set("/metadata/annotations", marks));
  }
}
