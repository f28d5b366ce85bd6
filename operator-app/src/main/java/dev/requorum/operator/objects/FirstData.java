package dev.requorum.operator.objects;

import dev.requorum.fabric8.internal.ApiServer;
import dev.requorum.fabric8.internal.ClaimAnnotations;
import dev.requorum.fabric8.internal.JsonPatch;
import dev.requorum.fabric8.internal.OneRun;
import dev.requorum.fabric8.internal.RestorePod;
import dev.requorum.operator.api.BootstrapSpec;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.backup.Backups;
import dev.requorum.operator.spec.ClusterRequest;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.kubernetes.VolumeMarks;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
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
final class FirstData {

  private static final DateTimeFormatter DIRECTORY =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss'-0-1'").withZone(ZoneOffset.UTC);

  private static final Duration PAUSE = Duration.ofMinutes(1);

  private final ApiServer api;
  private final EtcdCluster cluster;
  private final ClusterRequest request;
  private final String image;
  private final BootstrapSpec spec;

  /**
   * @param image the operator's own
   */
  FirstData(ApiServer api, EtcdCluster cluster, ClusterRequest request, String image) {
    this.api = api;
    this.cluster = cluster;
    this.request = request;
    this.image = image;
    this.spec = cluster.getSpec().bootstrap;
  }

  /**
   * Does what is next, and tells why no member may start yet; empty if they may.
   *
   * @param hasLived whether the cluster ever had all its members
   * @throws ApplyFailedException if the API server refused an object
   * @throws dev.requorum.ports.PortFailure if it could not be asked
   */
  Optional<Ensured> obstacle(boolean hasLived, Instant now) {
    if (spec == null || hasLived) {
      return Optional.empty();
    }
    int ordinal = spec.volumes == null || spec.volumes.ordinal == null ? 0 : spec.volumes.ordinal;
    List<PersistentVolumeClaim> claims = EtcdStatefulSet.claims(api, cluster);
    Optional<PersistentVolumeClaim> target =
        claims.stream()
            .filter(claim -> EtcdStatefulSet.ordinal(cluster, claim).orElseThrow() == ordinal)
            .findFirst();
    Optional<Pod> pod = find();
    if (target.filter(this::isRestored).isPresent()) {
      pod.ifPresent(this::delete);
      return Optional.empty();
    }
    boolean copies = spec.volumes != null;
    boolean mine = target.filter(this::isMine).isPresent();
    if (!copies && !mine && claims.stream().anyMatch(NewClaims::hadVolume)) {
      return Optional.empty();
    }
    if (target.isEmpty() && copies) {
      return Optional.of(
          new Ensured.LeftAlone(
              Reason.INVALID_SPEC,
              "spec.bootstrap.volumes needs claim %s, with a copy of a member's data"
                  .formatted(claimName(request.goal(), ordinal))));
    }
    if (target.isEmpty()) {
      create(claim(ordinal));
    }
    if (pod.isEmpty()) {
      create(pod(ordinal, target, DIRECTORY.format(now)));
    }
    return Optional.of(
        pod.map(found -> follow(found, claims, target, now))
            .orElseGet(() -> new Ensured.Waiting(waiting())));
  }

  private Ensured follow(
      Pod pod,
      List<PersistentVolumeClaim> claims,
      Optional<PersistentVolumeClaim> target,
      Instant now) {
    OneRun run = OneRun.of(pod);
    return switch (run.state()) {
      case UNDER_WAY -> new Ensured.Waiting(waiting());
      case SUCCEEDED -> {
        // the others first: with the mark on the target, all is done
        claims.stream()
            .filter(claim -> !Optional.of(claim).equals(target))
            .forEach(c -> mark(c, pod));
        target.ifPresent(claim -> mark(claim, pod));
        yield new Ensured.Waiting(waiting());
      }
      case STALLED, FAILED -> {
        if (Instant.parse(pod.getMetadata().getCreationTimestamp()).plus(PAUSE).isBefore(now)) {
          delete(pod);
        }
        yield new Ensured.LeftAlone(
            Reason.RESTORE_FAILED,
            "The data that spec.bootstrap names could not be restored: %s. It is tried again every minute"
                .formatted(run.failure()));
      }
    };
  }

