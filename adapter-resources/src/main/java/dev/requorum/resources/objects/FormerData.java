package dev.requorum.resources.objects;

import com.google.common.collect.Maps;
import dev.requorum.core.bootstrap.Bootstrap;
import dev.requorum.core.bootstrap.BootstrapStep;
import dev.requorum.core.bootstrap.DataCheck;
import dev.requorum.core.bootstrap.FormerCluster;
import dev.requorum.core.bootstrap.OldClaim;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.fabric8.task.Task;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.fabric8.task.TaskResult;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.bootstrap.BootstrapAct;
import dev.requorum.ports.disk.FoundData;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.task.DirectoryNames;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.resources.objects.Ensured.Refusal;
import dev.requorum.resources.validation.ClusterRequest;
import dev.requorum.resources.validation.TaskPodsAsked;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The data on claims that were there before the cluster. A deleted cluster of the same name may
 * have left them, or they may be copies of another cluster's, which a backup restored. Before the
 * first member starts, a pod for each claim lists its data, and {@link FormerCluster} decides on
 * that.
 *
 * <p>A claim that is annotated with the uid of this EtcdCluster is not looked at again.
 *
 * @param claims by the ordinals of their members
 */
record FormerData(ClusterApi api, Map<Integer, PersistentVolumeClaim> claims) {

  /** Claims beside a StatefulSet may be its own, unless a restore has marked them. */
  static FormerData among(Map<Integer, PersistentVolumeClaim> all, ClusterApi api, boolean hasSet) {
    FormerData none = new FormerData(api, Map.of());
    FormerData found = new FormerData(api, Maps.filterValues(all, MemberClaims::mayHaveData));
    return hasSet && found.directory().isEmpty() ? none : found;
  }

  /** The newest data directory that the claims name; empty for the top of the volumes. */
  Optional<String> directory() {
    return DataCheck.newest(
        claims.values().stream()
            .flatMap(claim -> ClaimAnnotations.of(claim).directory().stream())
            .toList());
  }

  /**
   * Has all claims read with the operator's image, and returns the directory in which the members
   * start.
   *
   * @throws NotWrittenException if they may not start yet
   */
  Optional<String> survey(ClusterRequest request, String image, RecoveryRecord record) {
    PodSpec members = new EtcdPod(request, false, Serving.PLAIN_TEXT).template(false).getSpec();
    Map<Integer, PersistentVolumeClaim> unread =
        Maps.filterValues(claims, claim -> !Ownership.hasDataOf(api.cluster(), claim));
    boolean hasLived = Bootstrap.hasLived(record);
    boolean judges =
        !hasLived && !unread.isEmpty() && unread.size() == claims.size() && !hasMembers();
    List<OldClaim> found = new ArrayList<>();
    List<Ensured> obstacles = new ArrayList<>();
    unread.forEach(
        (ordinal, claim) -> {
          Pod wanted = pod(ordinal, members, image);
          Optional<Pod> live = api.task(wanted.getMetadata().getName());
          Found result = live.map(this::read).orElse(new Found(DataCheck.Result.NO_POD, ""));
          obstacle(claim, wanted, live, result).ifPresent(obstacles::add);
          found.add(
              new OldClaim(
                  api.cluster().ref().memberName(ordinal),
                  claim.getMetadata().getName(),
                  claim.getMetadata().getUid(),
                  result.data()));
        });
    FormerCluster former =
        new FormerCluster(found, hasLived ? record.lastKnown().dataDirectory() : directory());
    FormerCluster.Next next =
        judges && obstacles.isEmpty() ? former.decide() : former.unlessCopied();
    if (next instanceof FormerCluster.Refusal refusal) {
      throw new NotWrittenException(new Refusal(refusal.reason(), refusal.message()));
    }
    if (!obstacles.isEmpty()) {
      // a refusal comes before a wait
      throw new NotWrittenException(
          Collections.min(obstacles, Comparator.comparing(Ensured.Waiting.class::isInstance)));
    }
    FormerCluster.Start start = (FormerCluster.Start) next;
    if (start.known().isPresent()) {
      throw new NotWrittenException(
          new Ensured.Surveyed(record.withLastKnown(start.known().get())));
    }
    claims.keySet().stream()
        .flatMap(ordinal -> api.find(pod(ordinal, members, image)).stream())
        .filter(pod -> Ownership.isOwned(api.cluster(), pod))
        .forEach(api::deleteAtOnce);
    return start.directory();
  }

