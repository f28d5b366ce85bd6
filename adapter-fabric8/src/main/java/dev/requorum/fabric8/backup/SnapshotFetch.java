package dev.requorum.fabric8.backup;

import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.fabric8.task.RestorePod;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.fabric8.task.TaskResult;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.ClaimRoom;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.FetchResult;
import dev.requorum.ports.task.KnownStarts;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TaskPaths;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSourceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Adds a first container to the pod of a restore, which puts a snapshot into scratch space.
 *
 * @param image the operator's
 * @param room a larger file is refused
 * @param keySecrets those that may have the key of an encrypted file
 * @param upTo how far the log of a backup is replayed; empty for the backup alone
 */
public record SnapshotFetch(
    String image,
    PodSpec restore,
    Optional<ClaimRoom> room,
    List<String> keySecrets,
    Optional<Moment> upTo) {

  /** For a file that is not encrypted, without its log. */
  public SnapshotFetch(String image, PodSpec restore, Optional<ClaimRoom> room) {
    this(image, restore, room, List.of(), Optional.empty());
  }

  public PodSpec ofFile(DestinationSpec destination, String file) {
    return ofFile(destination, file, KnownStarts.NONE);
  }

  PodSpec ofFile(DestinationSpec destination, String file, KnownStarts starts) {
    return ofBucket(destination, Optional.of(file), Optional.empty(), Optional.empty(), starts);
  }

  /** The newest backup of a cluster, or the newest one from before a time. */
  public PodSpec ofBackup(
      DestinationSpec destination, ClusterRef original, Optional<Instant> before) {
    return ofBucket(destination, Optional.empty(), Optional.of(original), before, KnownStarts.NONE);
  }

  PodSpec ofOwnBackup(DestinationSpec destination, ClusterRef cluster, KnownStarts starts) {
    return ofBucket(destination, Optional.empty(), Optional.of(cluster), Optional.empty(), starts);
  }

  private PodSpec ofBucket(
      DestinationSpec destination,
      Optional<String> file,
      Optional<ClusterRef> original,
      Optional<Instant> before,
      KnownStarts starts) {
    var bucket = new BucketAccess(destination);
    String version = EtcdContainer.of(restore.getContainers()).imageTag().orElse("");
    var keys = BackupFiles.mounted(keySecrets);
    var order =
        new FetchOrder(bucket.destination(), file, original, before, version, room, keys, upTo);
    TaskPod pod = TaskPod.copyOf(restore);
    ContainerBuilder fetch =
        bucket.container(pod, image, TaskCommands.FETCH_BACKUP, TaskJson.writeBoth(order, starts));
    BackupFiles.mount(keys, pod, fetch);
    return startingWith(fetch, pod);
  }

  /**
   * A snapshot of an etcd that runs, with the cluster's own etcdctl, which older versions of etcd
   * answer, too.
   *
   * @param secret has the certificates for an https URL, or user and password
   */
  public PodSpec ofEtcd(String url, Optional<String> secret) {
    TaskPod pod = TaskPod.copyOf(restore);
    ContainerBuilder save =
        pod.etcd("save", "etcdctl").withArgs("--endpoints=" + TaskPod.literal(url));
    secret.ifPresent(
        name -> logIn(save, pod.secret("source-keys", name, TaskPaths.CERTIFICATES), name, url));
    return startingWith(save.addToArgs("snapshot", "save", TaskPaths.SNAPSHOT), pod);
  }

  private static void logIn(ContainerBuilder etcdctl, VolumeMount keys, String secret, String url) {
    if (url.startsWith("https:")) {
      etcdctl.withVolumeMounts(keys);
      for (String option : List.of("--cacert=%s/ca.crt", "--cert=%s/tls.crt", "--key=%s/tls.key")) {
        etcdctl.addToArgs(option.formatted(TaskPaths.CERTIFICATES));
      }
    }
    for (String name : List.of("ETCDCTL_USER", "ETCDCTL_PASSWORD")) {
      var optional = new EnvVarSourceBuilder().withNewSecretKeyRef(name, secret, true).build();
      etcdctl.addToEnv(new EnvVar(name, null, optional));
    }
  }

  static PodSpec startingWith(ContainerBuilder first, TaskPod pod) {
    VolumeMount scratch = pod.scratch(TaskPaths.SCRATCH);
    pod.spec().editFirstContainer().addToVolumeMounts(scratch).endContainer();
    return pod.spec().addToInitContainers(first.addToVolumeMounts(scratch).build()).build();
  }

  /** How far a pod has replayed a log; empty if it has not, or not yet. */
  public static Optional<Replayed> replayed(Pod pod) {
    String container = RestorePod.topsUp(pod) ? TaskCommands.TOP_UP : TaskCommands.FETCH_BACKUP;
    try {
      return TaskJson.read(TaskResult.messageOf(pod, container), FetchResult.class).replayed();
    } catch (IOException noResult) {
      return Optional.empty();
    }
  }

  /** Where a pod has ended that found no log after its backup; empty if it has fetched none. */
  public static Optional<Replayed> withoutLog(Pod pod) {
    try {
      return Optional.of(new Replayed(fetched(pod).revision(), Optional.empty(), Optional.empty()));
    } catch (IOException noResult) {
      return Optional.empty();
    }
  }

  /**
   * @throws IOException if the pod has fetched no backup, or not yet
   */
  static BackupDescription fetched(Pod pod) throws IOException {
    return TaskJson.read(
        TaskResult.messageOf(pod, TaskCommands.FETCH_BACKUP), BackupDescription.class);
  }
}
