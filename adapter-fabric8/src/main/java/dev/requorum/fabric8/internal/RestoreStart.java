package dev.requorum.fabric8.internal;

import dev.requorum.fabric8.BackupSource;
import dev.requorum.fabric8.TaskPodMetadata;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.fabric8.task.NewDirectoryStep;
import dev.requorum.fabric8.task.RestorePod;
import dev.requorum.fabric8.task.SessionEnd;
import dev.requorum.fabric8.task.TaskLauncher;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortRefusal;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.task.TaskCommands;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Optional;
import java.util.function.Supplier;

/** Creates the pod of a restore, if no member can run and the claim is the planned one. */
public record RestoreStart(
    ApiServer api,
    ClusterRef cluster,
    String operatorImage,
    BackupSource backups,
    Supplier<TaskPodMetadata> metadata) {

  public Outcome start(StatefulSetView seen, RestoreOrder order) {
    ClusterReader objects = new ClusterReader(api, cluster);
    StatefulSet set = objects.statefulSet().orElse(null);
    if (set == null || !seen.isStill(StatefulSets.view(set))) {
      return Outcome.refused("StatefulSet %s was changed meanwhile".formatted(cluster));
    }
    Optional<String> running = objects.running(set, order.survivor());
    if (running.isPresent()) {
      return Outcome.refused(running.get());
    }
    PersistentVolumeClaim claim = objects.claimOf(order.survivor()).orElse(null);
    if (claim == null && order.backup().isPresent() && order.volumeUid().isEmpty()) {
      try {
        objects.makeClaim(set, order.survivor());
      } catch (PortRefusal refusal) {
        // The engine would take it for a refusal of the pod, and order a smaller one.
        return Outcome.refused(refusal.getMessage());
      }
    } else if (claim == null
        || claim.isMarkedForDeletion()
        || !claim.getMetadata().getUid().equals(order.volumeUid())) {
      return Outcome.refused(
          "PersistentVolumeClaim %s is not the one of uid %s any more, or is being deleted"
              .formatted(ClusterReader.claimName(order.survivor()), order.volumeUid()));
    }
    String what = "create Pod %s/%s".formatted(cluster.namespace(), RestorePod.name(cluster));
    Pod pod = pod(set, order);
    try {
      return api.unlessOvertaken(what, () -> new TaskLauncher(api, cluster).create(pod)).isPresent()
          ? Outcome.done()
          : Outcome.refused(what + ": somebody else made it meanwhile");
    } catch (PortRefusal refusal) {
      throw new PortRefusal("create Pod", shortened(refusal.getMessage().replace(what + ": ", "")));
    }
  }

  /** A message has little room, and must still name the quota or the policy. */
  private String shortened(String refusal) {
    return refusal.replace("pods \"%s\" is forbidden: ".formatted(RestorePod.name(cluster)), "");
  }

  /** Returns why the pod of this order is refused; empty if it is not. Creates nothing. */
  public Optional<String> rehearse(StatefulSet set, RestoreOrder order) {
    try {
      return new DryRun(api, cluster, set).creation(pod(set, order)).map(this::shortened);
    } catch (PortRefusal refusal) {
      return Optional.of(refusal.getMessage());
    }
  }

  private Pod pod(StatefulSet set, RestoreOrder order) {
    RestorePod restore = new RestorePod(cluster, set, order);
    Pod pod = restore.build(operatorImage);
    if (order.timeline().isPresent()) {
      Optional<PodSpec> toppingUp =
          backups.toppingUp(
              cluster,
              order.timeline().get(),
              restore.database(),
              restore.drained(),
              pod.getSpec());
      if (toppingUp.isEmpty()) {
        throw new PortRefusal("top up " + order.survivor(), "no way to the log is known");
      }
      pod.setSpec(toppingUp.get());
    }
    order.backup().ifPresent(name -> pod.setSpec(fetching(order, name, pod.getSpec())));
    Optional<String> revokedAt = order.loginsRevokedAt();
    if (order.backup().isPresent() && revokedAt.isPresent()) {
      pod.setSpec(
          NewDirectoryStep.addTo(
              pod.getSpec(),
              operatorImage,
              TaskCommands.REMOVE_LOGINS,
              order.directory(),
              order.backup().get(),
              revokedAt.get()));
    }
    order
        .longestSession()
        .ifPresent(
            ttl ->
                pod.setSpec(
                    SessionEnd.addTo(pod.getSpec(), operatorImage, order.directory(), ttl)));
    metadata.get().addTo(pod.getMetadata(), pod.getSpec());
    return pod;
  }

  private PodSpec fetching(RestoreOrder order, String backup, PodSpec pod) {
    if (order.upToRevision().isPresent()) {
      return backups.fetchingUpTo(cluster, backup, order.upToRevision().getAsLong(), pod);
    }
    return order.replays()
        ? backups.fetching(cluster, backup, pod)
        : backups.fetchingWithoutLog(cluster, backup, pod);
  }
}
