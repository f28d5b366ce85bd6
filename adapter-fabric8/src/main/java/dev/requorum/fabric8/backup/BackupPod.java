package dev.requorum.fabric8.backup;

import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.spec.BackupPlaces;
import dev.requorum.fabric8.task.Task;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.backup.BackupOrder;
import dev.requorum.ports.backup.LogCheck;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.ProofOrder;
import dev.requorum.ports.task.SaveOrder;
import dev.requorum.ports.task.StoreOrder;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TaskPaths;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the pod that makes a backup. It saves a snapshot, compares it with the members, restores
 * it, and lets an etcd serve the result. Only then it stores the snapshot. All of this runs once,
 * with the cluster's own image of etcd, in scratch space.
 *
 * @param image the operator's
 */
record BackupPod(ClusterRef cluster, String image, BackupPodSettings settings, BackupOrder order) {

  /** In the order in which they start. */
  static final List<String> CONTAINERS =
      List.of("save", "restore", "etcd", TaskCommands.MAKE_BACKUP);

  /** Says which requests a pod is for, by their ids. */
  static final String REQUESTS = "operator.etcd.io/requested-by";

  /** Says where a pod stores its backup. The manifest may name another place before it ends. */
  static final String PLACE = "operator.etcd.io/destination";

  /** Names the Secret with the key of its backup, which the manifest may change, too. */
  static final String KEY_SECRET = "operator.etcd.io/key-secret";

  private static final String RESTORED = "--data-dir=" + TaskPaths.SCRATCH + "/restored";

  /**
   * With the image's options alone, Java decrypts 20 MB a second instead of 500. A member cannot
   * reuse its pages until its snapshot is read.
   */
  static final EnvVar FULL_COMPILER = new EnvVar("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=4", null);

  /**
   * The second compiler only for the hottest loops, such as that of SHA-256. On the code of the
   * start, it would spend as much time as it saves on a gigabyte.
   */
  static final EnvVar HOT_LOOPS =
      new EnvVar(
          "_JAVA_OPTIONS",
          FULL_COMPILER.getValue()
              + " -XX:Tier4InvocationThreshold=300000 -XX:Tier4MinInvocationThreshold=30000"
              + " -XX:Tier4CompileThreshold=1000000 -XX:Tier4BackEdgeThreshold=3000000",
          null);

  private static final long WORTH_COMPILING = 256L << 20;

  /** For the pod of the log to upload a segment, also if it has just been replaced. */
  private static final Duration UPLOAD = Duration.ofSeconds(30);

  /** Kubernetes takes annotations of 256 KB. */
  private static final int MOST_REQUESTS = 5000;

  Map<String, String> annotations() {
    Map<String, String> annotations = new TreeMap<>(Map.of(PLACE, order.place().access()));
    settings.files().keySecret().ifPresent(name -> annotations.put(KEY_SECRET, name));
    if (!order.requests().isEmpty()) {
      annotations.put(
          REQUESTS, String.join(",", order.requests().stream().limit(MOST_REQUESTS).toList()));
    }
    return annotations;
  }

  /**
   * @param member the pod of the preferred member. No pod may have started with the template of the
   *     StatefulSet yet
   */
  PodSpec spec(Pod member) {
    TaskPod pod = Task.BACKUP.draft(member.getSpec());
    VolumeMount scratch = pod.scratch(TaskPaths.SCRATCH);
    var from = new SaveOrder(cluster, order.voters(), order.sources());
    ContainerBuilder save =
        pod.operator(image, List.of(TaskCommands.SAVE_SNAPSHOT, TaskJson.write(from)));
    save.withName("save").withVolumeMounts(scratch);
    ContainerBuilder restore = pod.etcd("restore", "etcdutl").withVolumeMounts(scratch);
    restore.withArgs("snapshot", "restore", TaskPaths.SNAPSHOT, RESTORED);
    ContainerBuilder etcd = etcd(pod).withVolumeMounts(scratch);
    ContainerBuilder store = store(pod, EtcdContainer.of(member).imageTag().orElse(""));
    if (isOverTls()) {
      BackupPodSettings.Tls tls = settings.tls().orElseThrow();
      pod.spec().addAllToVolumes(tls.volumes());
      etcd.addAllToArgs(tls.args()).addAllToVolumeMounts(tls.mounts());
      save.addToEnv(FULL_COMPILER);
    }
    if (isOverTls() || settings.token().get().isPresent()) {
      var identity = ClientSecret.mount(pod, Task.BACKUP.podName(cluster.name()), order.at());
      save.addToVolumeMounts(identity);
      store.addToVolumeMounts(identity);
    }
    return pod.spec()
        .withActiveDeadlineSeconds(order.limit().toSeconds())
        .withAffinity(settings.affinity().orElse(null))
        .withInitContainers(save.build(), restore.build(), etcd.build())
        .withContainers(store.addToVolumeMounts(scratch).build())
        .build();
  }

  boolean isOverTls() {
    return "https".equals(order.sources().values().iterator().next().getScheme());
  }

  private ContainerBuilder etcd(TaskPod pod) {
    String url = (isOverTls() ? "https" : "http") + "://127.0.0.1:" + TaskPaths.RESTORED_PORT;
    return pod.etcd("etcd", "etcd")
        .withRestartPolicy("Always") // a sidecar, which ends with the last container
        .withArgs(RESTORED, "--listen-client-urls=" + url, "--advertise-client-urls=" + url)
        .addToArgs("--unsafe-no-fsync");
  }

  private ContainerBuilder store(TaskPod pod, String etcdVersion) {
    BucketAccess bucket =
        new BucketAccess(BackupPlaces.reaching(order.place(), settings.destination()));
    Optional<String> key = settings.files().keySecret();
    Optional<String> formerKey = order.logCheck().flatMap(check -> check.former().keySecret());
    var keys = BackupFiles.mounted(settings.files().keySecretsWith(formerKey.stream()));
    var store =
        new StoreOrder(
            cluster,
            settings.owner().getUid(),
            order.at(),
            etcdVersion,
            order.retention(),
            order.sources(),
            bucket.destination(),
            settings.files().compression(),
            key.map(any -> keys.get(0)),
            order.timeline().filter(any -> settings.files().logged()),
            order.logCheck().map(check -> proof(check, keys)));
    ContainerBuilder container =
        bucket.container(pod, image, TaskCommands.MAKE_BACKUP, TaskJson.write(store));
    BackupFiles.mount(keys, pod, container);
    if (keys.isEmpty() && order.databaseBytes() >= WORTH_COMPILING) {
      container.addToEnv(HOT_LOOPS);
    }
    return container;
  }

  /**
   * The backup is on record only when its pod has ended, so the proof gets a quarter of the time.
   */
  private ProofOrder proof(LogCheck check, List<Destination.MountedSecret> keys) {
    return new ProofOrder(
        check.former().backup().name(),
        check.former().backup().revision(),
        check.stored(),
        check.every().plus(UPLOAD),
        order.limit().dividedBy(4),
        keys);
  }
}
