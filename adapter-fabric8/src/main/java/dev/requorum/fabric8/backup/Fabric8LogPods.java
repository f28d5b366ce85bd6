package dev.requorum.fabric8.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.Causes;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.Pods;
import dev.requorum.fabric8.task.Task;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.fabric8.task.TaskResult;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.LogGap;
import dev.requorum.ports.backup.LogOrder;
import dev.requorum.ports.backup.LogPod;
import dev.requorum.ports.backup.LogPods;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.ports.kubernetes.RestoreView.State;
import dev.requorum.ports.task.KnownStarts;
import dev.requorum.ports.task.LogReport;
import dev.requorum.ports.task.LogReportWithGap;
import dev.requorum.ports.task.ShipOrder;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TaskPaths;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Stores each log with a pod {@code <name>-log}, and asks it over HTTP how far it is.
 *
 * <p>RBAC: that of {@link Fabric8BackupPods}; {@code pods} list, which is optional.
 */
public final class Fabric8LogPods implements LogPods {
  private static final String TIMELINE = "operator.etcd.io/timeline";
  private static final String MEMBERS = "operator.etcd.io/members";
  private static final String URLS = "operator.etcd.io/client-urls";
  private static final String MADE_FOR = "operator.etcd.io/log-hash";
  private static final Duration LIMIT = Duration.ofSeconds(2);

  /**
   * The pod runs for hours and keeps little. So its heap follows what it needs, and Java's second
   * compiler stays off, also for encryption. glibc would keep freed memory for each thread.
   */
  private static final List<EnvVar> LITTLE_MEMORY =
      List.of(
          TaskPod.variable(
              "_JAVA_OPTIONS", "-Xms16m -Xmn4m -XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=20"),
          TaskPod.variable("MALLOC_ARENA_MAX", "1"));

  private final ApiServer api;
  private final String image;
  private final BackupPodSettings settings;
  private final Duration every;
  private final InstantSource clock;

  /** For the cluster that has these settings. The pods run Requorum's image. */
  public Fabric8LogPods(
      KubernetesClient client,
      String image,
      BackupPodSettings settings,
      Duration every,
      InstantSource clock) {
    this.api = new ApiServer(client);
    this.image = image;
    this.settings = settings;
    this.every = every;
    this.clock = clock;
  }

  /** Those of its pod. */
  public static Map<String, String> labels(ClusterRef cluster) {
    return Task.LOG.labels(cluster);
  }

  @Override
  public Optional<LogPod> find(ClusterRef cluster) {
    return owned(cluster).find(settings.owner(), "store the log").map(pod -> view(cluster, pod));
  }

  private OwnedPod owned(ClusterRef cluster) {
    return new OwnedPod(api, cluster, Task.LOG);
  }

  private LogPod view(ClusterRef cluster, Pod pod) {
    TaskResult run = TaskResult.of(pod);
    List<String> displaced = owned(cluster).launcher().displacedBy(pod);
    LogPod.State state = LogPod.State.UNDER_WAY;
    Fact<LogReportWithGap> report;
    if (run.state() != State.UNDER_WAY && run.state() != State.STALLED) {
      state =
          run.exitCode().equals(OptionalInt.of(TaskCommands.LOG_ENDED))
              ? LogPod.State.LOG_ENDED
              : LogPod.State.GONE;
      report = Fact.unknown(Causes.quote(run.failure()));
    } else if (pod.isMarkedForDeletion()) {
      state = LogPod.State.GONE;
      report = Fact.unknown("its pod was deleted");
    } else if (displaced.contains(Task.RESTORE.podName(cluster.name()))) {
      // An outdated pod would stay until there is a quorum, which needs the restore.
      state = LogPod.State.GONE;
      report = Fact.unknown("its pod makes room for the restore");
    } else if (TaskResult.runs(pod) && Pods.status(pod).getPodIP() != null) {
      report = ask(pod);
    } else {
      ClientSecret.create(api, pod, settings);
      report =
          Fact.unknown(
              "its pod does not start: "
                  + new ClusterReader(api, cluster).startTrouble(pod).orElse(run.why()));
    }
    Map<String, String> notes = pod.getMetadata().getAnnotations();
    return new LogPod(
            pod.getMetadata().getUid(),
            Instant.parse(pod.getMetadata().getCreationTimestamp()),
            notes.getOrDefault(TIMELINE, ""),
            Set.copyOf(Splitter.on(',').splitToList(notes.getOrDefault(MEMBERS, ""))),
            !hash().equals(notes.get(MADE_FOR)) || !displaced.isEmpty(),
            state,
            report.map(LogReportWithGap::progress))
        .withClientUrls(
            Splitter.on(',').splitToStream(notes.getOrDefault(URLS, "")).map(URI::create).toList())
        .withGap(report.value().flatMap(LogReportWithGap::gap));
  }

