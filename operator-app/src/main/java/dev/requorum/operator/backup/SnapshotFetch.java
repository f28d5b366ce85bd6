package dev.requorum.operator.backup;

import com.google.common.base.Strings;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.operator.api.BootstrapSpec;
import dev.requorum.operator.api.DestinationSpec;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.ClaimRoom;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TaskPaths;
import dev.requorum.programs.backup.Json;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSourceBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Adds a first container to the pod of a restore, which puts a snapshot into scratch space.
 *
 * @param image the operator's
 * @param room a larger file is refused
 */
record SnapshotFetch(String image, EtcdCluster cluster, PodSpec restore, Optional<ClaimRoom> room) {

  /** Copies of volumes need nothing: they are on the claim already. */
  PodSpec of(BootstrapSpec source) {
    if (source.snapshot != null) {
      return ofFile(source.snapshot.destination, source.snapshot.file);
    }
    if (source.backup != null) {
      return ofBackup(source.backup);
    }
    return source.etcd == null ? restore : ofEtcd(source.etcd);
  }

  /** Without a destination, the file is where the cluster's own backups are. */
  PodSpec ofFile(@Nullable DestinationSpec destination, String file) {
    return ofBucket(destination, Optional.of(file), Optional.empty(), Optional.empty());
  }

  private PodSpec ofBackup(BootstrapSpec.FromBackup from) {
    String namespace = Strings.isNullOrEmpty(from.namespace) ? cluster.namespace() : from.namespace;
    Optional<ClusterRef> original = Optional.of(new ClusterRef(namespace, from.cluster));
    Optional<Instant> before = Optional.ofNullable(from.before).map(Instant::parse);
    return ofBucket(from.destination, Optional.empty(), original, before);
  }

  private PodSpec ofBucket(
      @Nullable DestinationSpec given,
      Optional<String> file,
      Optional<ClusterRef> original,
      Optional<Instant> before) {
    var bucket = new BucketAccess(given == null ? cluster.getSpec().backup.destination : given);
    String version = EtcdContainer.of(restore.getContainers()).imageTag().orElse("");
    var order = new FetchOrder(bucket.destination(), file, original, before, version, room);
    TaskPod pod = TaskPod.copyOf(restore);
    return startingWith(
        bucket.container(pod, image, TaskCommands.FETCH_BACKUP, Json.write(order)), pod);
  }

  /** With the cluster's own etcdctl, which older versions of etcd answer, too. */
  private PodSpec ofEtcd(BootstrapSpec.FromEtcd from) {
    TaskPod pod = TaskPod.copyOf(restore);
    String url = from.endpoints.get(0);
    ContainerBuilder save = save(pod, url, from.secretRef != null && url.startsWith("https:"));
    if (from.secretRef != null) {
      String secret = from.secretRef.getName();
      var keys = pod.secret("source-keys", secret, TaskPaths.CERTIFICATES);
      save.withVolumeMounts(url.startsWith("https:") ? List.of(keys) : List.of());
      for (String name : List.of("ETCDCTL_USER", "ETCDCTL_PASSWORD")) {
        var optional = new EnvVarSourceBuilder().withNewSecretKeyRef(name, secret, true).build();
        save.addToEnv(new EnvVar(name, null, optional));
      }
    }
    return startingWith(save, pod);
  }

  private static PodSpec startingWith(ContainerBuilder first, TaskPod pod) {
    pod.spec().editFirstContainer().addToVolumeMounts(scratch(pod)).endContainer();
    return pod.spec().addToInitContainers(first.addToVolumeMounts(scratch(pod)).build()).build();
  }

  /** A container that saves a snapshot of an etcd. The caller adds the mounts. */
  static ContainerBuilder save(TaskPod pod, String url, boolean withCertificates) {
    ContainerBuilder save =
        pod.etcd("save", "etcdctl").withArgs("--endpoints=" + TaskPod.literal(url));
    if (withCertificates) {
      for (String option : List.of("--cacert=%s/ca.crt", "--cert=%s/tls.crt", "--key=%s/tls.key")) {
        save.addToArgs(option.formatted(TaskPaths.CERTIFICATES));
      }
    }
    return save.addToArgs("snapshot", "save", TaskPaths.SNAPSHOT);
  }

  /** Where all containers of a pod find the snapshot. */
  static VolumeMount scratch(TaskPod pod) {
    return pod.scratch(TaskPaths.SCRATCH);
  }
}
