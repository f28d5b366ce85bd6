package dev.requorum.operator.lease;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import dev.requorum.operator.config.OperatorConfig;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfig;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElector;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets one of several operators work. The others have their watches ready, and wait. This is not
 * the election of the JOSDK, whose Lease cannot be replaced by an {@link ObservedLease}.
 *
 * <p>A leader that is late steps down: {@link #permits} refuses its writes, and it campaigns again.
 *
 * <p>RBAC: the Lease get, create, update and patch.
 */
public final class LeaderElection implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(LeaderElection.class);

  /**
   * How long a stop waits for the rounds under way. With the threads (2 s) and the etcd channels (5
   * s) it takes no longer than the Deployment's terminationGracePeriodSeconds.
   */
  private static final Duration ROUNDS_LIMIT = Duration.ofSeconds(8);

  private final OperatorConfig.Lease lease;
  private final WriteGate gate = new WriteGate(System::nanoTime);
  private final RoundThreads rounds;
  private final Runnable stuck;
  private final KubernetesClient client;
  private final RenewDeadline deadline;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          new ThreadFactoryBuilder().setNameFormat("leader-election").setDaemon(true).build());
  private CompletableFuture<?> election = CompletableFuture.completedFuture(null);
  private boolean closed;

  /**
   * @param client for the Lease alone, so that no renewal waits for other requests
   * @param stuck called if this process has the Lease again, but cannot work because an earlier
   *     round hangs
   */
  public LeaderElection(KubernetesClient client, OperatorConfig config, Runnable stuck) {
    this.lease = config.lease();
    this.rounds = new RoundThreads(config.threads(), gate);
    this.stuck = stuck;
    // like client-go: a call that hangs leaves time for another one, over a new connection
    var inTime =
        new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
            .withRequestTimeout((int) lease.renewDeadline().dividedBy(2).toMillis())
            .withRequestRetryBackoffLimit(0);
    this.client = client.newClient(inTime.build()).adapt(KubernetesClient.class);
    this.deadline =
        new RenewDeadline(lease.renewDeadline(), System::nanoTime, InstantSource.system());
  }

  /** Threads that begin a round only while this process leads. */
  public ExecutorService rounds() {
    return rounds;
  }

  /** Whether this process is the one that works. Without an election, it is from its start. */
  public boolean leads() {
    return gate.hasLease();
  }

  /** How often this process has stopped leading without being told to stop. */
  public long stepDowns() {
    return gate.stepDowns();
  }

  /**
   * Whether this process may write now. Ask at the last moment before a request is sent.
   *
   * @param what names the request in the log, if it is refused
   */
  public boolean permits(String what) {
    boolean open = gate.isOpen();
    if (!open) {
      LOG.info("refused, because this operator does not lead: {}", what);
    }
    return open;
  }

  /** Begins no more rounds, waits for those under way, and then refuses all writes. */
  public void stopRounds() {
    rounds.stop(ROUNDS_LIMIT);
    gate.stop();
  }

  /**
   * @param beginAnew run before the first round after another process may have led. No round is
   *     under way then
   */
  public void start(Runnable beginAnew) {
    gate.afterAnotherLeader(beginAnew);
    if (lease.enabled()) {
      campaign(new ObservedLease(lease, System::nanoTime, this::renewed, gate::notOurs));
    } else {
      gate.renewed(() -> true);
    }
  }

  /** An elector ends when it has missed its deadline, or has found another holder. */
  private synchronized void campaign(ObservedLease observed) {
    if (closed) {
      return;
    }
    observed.readAgain();
    LeaderElectionConfig config =
        new LeaderElectionConfig(
            observed,
            lease.duration(),
            lease.renewDeadline(),
            lease.retryPeriod(),
            new LeaderCallbacks(() -> {}, () -> {}, leader -> LOG.info("the leader is {}", leader)),
            false,
            lease.name());
    election = new LeaderElector(client, config, thread).start();
    var unused = election.whenCompleteAsync((ended, failure) -> campaign(observed), thread);
  }

  private void renewed(long begun) {
    gate.renewed(deadline.after(begun));
    if (gate.isStuck()) {
      stuck.run();
    }
  }

  private synchronized void endCampaign() {
    closed = true;
    election.cancel(true);
    thread.shutdown();
  }

  /**
   * Ends the election, and gives the Lease back if this process holds it, so that another one leads
   * at once. If a round is still under way, the Lease expires by itself instead.
   */
  @Override
  public void close() {
    gate.stop();
    endCampaign();
    if (!lease.enabled()) {
      return;
    }
    String name = lease.namespace() + "/" + lease.name();
    if (!rounds.isTerminated()) {
      LOG.warn("a round is still under way: Lease {} is not given back and has to expire", name);
      return;
    }
    try {
      Lease held = client.leases().inNamespace(lease.namespace()).withName(lease.name()).get();
      if (held != null && lease.identity().equals(held.getSpec().getHolderIdentity())) {
        held.getSpec().setHolderIdentity("");
        held.getSpec().setLeaseDurationSeconds(1);
        client.resource(held).update();
        LOG.info("gave Lease {} back", name);
      }
    } catch (KubernetesClientException e) {
      LOG.warn("the Lease could not be given back and has to expire: {}", e.getMessage());
    }
  }
}
