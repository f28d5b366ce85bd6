package dev.requorum.fabric8.backup;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.Causes;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.objects.Pods;
import dev.requorum.fabric8.task.Task;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.fabric8.task.TaskResult;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.keys.KeyOrder;
import dev.requorum.ports.keys.KeyPlan;
import dev.requorum.ports.keys.KeyPod;
import dev.requorum.ports.keys.KeyReport;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.KnownStarts;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TaskPaths;
import dev.requorum.ports.task.TimelineStart;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The pod of one request for keys. It belongs to the request, so deleting that ends it. Methods
 * throw {@link dev.requorum.ports.PortFailure} if a request to Kubernetes fails.
 *
 * <p>RBAC: {@code statefulsets} (apps) get; {@code pods} get, create, delete; {@code secrets} get,
 * create; {@code events} list.
 *
 * @param image the operator's
 */
public record KeyRestorePod(
    ApiServer api, String image, ClusterRef cluster, OwnerReference request) {
  private static final String TIMELINE = "operator.etcd.io/timeline";
  private static final Duration LIMIT = Duration.ofHours(6);
  private static final Duration TO_ANSWER = Duration.ofSeconds(2);
  private static final int UID_DIGITS = 7;

  /** Where the keys come from. */
  public record Source(
      BackupPodSettings settings,
      BackupRecord backups,
      List<TimelineStart> starts,
      Moment moment) {}

  public String name() {
    return Task.KEY_RESTORE.podName(cluster.name())
        + "-"
        + request.getUid().substring(0, UID_DIGITS);
  }

  public Optional<KeyPod> find() {
    return pod()
        .map(
            pod ->
                new KeyPod(
                    pod.getMetadata().getUid(),
                    Instant.parse(pod.getMetadata().getCreationTimestamp()),
                    pod.getMetadata().getAnnotations().getOrDefault(TIMELINE, ""),
                    state(pod)));
  }

  private Optional<Pod> pod() {
    return owned().find(request, "restore keys");
  }

  private KeyPod.State state(Pod pod) {
    TaskResult run = TaskResult.of(pod);
    return switch (run.state()) {
      case SUCCEEDED -> result(run);
      case FAILED ->
          switch (run.exitCode().orElse(TaskCommands.INTERRUPTED)) {
            case 1, TaskCommands.DAMAGED, TaskCommands.MISSING, TaskCommands.NEVER_BACKED_UP ->
                new KeyPod.Refused(run.failure());
            default -> new KeyPod.Died(run.failure());
          };
      case STALLED, UNDER_WAY -> underWay(pod);
    };
  }

  private static KeyPod.State result(TaskResult run) {
    try {
      return new KeyPod.Planned(TaskJson.read(run.result(), KeyReport.class));
    } catch (IOException e) {
      return new KeyPod.Died("it does not say what it has written");
    }
  }

  private KeyPod.State underWay(Pod pod) {
    if (pod.isMarkedForDeletion()) {
      return new KeyPod.Died("it was deleted");
    }
    if (ApiServer.fact(() -> permit(pod).isEmpty()).value().orElse(false)) {
      return new KeyPod.Died("its Secret is missing");
    }
    if (!TaskResult.runs(pod) || Pods.status(pod).getPodIP() == null) {
      return new KeyPod.Starting(new ClusterReader(api, cluster).startTrouble(pod));
    }
    return ask(pod, Map.of());
  }

  private static KeyPod.State ask(Pod pod, Map<String, String> headers) {
    try {
      KeyReport[] said = PodReport.of(pod, KeyReport[].class, TO_ANSWER, headers);
      return said.length == 0 ? new KeyPod.Reading(Optional.empty()) : new KeyPod.Planned(said[0]);
    } catch (IOException e) {
      return new KeyPod.Reading(
          Optional.of(
              "it does not answer at port %d: %s"
                  .formatted(TaskPaths.LOG_PORT, Causes.quote(String.valueOf(e.getMessage())))));
    }
  }

  private Optional<String> permit(Pod pod) {
    return ClientSecret.read(api, pod, TaskPaths.PERMIT);
  }

  /** Tells the pod with this uid to write. It may not hear that. */
  public void letWrite(String uid) {
    pod()
        .filter(pod -> pod.getMetadata().getUid().equals(uid))
        .ifPresent(pod -> permit(pod).ifPresent(word -> ask(pod, Map.of(TaskPaths.PERMIT, word))));
  }

  /**
   * @param login the files with which it logs in; empty for those of the settings
   */
  public Outcome start(
      KeyOrder order, Source source, String timeline, Optional<Map<String, String>> login) {
    StatefulSet members = new ClusterReader(api, cluster).statefulSet().orElse(null);
    if (members == null) {
      return Outcome.refused("StatefulSet %s does not exist".formatted(cluster));
    }
    Map<String, String> files = new TreeMap<>(login.orElseGet(source.settings()::clientFiles));
    files.put(TaskPaths.PERMIT, UUID.randomUUID().toString());
    return owned()
        .create(
            Map.of(TIMELINE, timeline),
            spec(order, source, members.getSpec().getTemplate().getSpec()),
            request,
            source.settings().metadata(),
            () -> files);
  }

  private PodSpec spec(KeyOrder order, Source source, PodSpec members) {
    BackupPodSettings settings = source.settings();
    var bucket = new BucketAccess(settings.destination());
    var keys = BackupFiles.mounted(settings.files().keySecretsOf(source.backups()));
    Moment moment =
        order
            .approved()
            .map(plan -> new Moment(Optional.empty(), OptionalLong.of(plan.revision())))
            .orElse(source.moment());
    var fetch =
        new FetchOrder(
            bucket.destination(),
            order.approved().map(KeyPlan::file),
            Optional.of(cluster),
            Optional.empty(),
            EtcdContainer.of(members.getContainers()).imageTag().orElse(""),
            Optional.empty(),
            keys,
            Optional.of(moment));
    TaskPod pod = Task.KEY_RESTORE.draft(members);
    ContainerBuilder container =
        bucket.container(
            pod,
            image,
            TaskCommands.RESTORE_KEYS,
            TaskJson.write(
                new KeyOrder.WithSource(
                    order, fetch, new KnownStarts(source.starts(), settings.files().logged()))));
    BackupFiles.mount(keys, pod, container);
    if (keys.isEmpty()) {
      container.addToEnv(BackupPod.HOT_LOOPS);
    }
    container.addToVolumeMounts(
        pod.scratch(TaskPaths.SCRATCH), ClientSecret.mount(pod, name() + "-" + UUID.randomUUID()));
    return new ScratchSpace(api, cluster, settings.scratch(), settings.metadata())
        .provide(
            pod.spec()
                .withAffinity(settings.affinity().orElse(null))
                .withActiveDeadlineSeconds(LIMIT.toSeconds())
                .withContainers(container.build())
                .build(),
            2 * settings.scratch().largestDatabase());
  }

  public void discard(String uid) {
    owned().discard(uid);
  }

  /** Discards whichever pod the request has. */
  public void discardAny() {
    pod().ifPresent(pod -> discard(pod.getMetadata().getUid()));
  }

  private OwnedPod owned() {
    return new OwnedPod(api, cluster, Task.KEY_RESTORE, name());
  }
}
