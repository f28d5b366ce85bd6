package dev.requorum.operator.round;

import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.JetcdAccounts;
import dev.requorum.jetcd.Tokens;
import dev.requorum.operator.config.OperatorConfig;
import dev.requorum.operator.telemetry.OperatorMetrics;
import dev.requorum.ports.ClusterRef;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.backup.ClusterBackups;
import dev.requorum.resources.backup.ClusterKeyRestores;
import dev.requorum.resources.backup.ClusterRestores;
import dev.requorum.resources.certificates.ClusterCertificates;
import dev.requorum.resources.objects.MemberDomains;
import dev.requorum.resources.users.AuthSecrets;
import dev.requorum.resources.users.ClusterAccess;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Creates what lasts as long as the process: the connections, the metrics, and the subjects that
 * have a watch. Each round reads their objects again. All else belongs to the current {@link
 * Wiring}.
 */
public final class ProcessWiring implements AutoCloseable {

  /**
   * @param image of the operator, for the pods that read, copy and remove data
   * @param gate whether the request of this name may be sent now
   * @param listener called after the log and the metrics
   * @param decorate takes the operator's ports and returns those that the engine uses
   */
  public record Options(
      String image, Predicate<String> gate, TurnListener listener, UnaryOperator<Ports> decorate) {}

  public final ClusterBackups backups;
  public final ClusterRestores restores;
  public final ClusterKeyRestores keyRestores;
  public final ClusterAccess access;
  public final OperatorMetrics metrics;
  final OperatorConfig config;
  final KubernetesClient client;
  final Function<HasMetadata, Optional<? extends HasMetadata>> watched;
  final Options options;
  final InstantSource clock = InstantSource.system();
  final MemberDomains domains;
  final ClusterCertificates certificates;
  final EtcdChannels channels;
  final SimpleInboundEventSource<EtcdCluster> woken = new SimpleInboundEventSource<>("queue");
  private volatile Wiring current;

  /**
   * @param watched finds the object of the same kind and name in the watches
   */
  public ProcessWiring(
      OperatorConfig config,
      KubernetesClient client,
      Function<HasMetadata, Optional<? extends HasMetadata>> watched,
      Options options) {
    this.config = config;
    this.client = client;
    this.watched = watched;
    this.options = options;
    String image = options.image();
    domains = new MemberDomains(client, config.domain());
    certificates = new ClusterCertificates(client, clock, config.caOverlap(), domains);
    AuthSecrets keys = new AuthSecrets(client, clock);
    channels = connect(keys);
    access =
        new ClusterAccess(
            client, clock, keys, certificates, member -> new JetcdAccounts(channels, member));
    metrics =
        new OperatorMetrics(clock, certificates::end, cluster -> current().disks.speeds(cluster));
    backups = new ClusterBackups(client, image, certificates, keys, clock);
    restores = new ClusterRestores(client, image, clock);
    keyRestores = new ClusterKeyRestores(client, image, certificates, clock);
    current = new Wiring(this);
  }

  /** All connections to etcd are made here, so that none bypasses the gate. */
  EtcdChannels connect(Tokens tokens) {
    return new EtcdChannels(certificates, tokens, options.gate());
  }

  /** Starts a round of this cluster. */
  void wake(ClusterRef cluster) {
    woken.propagateEvent(new ResourceID(cluster.name(), cluster.namespace()));
  }

  Wiring current() {
    return current;
  }

  /** Forgets what earlier rounds have left in memory. No round may be under way. */
  public void beginAnew() {
    current.close();
    current = new Wiring(this);
  }

  @Override
  public void close() {
    current.close();
    channels.close();
  }
}
