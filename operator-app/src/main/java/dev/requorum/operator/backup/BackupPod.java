package dev.requorum.operator.backup;

import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.fabric8.task.TaskResult;
import dev.requorum.jetcd.TlsIdentities;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.operator.api.EtcdBackup;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.objects.ClusterApi;
import dev.requorum.operator.objects.EtcdTls;
import dev.requorum.operator.objects.Ownership;
import dev.requorum.operator.objects.PodDefaults;
import dev.requorum.operator.spec.BackupAsked;
import dev.requorum.operator.spec.TaskPodsAsked;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.kubernetes.RestoreView.State;
import dev.requorum.ports.task.SaveOrder;
import dev.requorum.ports.task.StoreOrder;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TaskPaths;
import dev.requorum.programs.backup.Json;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The pod that makes a backup. It saves a snapshot, compares it with the members, restores it, and
 * lets an etcd serve the result. Only then it stores the snapshot. All of this runs once, with the
 * cluster's own image of etcd, in scratch space.
 *
 * @param image the operator's
 */
record BackupPod(ClusterApi api, String image, TlsIdentities identities) {

  private static final List<String> CONTAINERS =
      List.of("save", "restore", "etcd", TaskCommands.MAKE_BACKUP);
  private static final List<String> STEPS =
      List.of(
          "saving a snapshot, and comparing it with the members",
          "restoring it",
          "starting etcd with it",
          "storing it");
  private static final String RESTORED = "--data-dir=" + TaskPaths.SCRATCH + "/restored";
  private static final long SHORTEST_LIMIT_SECONDS = 3600;

  /**
   * With the image's options alone, Java decrypts 20 MB a second instead of 500. A member cannot
   * reuse its pages until its snapshot is read.
   */
  private static final EnvVar FULL_COMPILER =
      new EnvVar("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=4", null);

  /** The volume with the certificate for the members. */
  private static final String IDENTITY = "client";

  /** Says which EtcdBackups a pod is for, by their uids. */
  private static final String REQUESTS = "operator.etcd.io/requested-by";

  /** Says where a pod stores its backup. The manifest may name another place before it ends. */
  private static final String PLACE = "operator.etcd.io/destination";

  /** Kubernetes takes annotations of 256 KB. */
  private static final int MOST_REQUESTS = 5000;

  /** New nodes and volumes may take some minutes. */
  private static final Duration START_LIMIT = Duration.ofMinutes(5);

  /** The words say what a pod does or why it failed. If it succeeded, they are its result. */
  record Progress(State state, String words) {}

  EtcdCluster cluster() {
    return api.cluster();
  }

  private String name() {
    return cluster().name() + "-backup";
  }

  Optional<Pod> find() {
    Optional<Pod> pod = api.find(Pod.class, name());
    if (pod.isPresent() && !Ownership.isOwned(cluster(), pod.get())) {
      throw new PortFailure("make a backup", Ownership.nameTaken(pod.get()));
    }
    return pod;
  }

  void start(BackupAsked asked, BackupMembers members, List<EtcdBackup> requests, Instant now) {
    ObjectMeta metadata = Ownership.metadata(cluster(), name());
    metadata.setLabels(TaskPod.labels("backup", cluster().name()));
    metadata.getAnnotations().put(PLACE, BackupPlace.of(asked.destination()).toString());
    if (!requests.isEmpty()) {
      var uids = requests.stream().limit(MOST_REQUESTS).map(one -> one.getMetadata().getUid());
      metadata.getAnnotations().put(REQUESTS, String.join(",", uids.toList()));
    }
    // for the snapshot, and for the database that is restored from it
    long needed = 2 * members.databaseBytes();
    PodSpec spec = new ScratchSpace(api).provide(spec(asked, members, now), needed);
    TaskPodsAsked.by(cluster()).metadata().addTo(metadata, spec);
    Pod pod = new PodBuilder().withMetadata(metadata).withSpec(spec).build();
    var resource = api.server().client().resource(pod);
    identify(api.server().call("create " + Ownership.describe(pod), resource::create));
  }

