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
import dev.requorum.jetcd.JetcdAccounts;
import dev.requorum.jetcd.JetcdDefragmenter;
import dev.requorum.jetcd.JetcdMemberProbe;
import dev.requorum.jetcd.JetcdMembership;
import dev.requorum.operator.access.AuthSecrets;
import dev.requorum.operator.access.ClusterAccess;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.backup.BootstrapFetch;
import dev.requorum.operator.backup.ClusterBackups;
import dev.requorum.operator.backup.ClusterKeyRestores;
import dev.requorum.operator.backup.ClusterRestores;
import dev.requorum.operator.certificates.ClusterCertificates;
import dev.requorum.operator.config.OperatorConfig;
import dev.requorum.operator.database.Databases;
import dev.requorum.operator.database.DiskHealth;
import dev.requorum.operator.move.ClusterMoves;
import dev.requorum.operator.objects.ClientServices;
import dev.requorum.operator.objects.ClusterObjects;
import dev.requorum.operator.objects.MemberDomains;
import dev.requorum.operator.objects.NetworkPolicies;
import dev.requorum.operator.objects.OperatorImage;
import dev.requorum.operator.spec.SpecReader;
import dev.requorum.operator.spec.TaskPodsAsked;
import dev.requorum.operator.status.StatusWriter;
import dev.requorum.operator.telemetry.OperatorMetrics;
import dev.requorum.operator.telemetry.TransitionLog;
import dev.requorum.operator.volumes.VolumeUpkeep;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.UptimeClock;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Creates what all rounds share: the recovery engine, and the door of each subject. */
public final class Wiring implements AutoCloseable {

  public final ClusterBackups backups;
  public final ClusterRestores restores;
  public final ClusterKeyRestores keyRestores;
  public final ClusterAccess access;
  public final OperatorMetrics metrics;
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
  final RebuildsFirst rebuildsFirst;
  final FirstRounds firstRounds;
  final Duration overlap;
  private final EtcdChannels channels;

  /**
   * @param image of the operator, for the pods that read, copy and remove data
   * @param watched finds the object of the same kind and name in the watches
   * @param listeners called in their order, after the log and the metrics
   */
  public Wiring(
      OperatorConfig config,
      KubernetesClient client,
      String image,
      Function<HasMetadata, Optional<? extends HasMetadata>> watched,
      List<TurnListener> listeners,
      UnaryOperator<Ports> decorate) {
    this.client = client;
    overlap = config.caOverlap();
    firstRounds = new FirstRounds(config.threads());
    InstantSource clock = InstantSource.system();
    MemberDomains domains = new MemberDomains(client, config.domain());
    specs = new SpecReader(config.policy(), config.imageRegistry(), domains);
    certificates = new ClusterCertificates(client, clock, config.caOverlap(), domains);

    AuthSecrets keys = new AuthSecrets(client, clock);
    channels = new EtcdChannels(certificates, keys);
    access =
        new ClusterAccess(
            client, clock, keys, certificates, member -> new JetcdAccounts(channels, member));
    clientServices = new ClientServices(client, clock, watched);
    networkPolicies = new NetworkPolicies(client, clock, config.podNamespace());
    disks =
        new DiskHealth(
            new HttpDiskMetrics(), new JetcdMembership(channels), config.diskInterval(), clock);
    metrics = new OperatorMetrics(clock, certificates::end, disks::speeds);
    backups = new ClusterBackups(client, image, certificates, keys, clock);
    restores = new ClusterRestores(client, image, clock);
    keyRestores = new ClusterKeyRestores(client, image, certificates, clock);
    var own = new OperatorImage(image, new BootstrapFetch(new ApiServer(client), image));
    objects = new ClusterObjects(client, clock, config.caOverlap(), own, watched);
    rebuildsFirst = new RebuildsFirst(new JetcdMembership(channels));
    ports =
        decorate.apply(
            new Ports(
                    new Fabric8Workload(client),
                    metrics.timed(new JetcdMemberProbe(channels)),
                    rebuildsFirst,
                    new Fabric8Restoration(client, image, backups.source(), this::taskPods),
                    new Fabric8RecoveryRecords(client),
                    new Fabric8Announcer(client, config.lease().identity()),
                    clock)
                .timedBy(UptimeClock.start(UUID.randomUUID(), System::nanoTime))
                .reading(new Fabric8DiskReader(client, image, this::taskPods)));
    List<TurnListener> all = new ArrayList<>(List.of(new TransitionLog(), metrics, rebuildsFirst));
    all.addAll(listeners);
    engine = new RecoveryEngine(ports, new InOrder(all));
    downgrades = new DowngradeEngine(ports.workload(), ports.membership());
    volumes = new VolumeUpkeep(ports.restoration(), new ApiServer(client), image);
    databases = new Databases(ports.probe(), ports.membership(), new JetcdDefragmenter(channels));
    status = new StatusWriter(client, ports.announcer(), clock);
    moves =
        new ClusterMoves(
            new ApiServer(client), ports, new InOrder(all), config.joinHosts(), certificates);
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
    channels.close();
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
