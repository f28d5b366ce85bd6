package dev.requorum.operator.lease;

import static java.util.Objects.requireNonNullElse;

import dev.requorum.operator.config.OperatorConfig;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The Lease of the leader election. It counts as renewed when this process saw the renewal, not
 * when its holder says: the clocks of two nodes can differ by more than the Lease lasts.
 */
final class ObservedLease extends LeaseLock {

  private final LongSupplier nanoTime;
  private final LongConsumer renewed;
  private @Nullable LeaseSpec seen;
  private long seenAt;

  /** After each renewal by this process, {@code renewed} gets the time at which it began. */
  ObservedLease(OperatorConfig.Lease lease, LongSupplier nanoTime, LongConsumer renewed) {
    super(lease.namespace(), lease.name(), lease.identity());
    this.nanoTime = nanoTime;
    this.renewed = renewed;
  }

  @Override
  public synchronized void create(KubernetesClient client, LeaderElectionRecord next) {
    long begun = nanoTime.getAsLong();
    super.create(client, next);
    renewed.accept(begun);
  }

  @Override
  public synchronized void update(KubernetesClient client, LeaderElectionRecord next) {
    long begun = nanoTime.getAsLong();
    super.update(client, next);
    renewed.accept(begun);
  }

  /** The record with the time of the renewal by this process's clock. */
  @Override
  protected LeaderElectionRecord toRecord(Lease stored) {
    LeaseSpec spec = requireNonNullElse(stored.getSpec(), new LeaseSpec());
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
