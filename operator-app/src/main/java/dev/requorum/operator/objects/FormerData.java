package dev.requorum.operator.objects;

import static java.util.Objects.requireNonNullElse;

import dev.requorum.core.internal.account.Words;
import dev.requorum.fabric8.internal.ClaimAnnotations;
import dev.requorum.fabric8.internal.TaskPod;
import dev.requorum.operator.objects.Ensured.Refusal;
import dev.requorum.operator.spec.ClusterRequest;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.Serving;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The data on claims that were there before the cluster. They may be copies of another cluster's,
 * which a backup restored. An etcd that runs on a copy takes part in the original. So before the
 * first member starts, a pod for each claim reads which cluster the data belongs to.
 *
 * <p>A claim that is annotated with the uid of this EtcdCluster is not looked at again.
 *
 * @param image the operator's own
 * @param directory the data directory that members would start in; empty for the top directory
 */
public record FormerData(
    ClusterApi api, ClusterRequest request, String image, Optional<String> directory) {

  /** The command of the operator's image that the pods run. */
  public static final String COMMAND = "check-data";

  /** Its exit code if the data is a copy. */
  public static final int COPIED = 3;

  /** Looks at all claims, and tells why no member may start yet; empty if they may. */
  Optional<Ensured> obstacle() {
    var claims = api.claimsWithData();
    List<Ensured> obstacles =
        claims.entrySet().stream()
            .filter(claim -> !Ownership.hasDataOf(api.cluster(), claim.getValue()))
            .flatMap(claim -> obstacle(claim.getValue(), pod(claim.getKey())).stream())
            .toList();
    if (obstacles.isEmpty()) {
      claims.keySet().forEach(ordinal -> api.deleteAtOnce(pod(ordinal)));
    }
    return obstacles.stream()
        .filter(Refusal.class::isInstance)
        .findFirst()
        .or(() -> obstacles.stream().findFirst());
  }

  private Optional<Ensured> obstacle(PersistentVolumeClaim claim, Pod wanted) {
    String pod = wanted.getMetadata().getName();
    String name = claim.getMetadata().getName();
    Optional<Pod> live = api.find(wanted);
    if (live.isPresent() && !Ownership.isOwned(api.cluster(), live.get())) {
      return Optional.of(new Refusal(Reason.NAME_TAKEN, Ownership.nameTaken(live.get())));
    }
    if (claim.isMarkedForDeletion()) {
      live.ifPresent(api::deleteAtOnce); // it would keep the claim
      return Optional.of(new Ensured.Waiting("Waiting until claim %s is deleted".formatted(name)));
    }
    if (live.isEmpty()) {
      api.create(wanted);
    }
    Optional<ContainerStateTerminated> end =
        live.flatMap(
            found ->
                found.getStatus().getContainerStatuses().stream()
                    .filter(status -> status.getState() != null)
                    .flatMap(status -> Stream.ofNullable(status.getState().getTerminated()))
                    .findFirst());
    String why = "Waiting until pod %s has read whose data is on claim %s".formatted(pod, name);
    return end.isPresent() ? meaning(end.get(), name, pod) : Optional.of(new Ensured.Waiting(why));
  }

  private static Optional<Ensured> meaning(ContainerStateTerminated end, String claim, String pod) {
    String log = requireNonNullElse(end.getMessage(), String.valueOf(end.getReason())).strip();
    String said = log.substring(log.lastIndexOf('\n') + 1);
    String unknown =
        "It is unknown whose data is on claim %s: %s. To try again, delete pod %s"
            .formatted(claim, said, pod);
    return switch (end.getExitCode()) {
      case 0 -> Optional.empty();
      case COPIED -> Optional.of(new Refusal(Reason.COPIED_VOLUMES, Words.copied(said)));
      default -> Optional.of(new Refusal(Reason.EVIDENCE_INCOMPLETE, unknown));
    };
  }

  private Pod pod(int ordinal) {
    ClusterRef cluster = api.cluster().ref();
    String member = cluster.memberName(ordinal);
    Map<String, String> labels = TaskPod.labels(COMMAND, cluster.name());
    String data = directory.orElse(ClaimAnnotations.TOP);
    var command = List.of(COMMAND, EtcdPod.DATA_DIR, data, cluster.namespace(), cluster.name());
    PodSpec members = new EtcdPod(request, false, Serving.PLAIN_TEXT).template(false).getSpec();
    PodSpec spec =
        new TaskPod(members)
            .onClaim(image, member, EtcdPod.DATA_DIR, command)
            .withNodeSelector(members.getNodeSelector())
            .withAffinity(PodDefaults.affinity(labels))
            .build();
    spec.getAffinity().setNodeAffinity(members.getAffinity().getNodeAffinity());
    var metadata = Ownership.metadata(api.cluster(), member + "-" + COMMAND);
    metadata.setLabels(labels);
    return new PodBuilder().withMetadata(metadata).withSpec(spec).build();
  }
}
