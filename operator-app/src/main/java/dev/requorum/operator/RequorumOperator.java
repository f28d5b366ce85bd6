package dev.requorum.operator;

import com.google.common.base.Throwables;
import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.operator.config.OperatorConfig;
import dev.requorum.operator.config.StartFailure;
import dev.requorum.operator.lease.LeaderElection;
import dev.requorum.operator.round.ClusterWatches;
import dev.requorum.operator.round.EtcdClusterReconciler;
import dev.requorum.operator.round.ProcessWiring;
import dev.requorum.operator.telemetry.HttpEndpoints;
import dev.requorum.resources.api.EtcdBackup;
import dev.requorum.resources.api.EtcdKeyRestore;
import dev.requorum.resources.api.EtcdRestore;
import dev.requorum.resources.api.EtcdUser;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.OperatorException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The running operator. */
public final class RequorumOperator implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RequorumOperator.class);

  private final HttpEndpoints http;

  /** The client of all requests except those for the Lease. */
  final KubernetesClient gated;

  /** The parts of a stop, in order, by their names in the log. */
  private final Map<String, Runnable> stops = new LinkedHashMap<>();

  /**
   * Starts the operator, and returns once its watches are synchronized. With leader election, the
   * first round waits for the Lease. {@code /healthz} answers from the first moment, so that no
   * probe ends a start that is only slow.
   *
   * @param stuck called if a round hangs, and keeps this process from working. It should end the
   *     process
   * @throws StartFailure if the API server, a definition, a permission or a port is missing
   */
  RequorumOperator(
      OperatorConfig config,
      ApiClient.Source clients,
      TurnListener listener,
      UnaryOperator<Ports> decorate,
      Runnable stuck) {
    http = new HttpEndpoints(config.httpPort());
    try {
      KubernetesClient leaseClient = clients.first();
      Preflight preflight = new Preflight(leaseClient, config);
      preflight.check();
      String image = preflight.image();
      LeaderElection election = new LeaderElection(leaseClient, config, stuck);
      gated = clients.gated(election::permits, leaseClient);
      ClusterWatches watches = new ClusterWatches(gated);
      var options = new ProcessWiring.Options(image, election::permits, listener, decorate);
      var wiring = new ProcessWiring(config, gated, watches::find, options);
      Controllers controllers = new Controllers(gated, config.namespaces(), election.rounds());
      Operator operator =
          controllers.of(new EtcdClusterReconciler(wiring, watches), ClusterWatches::configure);
      List<LateController> others = ofOtherKinds(controllers, wiring, watches);
      wiring.metrics.measureLeadership(election::leads, election::stepDowns);
      // A standby watches the same clusters as the leader, and would double each sum over them.
      http.report(
          () -> unreadiness(operator),
          () -> wiring.metrics.scrape(election.leads() ? watches.clusters() : List.of()));
      stops.put("the rounds", election::stopRounds);
      others.forEach(one -> stops.put("the controller of " + one.plural(), one::stop));
      stops.put("the controller", operator::stop);
      stops.put("the etcd channels", wiring::close);
      stops.put("the leader election", election::close);
      stops.put("the client of the Lease", leaseClient::close);
      stops.put("the watches", watches::close);
      stops.put("the Kubernetes client", gated::close);
      operator.start();
      others.forEach(LateController::start);
      election.start(wiring::beginAnew);
    } catch (OperatorException e) {
      close();
      throw new StartFailure("%s", Throwables.getRootCause(e));
    } catch (StartFailure e) {
      close();
      throw e;
    }
  }

  private static List<LateController> ofOtherKinds(
      Controllers controllers, ProcessWiring wiring, ClusterWatches watches) {
    return List.of(
        new LateController(
            controllers,
            EtcdBackup.class,
            wiring.backups.reconciler(),
            it -> {},
            "it makes backups only on schedule"),
        new LateController(
            controllers, EtcdRestore.class, wiring.restores, it -> {}, "it ignores EtcdRestores"),
        new LateController(
            controllers,
            EtcdKeyRestore.class,
            wiring.keyRestores,
            it -> {},
            "it ignores EtcdKeyRestores"),
        new LateController(
                controllers,
                EtcdUser.class,
                wiring.access.reconciler(watches::cluster),
                it -> it.withGenerationAware(false),
                "it makes and removes no users")
            .whenSynchronized(wiring.access::usersAreKnown));
  }

  int httpPort() {
    return http.port();
  }

  /**
   * Starts no more rounds, waits for those under way, gives the Lease back, and closes the client.
   * If a round takes longer than 8 s, its writes are refused, and the Lease has to expire.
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
    http.close();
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
