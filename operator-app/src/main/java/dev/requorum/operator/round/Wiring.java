package dev.requorum.operator.round;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.downgrade.DowngradeEngine;
import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.RecoveryEngine;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.fabric8.Fabric8Announcer;
import dev.requorum.fabric8.Fabric8DiskReader;
import dev.requorum.fabric8.Fabric8RecoveryRecords;
import dev.requorum.fabric8.Fabric8Restoration;
import dev.requorum.fabric8.Fabric8Workload;
import dev.requorum.fabric8.TaskPodMetadata;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.HttpDiskMetrics;
import dev.requorum.jetcd.JetcdDefragmenter;
import dev.requorum.jetcd.JetcdMemberProbe;
import dev.requorum.jetcd.JetcdMembership;
import dev.requorum.operator.config.OperatorConfig;
import dev.requorum.operator.telemetry.TransitionLog;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.UptimeClock;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.backup.BootstrapFetch;
import dev.requorum.resources.backup.ClusterBackups;
import dev.requorum.resources.backup.ClusterKeyRestores;
import dev.requorum.resources.backup.ClusterRestores;
import dev.requorum.resources.certificates.ClusterCertificates;
import dev.requorum.resources.database.Databases;
import dev.requorum.resources.database.DiskHealth;
import dev.requorum.resources.move.ClusterMoves;
import dev.requorum.resources.objects.ClientServices;
import dev.requorum.resources.objects.ClusterObjects;
import dev.requorum.resources.objects.NetworkPolicies;
import dev.requorum.resources.objects.OperatorImage;
import dev.requorum.resources.status.StatusWriter;
import dev.requorum.resources.users.ClusterAccess;
import dev.requorum.resources.validation.SpecReader;
import dev.requorum.resources.validation.TaskPodsAsked;
import dev.requorum.resources.volumes.VolumeUpkeep;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Creates what the rounds share: the recovery engine, and the door of each subject. It is made anew
 * after another operator may have led, because what it has in memory may be out of date then.
 */
final class Wiring implements AutoCloseable {

  final ClusterBackups backups;
  final ClusterRestores restores;
  final ClusterKeyRestores keyRestores;
  final ClusterAccess access;
  final KubernetesClient client;
  final SpecReader specs;
  final ClusterCertificates certificates;
  final ClusterObjects objects;
  final ClusterMoves moves;
  final ClientServices clientServices;
  final NetworkPolicies networkPolicies;
  final VolumeUpkeep volumes;
  final Databases databases;
  final DiskHealth disks;
  final Ports ports;
  final RecoveryEngine engine;
  final DowngradeEngine downgrades;
  final StatusWriter status;
  final Rebuilds rebuilds;
  final FirstRounds firstRounds;
  final CalmClusters calm = new CalmClusters(this);
  final Duration overlap;

  Wiring(ProcessWiring process) {
    OperatorConfig config = process.config;
    InstantSource clock = process.clock;
    EtcdChannels channels = process.channels;
    String image = process.options.image();
    client = process.client;
    backups = process.backups;
    restores = process.restores;
    keyRestores = process.keyRestores;
    access = process.access;
    certificates = process.certificates;
    overlap = config.caOverlap();
    firstRounds = new FirstRounds(config.threads());
    rebuilds = new Rebuilds(config.rebuildsAtOnce(), clock, process::wake);
    specs = new SpecReader(config.policy(), config.imageRegistry(), process.domains);
    clientServices = new ClientServices(client, clock, process.watched);
    networkPolicies = new NetworkPolicies(client, clock, config.podNamespace());
    disks =
        new DiskHealth(
            new HttpDiskMetrics(), new JetcdMembership(channels), config.diskInterval(), clock);
    var own = new OperatorImage(image, new BootstrapFetch(new ApiServer(client), image));
    objects = new ClusterObjects(client, clock, config.caOverlap(), own, process.watched);
    ports = process.options.decorate().apply(ports(process));
    TurnListener listeners =
        new InOrder(
            List.of(
                new WhileLeading(process.options.gate()),
                new TransitionLog(),
                process.metrics,
                rebuilds,
                process.options.listener()));
    engine = new RecoveryEngine(ports, listeners);
    downgrades = new DowngradeEngine(ports.workload(), ports.membership());
    volumes = new VolumeUpkeep(ports.restoration(), new ApiServer(client), image);
    databases = new Databases(ports.probe(), ports.membership(), new JetcdDefragmenter(channels));
    status = new StatusWriter(client, ports.announcer(), clock);
    moves =
        new ClusterMoves(
            new ApiServer(client), ports, listeners, config.joinHosts(), process::connect);
  }

  private Ports ports(ProcessWiring process) {
    String image = process.options.image();
    return new Ports(
            new Fabric8Workload(client),
            process.metrics.timed(new JetcdMemberProbe(process.channels)),
            new JetcdMembership(process.channels),
            new Fabric8Restoration(client, image, backups.source(), this::taskPods),
            new Fabric8RecoveryRecords(client),
            new Fabric8Announcer(client, process.config.lease().identity()),
            process.clock)
        .timedBy(UptimeClock.start(UUID.randomUUID(), System::nanoTime))
        .remembering(new RecentBookmarks())
        .pacedBy(rebuilds)
        .reading(new Fabric8DiskReader(client, image, this::taskPods));
  }

  private TaskPodMetadata taskPods(ClusterRef cluster) {
    return new ApiServer(client)
        .find(EtcdCluster.class, cluster.namespace(), cluster.name())
        .map(stored -> TaskPodsAsked.by(stored).metadata())
        .orElseGet(TaskPodMetadata::none);
  }

  @Override
  public void close() {
    moves.close();
  }

  /** Ends a turn before it logs, counts or stores anything, if this operator no longer leads. */
  private record WhileLeading(Predicate<String> gate) implements TurnListener {

    @Override
    public void decided(Observation seen, RecoveryRecord before, Decision decision) {
      String turn = "a turn of " + seen.goal().cluster();
      if (!gate.test(turn)) {
        throw new PortFailure("take " + turn, "this operator does not lead");
      }
    }
  }

  private record InOrder(List<TurnListener> listeners) implements TurnListener {

    @Override
    public void decided(Observation seen, RecoveryRecord before, Decision decision) {
      listeners.forEach(listener -> listener.decided(seen, before, decision));
    }

    @Override
    public void recorded(Observation seen, RecoveryRecord before, Decision decision) {
      listeners.forEach(listener -> listener.recorded(seen, before, decision));
    }

    @Override
    public void acted(Observation seen, RecoveryRecord before, Decision decision) {
      listeners.forEach(listener -> listener.acted(seen, before, decision));
    }
  }
}
