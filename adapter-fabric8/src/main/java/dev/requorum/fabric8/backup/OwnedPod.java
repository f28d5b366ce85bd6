package dev.requorum.fabric8.backup;

import dev.requorum.fabric8.TaskPodMetadata;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.fabric8.task.CpuRequest;
import dev.requorum.fabric8.task.Task;
import dev.requorum.fabric8.task.TaskLauncher;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.PortRefusal;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A pod that makes a backup, stores the log, checks a restore, or restores keys. */
record OwnedPod(ApiServer api, ClusterRef cluster, Task kind, String name) {

  /** The only one of its kind in the cluster. */
  OwnedPod(ApiServer api, ClusterRef cluster, Task kind) {
    this(api, cluster, kind, kind.podName(cluster.name()));
  }

  /**
   * @param purpose for the message, such as "make a backup"
   * @throws PortFailure if the pod of that name has another owner
   */
  Optional<Pod> find(OwnerReference owner, String purpose) {
    Optional<Pod> pod = api.find(Pod.class, cluster.namespace(), name());
    if (pod.isPresent() && !Owners.isControlledBy(owner.getUid(), pod.get())) {
      throw new PortFailure(purpose, Owners.nameTaken(pod.get(), owner.getKind()));
    }
    return pod.map(live -> CpuRequest.isTooLarge(live) ? lower(live) : live);
  }

  /** Kubernetes deletes the Secret with the former pod, so the new pod gets a copy. */
  private Pod lower(Pod live) {
    Map<String, String> files = ClientSecret.readAll(api, live);
    Pod next = launcher().replace(live, ClientSecret.withAnotherName(CpuRequest.lowered(live)));
    ClientSecret.create(api, next, () -> files);
    return next;
  }

  TaskLauncher launcher() {
    return new TaskLauncher(api, cluster);
  }

  /**
   * Creates it with the owner's labels and annotations, and then its {@link ClientSecret} if it
   * mounts one.
   */
  Outcome create(Map<String, String> annotations, PodSpec spec, BackupPodSettings settings) {
    return create(annotations, spec, settings.owner(), settings.metadata(), settings::clientFiles);
  }

  Outcome create(
      Map<String, String> annotations,
      PodSpec spec,
      OwnerReference owner,
      TaskPodMetadata metadata,
      Supplier<Map<String, String>> secret) {
    Pod pod =
        kind.pod(cluster, owner, annotations, spec)
            .editMetadata()
            .withName(name)
            .endMetadata()
            .build();
    metadata.addTo(pod.getMetadata(), pod.getSpec());
    try {
      ClientSecret.create(
          api, api.call("create " + Owners.describe(pod), () -> launcher().create(pod)), secret);
      return Outcome.done();
    } catch (PortRefusal e) {
      return Outcome.refused(e.getMessage());
    }
  }

  /** Removes it at once, if it has this uid. */
  void discard(String uid) {
    api.delete(
        new PodBuilder()
            .withNewMetadata()
            .withNamespace(cluster.namespace())
            .withName(name())
            .withUid(uid)
            .endMetadata()
            .build(),
        true);
  }
}
