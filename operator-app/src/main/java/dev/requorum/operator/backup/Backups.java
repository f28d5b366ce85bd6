package dev.requorum.operator.backup;

import static dev.requorum.operator.status.Finding.Type.BACKED_UP;

import dev.requorum.core.engine.Turn;
import dev.requorum.fabric8.BackupSource;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.jetcd.TlsIdentities;
import dev.requorum.operator.api.DestinationSpec;
import dev.requorum.operator.api.EtcdBackup;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.objects.ClusterApi;
import dev.requorum.operator.objects.Ownership;
import dev.requorum.operator.spec.BackupAsked;
import dev.requorum.operator.status.StatusReport;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.task.ClaimRoom;
import dev.requorum.ports.task.TaskCommands;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Makes the backups of all clusters, and offers the last ones to a rebuild. The operator never
 * opens a bucket itself, because only the pod may have the rights. Methods throw {@link
 * PortFailure} if a request failed.
 *
 * <p>RBAC: {@code pods} get, create, delete; {@code secrets} create; {@code events} list; {@code
 * statefulsets}, {@code etcdclusters}, {@code etcdbackups} get; {@code etcdbackups/status} patch.
 */
public final class Backups implements BackupSource {

  private final ApiServer api;
  private final String image;
  private final TlsIdentities identities;
  private final InstantSource clock;
  private final BackupRequests requests;

  /** Pods run the operator's image, and speak to members over TLS with the operator's identity. */
  public Backups(
      KubernetesClient client, String image, TlsIdentities identities, InstantSource clock) {
    this.api = new ApiServer(client);
    this.image = image;
    this.identities = identities;
    this.clock = clock;
    this.requests = new BackupRequests(client);
  }

  /** When the newest backup was taken; empty if there is none. */
  public static Optional<Instant> takenAt(EtcdCluster cluster) {
    return BackupRecord.of(cluster).takenAt();
  }

  /** How many tries failed since then. */
  public static int failures(EtcdCluster cluster) {
    return BackupRecord.of(cluster).failures();
  }

  /** Whether the newest backup did. False while backups are off, since none would correct it. */
  public static boolean foundCorruptMember(EtcdCluster cluster) {
    boolean on = cluster.getSpec() != null && cluster.getSpec().backup != null;
    return on && BackupRecord.of(cluster).foundCorruptMember();
  }

  /** Whether there should be a newer backup, by the time of the newest one. */
  public static boolean isOverdue(EtcdCluster cluster, Instant now) {
    var age =
        BackupAsked.by(cluster).map(asked -> BackupRecord.of(cluster).age(cluster, asked.every()));
    return age.filter(known -> known.isOverdue(now)).isPresent();
  }

  /**
   * Watches the EtcdBackups in these namespaces, or else in all, as soon as that is possible: while
   * only the operator is upgraded, their definition and the rights are missing. Returns at once.
   */
  public void watch(Set<String> namespaces, Function<Reconciler<EtcdBackup>, Operator> controller) {
    requests.watch(namespaces, () -> controller.apply(requests));
  }

  public void stopWatching() {
    requests.stopWatching();
  }

  /** Starts a round of each cluster that an EtcdBackup names. */
  public EventSource<?, EtcdCluster> rounds() {
    return requests.rounds;
  }

  /** Whether {@link #tend} should be called, though no object of the cluster has changed. */
  public boolean isDue(EtcdCluster cluster) {
    BackupAsked asked = BackupAsked.by(cluster).orElse(null);
    if (asked == null) {
      return false;
    }
    BackupRecord record = BackupRecord.of(cluster);
    Instant now = now();
    return requests.exist(cluster.ref())
        || record.isDue(now)
        || !BACKED_UP
            .reasonIn(cluster)
            .equals(Optional.of(record.finding(cluster, asked.every(), now).reason()));
  }

