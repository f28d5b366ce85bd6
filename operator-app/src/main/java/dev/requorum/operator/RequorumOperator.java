package dev.requorum.operator;

import com.google.common.base.Throwables;
import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.operator.api.EtcdBackup;
import dev.requorum.operator.api.EtcdKeyRestore;
import dev.requorum.operator.api.EtcdRestore;
import dev.requorum.operator.api.EtcdUser;
import dev.requorum.operator.config.OperatorConfig;
import dev.requorum.operator.config.StartFailure;
import dev.requorum.operator.lease.LeaderElection;
import dev.requorum.operator.round.ClusterWatches;
import dev.requorum.operator.round.EtcdClusterReconciler;
import dev.requorum.operator.round.Wiring;
import dev.requorum.operator.telemetry.HttpEndpoints;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.OperatorException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The running operator. */
public final class RequorumOperator implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RequorumOperator.class);

  private final HttpEndpoints http;

  /** The parts of a stop, in order, by their names in the log. */
  private final Map<String, Runnable> stops = new LinkedHashMap<>();

  /**
   * Starts the operator, and returns once its watches are synchronized. With leader election, the
   * first round waits for the Lease.
   *
   * @param leadershipLost called when another process may lead while rounds may be under way. It
   *     should end this process at once
   * @throws StartFailure if the API server, a definition, a permission or a port is missing
   */
  RequorumOperator(
      OperatorConfig config,
      KubernetesClient client,
      TurnListener listener,
      UnaryOperator<Ports> decorate,
      Runnable leadershipLost) {
    Preflight preflight = new Preflight(client, config);
    preflight.check();
    String image = preflight.image();
    KubernetesClient leaseClient = ApiClient.apartFrom(client);
    LeaderElection election = new LeaderElection(leaseClient, config, leadershipLost);
    ClusterWatches watches = new ClusterWatches(client);
    List<TurnListener> listeners = List.of(listener, election.guard());
    Wiring wiring = new Wiring(config, client, image, watches::find, listeners, decorate);
    Controllers controllers = new Controllers(client, config.namespaces(), election.rounds());
    var clusters = new EtcdClusterReconciler(wiring, watches, wiring.backups.rounds());
    var backups =
        new LateController(
            controllers,
            EtcdBackup.class,
            wiring.backups.reconciler(),
            it -> {},
            "it makes backups only on schedule");
    var restores =
        new LateController(
            controllers, EtcdRestore.class, wiring.restores, it -> {}, "it ignores EtcdRestores");
    var keyRestores =
        new LateController(
            controllers,
            EtcdKeyRestore.class,
            wiring.keyRestores,
            it -> {},
            "it ignores EtcdKeyRestores");
    var users =
        new LateController(
            controllers,
            EtcdUser.class,
            wiring.access.reconciler(watches::cluster),
            it -> it.withGenerationAware(false),
            "it makes and removes no users");
    Operator operator = controllers.of(clusters, ClusterWatches::configure);
    // A standby watches the same clusters as the leader, and would double each sum over them.
    Supplier<String> metrics =
        () -> wiring.metrics.scrape(election.leads() ? watches.clusters() : List.of());
    http = new HttpEndpoints(config.httpPort(), () -> unreadiness(operator), metrics);
    stops.put("the rounds", election::stopRounds);
    stops.put("the controller of EtcdBackups", backups::stop);
    stops.put("the controller of EtcdRestores", restores::stop);
    stops.put("the controller of EtcdKeyRestores", keyRestores::stop);
    stops.put("the controller of EtcdUsers", users::stop);
    stops.put("the controller", operator::stop);
    stops.put("the etcd channels", wiring::close);
    stops.put("the leader election", election::close);
    stops.put("the client of the Lease", leaseClient::close);
    stops.put("the HTTP server", http::close);
    stops.put("the watches", watches::close);
    stops.put("the Kubernetes client", client::close);
    try {
      operator.start();
      backups.start(() -> {});
      restores.start(() -> {});
      keyRestores.start(() -> {});
      users.start(wiring.access::usersAreKnown);
      election.start();
    } catch (OperatorException e) {
      close();
      throw new StartFailure("%s", Throwables.getRootCause(e));
    }
  }

  int httpPort() {
    return http.port();
  }

  /**
   * Starts no more rounds, waits for those under way, gives the Lease back, and closes the client.
   * If a round takes longer than 8 s, the Lease is kept and {@code leadershipLost} is called,
   * because nothing renews the Lease any more.
   */
  @Override
  public void close() {
    for (Map.Entry<String, Runnable> stop : stops.entrySet()) {
      try {
        stop.getValue().run();
      } catch (RuntimeException e) {
        LOG.warn("{} did not stop in an orderly way", stop.getKey(), e);
      }
    }
  }

  private static Optional<String> unreadiness(Operator operator) {
    var state = operator.getRuntimeInfo();
    if (!state.isStarted()) {
      return Optional.of("the watches are not synchronized yet");
    }
    return state.allEventSourcesAreHealthy()
        ? Optional.empty()
        : Optional.of("these watches are broken: " + state.unhealthyEventSources());
  }
}