  private static String waiting() {
    return "Restoring the data that spec.bootstrap names";
  }

  private Optional<Pod> find() {
    String name = name();
    return api.find(
        "Pod " + name,
        api.client().pods().inNamespace(cluster.getMetadata().getNamespace()).withName(name));
  }

  private String name() {
    return cluster.getMetadata().getName() + "-bootstrap";
  }

  private static String claimName(ClusterGoal goal, int ordinal) {
    return EtcdPod.DATA_VOLUME + "-" + goal.cluster().memberName(ordinal);
  }

  private boolean isMine(PersistentVolumeClaim claim) {
    return ClaimAnnotations.of(claim).cluster().equals(Optional.of(cluster.getMetadata().getUid()));
  }

  private boolean isRestored(PersistentVolumeClaim claim) {
    return isMine(claim) && ClaimAnnotations.of(claim).directory().isPresent();
  }

  /** As the StatefulSet would make it. */
  private PersistentVolumeClaim claim(int ordinal) {
    return new PersistentVolumeClaimBuilder(ClaimTemplate.of(cluster.getSpec().storageSpec).get(0))
        .withNewMetadata()
        .withNamespace(cluster.getMetadata().getNamespace())
        .withName(claimName(request.goal(), ordinal))
        .withLabels(Ownership.selector(cluster))
        .withAnnotations(Map.of(ClaimAnnotations.CLUSTER, cluster.getMetadata().getUid()))
        .endMetadata()
        .build();
  }

  private Pod pod(int ordinal, Optional<PersistentVolumeClaim> target, String directory) {
    String member = request.goal().cluster().memberName(ordinal);
    boolean copies = spec.volumes != null;
    RestoreOrder order =
        new RestoreOrder(
            member,
            "",
            copies
                ? target.flatMap(claim -> ClaimAnnotations.of(claim).directory())
                : Optional.empty(),
            directory,
            Optional.of(
                new RestoreOrder.NewCluster(
                    "requorum-%s-%s".formatted(cluster.getMetadata().getUid(), directory),
                    request.goal().peerUrl(ordinal),
                    request.recovery().policy().revisionBump())),
            copies ? Optional.empty() : Optional.of(directory));
    StatefulSet members =
        EtcdStatefulSet.create(cluster, request, new OrdinalWindow(0, 0), Serving.PLAIN_TEXT);
    Pod restore = new RestorePod(request.goal().cluster(), members, order).build(image);
    return new PodBuilder()
        .withMetadata(Ownership.metadata(cluster, name()))
        .editMetadata()
        .withLabels(restore.getMetadata().getLabels())
        .withAnnotations(restore.getMetadata().getAnnotations())
        .endMetadata()
        .withSpec(Backups.fetchingFirstData(cluster, image, restore.getSpec()))
        .build();
  }

  /** Names the restored directory on a claim, in place of what was written on a copy. */
  private void mark(PersistentVolumeClaim claim, Pod pod) {
    String directory = RestorePod.directory(pod);
    String patch =
        new JsonPatch()
            .set(
                "/metadata/annotations",
                ClaimAnnotations.with(
                    Map.of(),
                    new VolumeMarks(
                        Optional.of(directory),
                        Optional.empty(),
                        List.of(),
                        Optional.of(cluster.getMetadata().getUid()))))
            .lockedTo(claim);
    ApplyFailedException.write(
        claim, () -> api.client().resource(claim).patch(JsonPatch.CONTEXT, patch));
  }

  private void create(HasMetadata object) {
    ApplyFailedException.write(object, () -> api.client().resource(object).create());
  }

  private void delete(Pod pod) {
    api.call(
        "delete " + Ownership.describe(pod),
        () -> api.client().resource(pod).withGracePeriod(0).delete());
  }
}