  private PodSpec spec(BackupAsked asked, BackupMembers members, Instant now) {
    // not the template of the StatefulSet, with which no pod may have started yet
    Pod member =
        api.find(Pod.class, members.preferred())
            .orElseThrow(
                () -> new PortFailure("make a backup", members.preferred() + " has no pod"));
    PodSpec template = member.getSpec();
    TaskPod pod = new TaskPod(template);
    VolumeMount scratch = SnapshotFetch.scratch(pod);
    boolean tls = "https".equals(members.scheme());
    String url = members.scheme() + "://127.0.0.1:" + TaskPaths.RESTORED_PORT;
    var from = new SaveOrder(cluster().ref(), members.voters(), members.sources());
    ContainerBuilder save =
        pod.operator(image, List.of(TaskCommands.SAVE_SNAPSHOT, Json.write(from)));
    save.withName("save").withVolumeMounts(scratch);
    ContainerBuilder restore = pod.etcd("restore", "etcdutl").withVolumeMounts(scratch);
    restore.withArgs("snapshot", "restore", TaskPaths.SNAPSHOT, RESTORED);
    ContainerBuilder etcd =
        pod.etcd("etcd", "etcd")
            .withRestartPolicy("Always") // a sidecar, which ends with the last container
            .withArgs(RESTORED, "--listen-client-urls=" + url, "--advertise-client-urls=" + url)
            .addToArgs("--unsafe-no-fsync")
            .withVolumeMounts(scratch);
    BucketAccess bucket = new BucketAccess(asked.destination());
    String version = EtcdContainer.of(member).imageTag().orElse("");
    var to = bucket.destination();
    var order =
        new StoreOrder(
            cluster().ref(),
            cluster().uid(),
            now,
            version,
            asked.retention(),
            members.sources(),
            to);
    ContainerBuilder store =
        bucket.container(pod, image, TaskCommands.MAKE_BACKUP, Json.write(order));
    if (tls) {
      pod.spec().addAllToVolumes(EtcdTls.volumes(cluster()));
      etcd.addAllToArgs(EtcdTls.clientArgs().toList()).addAllToVolumeMounts(EtcdTls.mounts());
      // not the name of the pod, which the owner may have given to a Secret
      String secret = name() + "-" + now.getEpochSecond();
      var identity = pod.secret(IDENTITY, secret, TaskPaths.CERTIFICATES);
      save.addToVolumeMounts(identity).addToEnv(FULL_COMPILER);
      store.addToVolumeMounts(identity);
    }
    return pod.spec()
        .withActiveDeadlineSeconds(Math.max(2 * asked.every().toSeconds(), SHORTEST_LIMIT_SECONDS))
        .withNodeSelector(template.getNodeSelector())
        .withAffinity(PodDefaults.affinity(Ownership.selector(cluster())))
        .withInitContainers(save.build(), restore.build(), etcd.build())
        .withContainers(store.addToVolumeMounts(scratch).build())
        .build();
  }

  /** Empty for the pod of an earlier release. */
  static Optional<BackupPlace> place(Pod pod) {
    return BackupPlace.parse(pod.getMetadata().getAnnotations().getOrDefault(PLACE, ""));
  }

  static boolean isFor(EtcdBackup request, Pod pod) {
    String uids = pod.getMetadata().getAnnotations().getOrDefault(REQUESTS, "");
    return uids.contains(request.getMetadata().getUid());
  }

  /** A pod that cannot start has failed after some minutes. */
  Progress progress(Pod pod, Instant now) {
    TaskResult run = TaskResult.of(pod);
    if (run.state() != State.UNDER_WAY) {
      String words = run.state() == State.SUCCEEDED ? run.result() : run.failure();
      return new Progress(run.state(), words);
    }
    int last = TaskResult.started(pod).stream().mapToInt(CONTAINERS::indexOf).max().orElse(-1);
    if (last >= 0) { // other containers may be injected
      String step = "step %d of %d: %s".formatted(last + 1, STEPS.size(), STEPS.get(last));
      return new Progress(State.UNDER_WAY, step);
    }
    Instant latest = Instant.parse(pod.getMetadata().getCreationTimestamp()).plus(START_LIMIT);
    State troubled = now.isAfter(latest) ? State.FAILED : State.UNDER_WAY;
    return new ClusterReader(api.server(), cluster().ref())
        .startTrouble(pod)
        .map(trouble -> new Progress(troubled, "its pod does not start: " + trouble))
        .orElse(new Progress(State.UNDER_WAY, "its pod starts"));
  }

  /**
   * Gives a pod the operator's certificate, if members serve over TLS. It may read all data, so its
   * Secret is deleted with the pod.
   */
  void identify(Pod pod) {
    for (Volume volume : pod.getSpec().getVolumes()) {
      if (volume.getName().equals(IDENTITY)) {
        String secret = volume.getSecret().getSecretName();
        identities.find(cluster().ref()).ifPresent(own -> createSecret(secret, pod, own));
      }
    }
  }

  private void createSecret(String name, Pod pod, TlsIdentity own) {
    Secret secret = new Secret();
    secret.setMetadata(new ObjectMeta());
    secret.getMetadata().setNamespace(cluster().namespace());
    secret.getMetadata().setName(name);
    secret.addOwnerReference(pod);
    secret.setType("kubernetes.io/tls");
    secret.setStringData(
        Map.of("tls.crt", own.certificate(), "tls.key", own.key(), "ca.crt", own.trusted()));
    api.server().create("create " + Ownership.describe(secret), secret);
  }
}
