package dev.requorum.operator.backup;

import dev.requorum.backup.BackupCommands;
import dev.requorum.backup.BackupOrder;
import dev.requorum.backup.Destination;
import dev.requorum.backup.Json;
import dev.requorum.backup.Workplace;
import dev.requorum.fabric8.internal.EtcdContainer;
import dev.requorum.fabric8.internal.OneRun;
import dev.requorum.fabric8.internal.TaskPod;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.objects.EtcdTls;
import dev.requorum.operator.objects.Ownership;
import dev.requorum.operator.objects.PodDefaults;
import dev.requorum.operator.spec.BackupAsked;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The pod that makes a backup. It saves a snapshot, restores it, lets an etcd serve the result, and
 * compares that with the members. Only then it stores the snapshot. All of this runs once, with the
 * cluster's own image of etcd, in scratch space.
 */
record BackupPod(EtcdCluster cluster, BackupAsked asked, BackupMembers members, Instant now) {

  private static final List<String> CONTAINERS =
      List.of("save", "restore", "etcd", BackupCommands.MAKE);
  private static final List<String> STEPS =
      List.of(
          "saving a snapshot",
          "restoring it",
          "starting etcd with it",
          "comparing it with the members, and storing it");
  private static final String RESTORED = "--data-dir=" + Workplace.POD.scratch() + "/restored";
  private static final long SHORTEST_LIMIT_SECONDS = 3600;

  /** The name of the pod, and of the Secret with which it speaks to members over TLS. */
  static String name(EtcdCluster cluster) {
    return cluster.name() + "-backup";
  }

  /** What the pod does, in words; empty if it has not started. */
  static Optional<String> step(Pod pod) {
    return OneRun.started(pod).stream()
        .map(CONTAINERS::indexOf)
        .filter(step -> step >= 0) // others may be injected
        .max(Integer::compare)
        .map(last -> "step %d of %d: %s".formatted(last + 1, STEPS.size(), STEPS.get(last)));
  }

  Pod build(StatefulSet live, String operatorImage) {
    PodSpec template = live.getSpec().getTemplate().getSpec();
    TaskPod pod = new TaskPod(template);
    VolumeMount scratch = SnapshotFetch.scratch(pod);
    boolean tls = "https".equals(members.source().getScheme());
    String url = members.source().getScheme() + "://127.0.0.1:" + Workplace.PORT;
    ContainerBuilder save = SnapshotFetch.save(pod, members.source().toString(), tls);
    save.withVolumeMounts(scratch);
    ContainerBuilder restore = pod.etcd("restore", "etcdutl").withVolumeMounts(scratch);
    restore.withArgs("snapshot", "restore", Workplace.POD.snapshot().toString(), RESTORED);
    ContainerBuilder etcd =
        pod.etcd("etcd", "etcd")
            .withRestartPolicy("Always") // a sidecar, which ends with the last container
            .withArgs(RESTORED, "--listen-client-urls=" + url, "--advertise-client-urls=" + url)
            .addToArgs("--unsafe-no-fsync")
            .withVolumeMounts(scratch);
    ContainerBuilder store =
        store(pod, operatorImage, EtcdContainer.of(live).imageTag().orElse(""));
    if (tls) {
      pod.spec().addAllToVolumes(EtcdTls.volumes(cluster));
      etcd.addAllToArgs(EtcdTls.clientArgs().toList()).addAllToVolumeMounts(EtcdTls.mounts());
      var identity = pod.secret("client", name(cluster), Workplace.POD.certificates().toString());
      save.addToVolumeMounts(identity);
      store.addToVolumeMounts(identity);
    }
    pod.spec()
        .withActiveDeadlineSeconds(Math.max(2 * asked.every().toSeconds(), SHORTEST_LIMIT_SECONDS))
        .withNodeSelector(template.getNodeSelector())
        .withAffinity(PodDefaults.affinity(Ownership.selector(cluster)))
        .withInitContainers(save.build(), restore.build(), etcd.build())
        .withContainers(store.addToVolumeMounts(scratch).build());
    ObjectMeta metadata = Ownership.metadata(cluster, name(cluster));
    metadata.setLabels(TaskPod.labels("backup", cluster.name()));
    return new PodBuilder().withMetadata(metadata).withSpec(pod.spec().build()).build();
  }

  private ContainerBuilder store(TaskPod pod, String image, String version) {
    BucketAccess bucket = new BucketAccess(asked.destination());
    Destination to = bucket.destination();
    BackupOrder order =
        new BackupOrder(
            cluster.ref(), cluster.uid(), now, version, asked.retention(), members.all(), to);
    return bucket.container(pod, image, BackupCommands.MAKE, Json.write(order));
  }
}
