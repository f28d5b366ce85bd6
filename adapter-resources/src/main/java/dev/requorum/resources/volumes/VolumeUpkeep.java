package dev.requorum.resources.volumes;

import static dev.requorum.ports.Reason.DIRECTORY_NOT_REMOVED;
import static dev.requorum.ports.Reason.REMOVING_DIRECTORY;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.upkeep.CalmVolumes;
import dev.requorum.core.upkeep.CalmVolumes.FormerDirectory;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.Versions;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.ClusterApi;
import dev.requorum.resources.status.StatusReport;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Optional;

/**
 * Maintains the members' volumes while a cluster is calm. It annotates each claim with the cluster
 * that its data belongs to, and with the directory in use. Once a human has acknowledged the loss
 * of an incident, it removes the directories that were kept for that incident, with one Job at a
 * time.
 *
 * <p>It never removes the directory in use, nor anything while an incident is open, nor anything
 * from the claim of a member that an unacknowledged recovery passed over. After a Job has failed,
 * it removes nothing until a human deletes that Job.
 *
 * @param image the operator's
 */
public record VolumeUpkeep(Restoration claims, ApiServer api, String image) {

  /** Does what is due after a turn of the engine. */
  public void reconcile(EtcdCluster cluster, Turn turn, StatusReport report) {
    RemovalJob removal = new RemovalJob(new ClusterApi(api, cluster), image);
    Optional<CalmVolumes> calm = CalmVolumes.of(turn);
    List<VolumeMark> due = calm.map(seen -> seen.dueMarks(cluster.uid())).orElse(List.of());
    try {
      if (!due.isEmpty()) {
        claims.mark(cluster.ref(), due, turn.observation().workload().versions());
      } else if (everRestored(turn)) {
        Optional<Job> job = removal.find();
        if (calm.isEmpty()) {
          // A claim that a pod refers to cannot be deleted, even if the pod has ended.
          job.filter(found -> !found.isMarkedForDeletion()).ifPresent(removal::delete);
        } else if (job.isPresent()) {
          follow(removal, calm.get(), job.get(), report);
        } else {
          var first = calm.get().givenUp().findFirst();
          first.ifPresent(former -> begin(removal, calm.get(), former, report));
        }
      }
    } catch (PortFailure e) {
      report.stuck(DIRECTORY_NOT_REMOVED, e.getMessage());
    }
  }

  /** Before the first restore there is nothing to remove, and no Job. */
  private static boolean everRestored(Turn turn) {
    return turn.record().lastKnown().dataDirectory().isPresent()
        || turn.observation().workload().volumes().value().orElse(List.of()).stream()
            .anyMatch(volume -> !volume.marks().kept().isEmpty());
  }

  private void begin(
      RemovalJob removal, CalmVolumes calm, FormerDirectory former, StatusReport report) {
    WorkloadView seen = calm.turn().observation().workload();
    String member = former.volume().member();
    Optional<PodView> pod = seen.pod(member);
    if (calm.isInUse(former)) {
      forget(removal, calm, former);
      report.working(REMOVING_DIRECTORY, former + " stays, because it is in use");
    } else if (!seen.pods().isKnown()
        || pod.filter(found -> found.terminating() || !found.ready()).isPresent()) {
      report.working(
          REMOVING_DIRECTORY, "waiting to remove %s until %s is ready".formatted(former, member));
    } else {
      removal
          .start(former, calm.inUse(), pod.isPresent())
          .ifPresentOrElse(
              why -> report.stuck(DIRECTORY_NOT_REMOVED, former + " was not removed: " + why),
              () -> report.working(REMOVING_DIRECTORY, "removing " + former));
    }
  }

  private void follow(RemovalJob removal, CalmVolumes calm, Job job, StatusReport report) {
    String name = "Job " + removal.name();
    FormerDirectory former =
        calm.givenUp()
            .filter(one -> RemovalJob.removes(job, one) && !calm.isInUse(one))
            .findFirst()
            .orElse(null);
    Optional<RemovalJob.End> end = removal.end(job);
    Optional<String> failed = end.flatMap(RemovalJob.End::failure);
    if (job.isMarkedForDeletion()) {
      report.working(REMOVING_DIRECTORY, "waiting until " + name + " is deleted");
    } else if (former == null) {
      removal.delete(job);
      report.working(REMOVING_DIRECTORY, "deleting " + name + ", which is no longer needed");
    } else if (end.isPresent() && failed.isEmpty()) {
      if (forget(removal, calm, former)) {
        removal.delete(job);
      }
      report.working(REMOVING_DIRECTORY, former + " was removed");
    } else if (failed.isPresent()) {
      String message =
          "%s could not be removed: %s. Fix the cause, then delete %s to try again"
              .formatted(former, failed.get(), name);
      report.stuck(DIRECTORY_NOT_REMOVED, message);
      report.warn("removal-" + job.getMetadata().getUid(), DIRECTORY_NOT_REMOVED, message);
    } else {
      report.working(REMOVING_DIRECTORY, "removing " + former);
    }
  }

  /** Takes the directory off the annotations of its claim. Returns whether that was done. */
  private boolean forget(RemovalJob removal, CalmVolumes calm, FormerDirectory former) {
    Versions versions = calm.turn().observation().workload().versions();
    return claims
        .mark(removal.api().cluster().ref(), List.of(former.forgotten()), versions)
        .isDone();
  }
}