  /** Whether the cluster has a StatefulSet of its own. */
  public boolean hasMembers(EtcdCluster cluster) {
    var set = new ClusterApi(api, cluster).statefulSet();
    return set.filter(found -> Ownership.isOwned(cluster, found)).isPresent();
  }

  /** Does what is due after a turn of the engine. Returns whether a backup is under way. */
  public boolean tend(EtcdCluster cluster, Turn turn, StatusReport report) {
    return tend(cluster, () -> Optional.of(turn), report);
  }

  /**
   * The same without a turn.
   *
   * @param look asked only if the cluster has backups. Without a look, no backup begins
   */
  public boolean tend(EtcdCluster cluster, Supplier<Optional<Turn>> look, StatusReport report) {
    BackupPod pod = new BackupPod(new ClusterApi(api, cluster), image, identities);
    BackupRecord record = BackupRecord.of(cluster);
    Optional<BackupAsked> asked = BackupSettings.of(cluster);
    if (asked.isEmpty() && record.nextAt().isPresent()) {
      pod.find().ifPresent(pod.api()::deleteAtOnce);
    }
    return asked.isPresent()
        && new BackupRound(pod, requests, asked.get(), now(), record.copy(), report).run(look);
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }

  @Override
  public Optional<Backup> newest(ClusterRef cluster) {
    return all(cluster).stream().findFirst();
  }

  /** None while the manifest has no {@code spec.backup}. */
  @Override
  public List<Backup> all(ClusterRef cluster) {
    EtcdCluster stored = read(cluster);
    return destination(stored).isEmpty() ? List.of() : remembered(stored).all();
  }

  @Override
  public Map<String, String> copies(ClusterRef cluster) {
    EtcdCluster stored = read(cluster);
    return destination(stored).map(remembered(stored)::copies).orElse(Map.of());
  }

  @Override
  public Set<String> doubtful(ClusterRef cluster) {
    return remembered(read(cluster)).doubtful();
  }

  @Override
  public PodSpec fetching(ClusterRef cluster, String backup, PodSpec pod) {
    EtcdCluster stored = read(cluster);
    DestinationSpec manifest =
        destination(stored)
            .orElseThrow(() -> new PortFailure("fetch " + backup, "spec.backup was removed"));
    RememberedBackups.Source source = remembered(stored).source(backup, manifest);
    PodSpec fetching =
        new SnapshotFetch(image, stored, pod, Optional.empty())
            .ofFile(source.destination(), source.file());
    ScratchSpace scratch = new ScratchSpace(new ClusterApi(api, stored));
    return scratch.provide(
        fetching, remembered(stored).databaseBytes(source).orElseGet(scratch::largestDatabase));
  }

  @Override
  public Cause causeOf(int exitCode) {
    return switch (exitCode) {
      case TaskCommands.DAMAGED -> Cause.BACKUP_DAMAGED;
      case TaskCommands.MISSING -> Cause.BACKUP_MISSING;
      default -> Cause.OTHER;
    };
  }

  private static Optional<DestinationSpec> destination(EtcdCluster cluster) {
    return BackupSettings.of(cluster).map(BackupAsked::destination);
  }

  private static RememberedBackups remembered(EtcdCluster cluster) {
    return BackupRecord.of(cluster).remembered();
  }

  /** Lets a pod fetch what {@code spec.bootstrap} names before its container starts. */
  public PodSpec fetchingFirstData(PodSpec pod, EtcdCluster cluster, ClaimRoom room) {
    PodSpec fetching =
        new SnapshotFetch(image, cluster, pod, Optional.of(room)).of(cluster.getSpec().bootstrap);
    ScratchSpace scratch = new ScratchSpace(new ClusterApi(api, cluster));
    return scratch.provide(fetching, scratch.largestDatabase());
  }

  private EtcdCluster read(ClusterRef cluster) {
    return api.find(EtcdCluster.class, cluster.namespace(), cluster.name())
        .orElseThrow(() -> new PortFailure("read EtcdCluster " + cluster, "it does not exist"));
  }
}
