package dev.requorum.e2e.bench;

import dev.requorum.e2e.fixture.DiskLoss;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Times one recovery of a cluster of three as its clients see it, through the survivor. Times are
 * seconds after the end of the grace period.
 */
public final class RecoveryTimer {
  public static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

  private final TestCluster cluster;
  private final CompletableFuture<Instant> writesBack;
  private final CompletableFuture<Instant> allVoters;

  /** Deletes the other two members with their volumes, until the rebuild has begun. */
  public static RecoveryTimer loseAllBut(TestMember survivor) {
    List<Integer> lost = Stream.of(0, 1, 2).filter(other -> other != survivor.ordinal()).toList();
    try (DiskLoss held = DiskLoss.of(survivor.cluster(), lost)) {
      RecoveryTimer timer = new RecoveryTimer(survivor);
      held.awaitRebuilding();
      return timer;
    }
  }

  /** Returns when the operator has noticed the loss. */
  public RecoveryTimer(TestMember survivor) {
    cluster = survivor.cluster();
    cluster.awaitPhase("Detecting", "Rebuilding");
    writesBack =
        CompletableFuture.supplyAsync(() -> when("a write", () -> survivor.tryPut("probe", "1")));
    allVoters =
        writesBack.thenApplyAsync(any -> when("three voters", () -> survivor.voters().size() == 3));
  }

  public double writesBack() {
    return seconds(writesBack.join());
  }

  public double allVoters() {
    return seconds(allVoters.join());
  }

  private Instant when(String what, BooleanSupplier condition) {
    cluster.await(what, condition);
    return Instant.now();
  }

  private double seconds(Instant moment) {
    Instant detected = Instant.parse(cluster.recovery().detectedAt);
    return Duration.between(detected.plus(GRACE_PERIOD), moment).toMillis() / 1e3;
  }
}
