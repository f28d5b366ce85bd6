package dev.requorum.operator.lease;

import static java.util.Objects.requireNonNullElse;

import com.google.common.base.Verify;
import dev.requorum.operator.config.OperatorConfig;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Lease of the leader election. It counts as renewed when this process saw the renewal, not
 * when its holder says: the clocks of two nodes can differ by more than the Lease lasts.
 *
 * <p>A renewal is one request, so that a slow API server delays it only once.
 */
final class ObservedLease extends LeaseLock {

  private static final Logger LOG = LoggerFactory.getLogger(ObservedLease.class);

  private final OperatorConfig.Lease lease;
  private final LongSupplier nanoTime;
  private final LongConsumer renewed;
  private final Runnable notOurs;
  private @Nullable Lease stored;
  private boolean written;
  private @Nullable LeaseSpec seen;
  private long seenAt;

  /**
   * @param renewed after each renewal by this process, gets the time at which the renewal began
   * @param notOurs called each time that the Lease is missing, or does not name this process
   */
  ObservedLease(
      OperatorConfig.Lease lease, LongSupplier nanoTime, LongConsumer renewed, Runnable notOurs) {
    super(lease.namespace(), lease.name(), lease.identity());
    this.lease = lease;
    this.nanoTime = nanoTime;
    this.renewed = renewed;
    this.notOurs = notOurs;
  }

  /** After a gap, another process may have written the Lease. */
  synchronized void readAgain() {
    written = false;
  }

  /** Sends no request if this process wrote the Lease last. If it did not, the next write fails. */
  @Override
  public synchronized @Nullable LeaderElectionRecord get(KubernetesClient client) {
    if (!written) {
      stored = client.leases().inNamespace(lease.namespace()).withName(lease.name()).get();
    }
    LeaderElectionRecord found = stored == null ? null : toRecord(stored);
    if (found == null || !lease.identity().equals(found.getHolderIdentity())) {
      notOurs.run();
    }
    return found;
  }

  @Override
  public synchronized void create(KubernetesClient client, LeaderElectionRecord next) {
    write(client.resource(toResource(next, getObjectMeta(null)))::create);
  }

  @Override
  public synchronized void update(KubernetesClient client, LeaderElectionRecord next) {
    String version = Verify.verifyNotNull(stored).getMetadata().getResourceVersion();
    var changed = client.resource(toResource(next, getObjectMeta(version)));
    write(() -> changed.patch(PatchContext.of(PatchType.JSON_MERGE)));
  }

  private void write(Supplier<Lease> request) {
    long begun = nanoTime.getAsLong();
    written = false;
    stored = request.get();
    written = true;
    renewed.accept(begun);
    Duration took = Duration.ofNanos(nanoTime.getAsLong() - begun);
    if (took.compareTo(lease.retryPeriod()) > 0) {
      LOG.warn(
          "renewing the Lease took {} ms: the API server is slow, or this operator lacks CPU",
          took.toMillis());
    }
  }

  /** The record with the time of the renewal by this process's clock. */
  @Override
  protected LeaderElectionRecord toRecord(Lease found) {
    LeaseSpec spec = requireNonNullElse(found.getSpec(), new LeaseSpec());
    if (!spec.equals(seen)) {
      seen = spec;
      seenAt = nanoTime.getAsLong();
    }
    ZonedDateTime renewTime =
        ZonedDateTime.now(ZoneOffset.UTC).minusNanos(nanoTime.getAsLong() - seenAt);
    return new LeaderElectionRecord(
        spec.getHolderIdentity(),
        Duration.ofSeconds(requireNonNullElse(spec.getLeaseDurationSeconds(), 0)),
        requireNonNullElse(spec.getAcquireTime(), renewTime),
        renewTime,
        requireNonNullElse(spec.getLeaseTransitions(), 0));
  }
}