  /**
   * Whether members run without a StatefulSet. Their disks could not be read at one moment.
   *
   * @throws NotWrittenException while those of a deleted StatefulSet have not ended
   */
  private boolean hasMembers() {
    List<Pod> pods = api.memberPods();
    for (Pod pod : pods) {
      if (pod.isMarkedForDeletion() || !pod.getMetadata().getOwnerReferences().isEmpty()) {
        throw new NotWrittenException(
            new Ensured.Waiting(
                "Waiting until pod %s of the former cluster has ended"
                    .formatted(pod.getMetadata().getName())));
      }
    }
    return !pods.isEmpty();
  }

  private Optional<Ensured> obstacle(
      PersistentVolumeClaim claim, Pod wanted, Optional<Pod> live, Found found) {
    BootstrapStep step =
        new DataCheck(
                claim.getMetadata().getName(),
                claim.isMarkedForDeletion(),
                wanted.getMetadata().getName(),
                found.result(),
                found.words())
            .decide();
    if (step.acts().contains(BootstrapAct.CREATE_POD)) {
      api.launch(wanted);
    } else if (step.acts().contains(BootstrapAct.DELETE_POD)) {
      api.deleteAtOnce(live.orElseThrow());
    }
    if (step.next() instanceof BootstrapStep.Hold hold) {
      return Optional.of(
          hold.stuck()
              ? new Refusal(hold.reason(), hold.message())
              : new Ensured.Waiting(hold.message()));
    }
    return Optional.empty();
  }

  private record Found(DataCheck.Result result, String words, List<FoundData> data) {
    Found(DataCheck.Result result, String words) {
      this(result, words, List.of());
    }
  }

  private static Found listed(String json) {
    try {
      return new Found(
          DataCheck.Result.OWN_DATA, "", List.of(TaskJson.read(json, FoundData[].class)));
    } catch (IOException e) {
      return new Found(DataCheck.Result.FAILED, "the result of its pod cannot be read");
    }
  }

  private Found read(Pod pod) {
    if (!Ownership.isOwned(api.cluster(), pod)) {
      return new Found(DataCheck.Result.NAME_TAKEN, Ownership.nameTaken(pod));
    }
    TaskResult run = TaskResult.of(pod);
    if (run.exitCode().equals(OptionalInt.of(TaskCommands.COPIED))) {
      String log = run.result().strip();
      return new Found(DataCheck.Result.COPIED, log.substring(log.lastIndexOf('\n') + 1));
    }
    return switch (run.state()) {
      case UNDER_WAY, STALLED -> new Found(DataCheck.Result.UNDER_WAY, "");
      case SUCCEEDED -> listed(run.result());
      case FAILED -> new Found(DataCheck.Result.FAILED, run.failure());
    };
  }

  private Pod pod(int ordinal, PodSpec members, String image) {
    ClusterRef cluster = api.cluster().ref();
    String member = cluster.memberName(ordinal);

    String data = directory().orElse(DirectoryNames.TOP);
    var command =
        List.of(
            TaskCommands.CHECK_DATA, EtcdPod.DATA_DIR, data, cluster.namespace(), cluster.name());
    PodSpec spec =
        Task.DATA_CHECK
            .draft(members)
            .onClaim(image, member, EtcdPod.DATA_DIR, command)
            .editOrNewAffinity()
            .withPodAntiAffinity(
                PodDefaults.affinity(Task.DATA_CHECK.labels(cluster)).getPodAntiAffinity())
            .endAffinity()
            .build();
    VolumeMount wholeVolume = spec.getContainers().get(0).getVolumeMounts().get(0);
    wholeVolume.setSubPath(null);
    wholeVolume.setReadOnly(true);
    Pod pod =
        Task.DATA_CHECK.pod(cluster, Owners.controlledBy(api.cluster()), Map.of(), spec).build();
    pod.getMetadata().setName(Task.DATA_CHECK.podName(member));
    TaskPodsAsked.by(api.cluster()).metadata().addTo(pod.getMetadata(), pod.getSpec());
    return pod;
  }
}