  private Fact<LogReportWithGap> ask(Pod pod) {
    Instant asked = clock.instant();
    try {
      var said = PodReport.of(pod, LogReportWithGap.class, LIMIT);
      UnaryOperator<LogProgress> heard =
          one -> quoted(new LogReport(said.at(), one).askedAt(asked));
      return Fact.known(
          new LogReportWithGap(
              asked,
              heard.apply(said.progress()),
              said.gap()
                  .map(
                      gap ->
                          new LogGap(
                              gap.last(), Causes.quote(gap.why()), heard.apply(gap.since())))));
    } catch (IOException e) {
      return Fact.unknown(
          "its pod does not answer at port %d: %s"
              .formatted(TaskPaths.LOG_PORT, Causes.quote(String.valueOf(e.getMessage()))));
    }
  }

  private static LogProgress quoted(LogProgress said) {
    return new LogProgress(
        said.revision(),
        said.completeAt(),
        said.revisionOfUsers(),
        said.trouble().map(Causes::quote));
  }

  /**
   * Of all that a pod is made from, but for its order, which the core compares, and for what it
   * takes from the pod of a member, which can wait for the next pod. The token is another one each
   * time, but its header names the key.
   */
  private String hash() {
    var certificates =
        settings
            .tls()
            .flatMap(tls -> tls.clientFiles().get())
            .map(files -> files.get("tls.crt") + files.get("ca.crt"));
    List<Object> parts =
        List.of(
            image,
            every,
            TaskJson.write(settings.destination()),
            settings.files(),
            settings.affinity().map(TaskJson::write),
            new TreeMap<>(settings.metadata().labels()),
            new TreeMap<>(settings.metadata().annotations()),
            certificates,
            settings.token().get().map(token -> token.replaceFirst("(?s)[.].*", "")));
    return Hashing.sha256().hashString(parts.toString(), UTF_8).toString();
  }

  @Override
  public Outcome start(ClusterRef cluster, LogOrder order) {
    String first = order.members().keySet().iterator().next();
    Pod member =
        api.find(Pod.class, cluster.namespace(), first)
            .orElseThrow(() -> new PortFailure("store the log", first + " has no pod"));
    Map<String, String> annotations =
        Map.of(
            TIMELINE,
            order.timeline(),
            MEMBERS,
            String.join(",", order.members().keySet()),
            URLS,
            Joiner.on(',').join(order.members().values()),
            MADE_FOR,
            hash());
    return owned(cluster).create(annotations, spec(cluster, order, member.getSpec()), settings);
  }

  private PodSpec spec(ClusterRef cluster, LogOrder order, PodSpec member) {
    TaskPod pod = Task.LOG.draft(member);
    BucketAccess bucket = new BucketAccess(settings.destination());
    var key = BackupFiles.mounted(settings.files().keySecret().stream().toList());
    var ship =
        new ShipOrder(
            cluster,
            order.timeline(),
            order.clusterId(),
            order.after(),
            order.every(),
            order.members(),
            bucket.destination(),
            settings.files().compression(),
            key.stream().findAny());
    ContainerBuilder container =
        bucket.container(
            pod,
            image,
            TaskCommands.SHIP_LOG,
            TaskJson.writeBoth(ship, new KnownStarts(order.start().stream().toList(), true)));
    BackupFiles.mount(key, pod, container);
    container.removeFromEnv(BackupPod.FULL_COMPILER).addAllToEnv(LITTLE_MEMORY);
    if (!settings.clientFiles().isEmpty()) {
      container.addToVolumeMounts(ClientSecret.mount(pod, owned(cluster).name(), order.at()));
    }
    return pod.spec()
        .withAffinity(settings.affinity().orElse(null))
        .withContainers(container.build())
        .build();
  }

  @Override
  public void discard(ClusterRef cluster, String uid) {
    owned(cluster).discard(uid);
  }
}
