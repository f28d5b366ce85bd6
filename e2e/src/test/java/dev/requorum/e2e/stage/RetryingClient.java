package dev.requorum.e2e.stage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Suppliers;
import dev.requorum.e2e.fixture.Repeater;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Writes one key after another until it is closed. It tries each write on all three members: while
 * it waits for a member that stops, the next one may be stopped.
 */
public final class RetryingClient implements AutoCloseable {
  public static final String PREFIX = "retried/";

  private final TestCluster cluster;
  private final Supplier<EtcdHttpClient> client;
  private final Repeater writes;
  private int written;

  /** Writes over TLS, and reads its certificates again each second. */
  public RetryingClient(TestCluster cluster) {
    this(
        cluster,
        Suppliers.memoizeWithExpiration(() -> EtcdHttpClient.of(cluster), Duration.ofSeconds(1)));
  }

  public RetryingClient(TestCluster cluster, Supplier<EtcdHttpClient> client) {
    this.cluster = cluster;
    this.client = client;
    writes = new Repeater(Duration.ofMillis(30), this::write);
  }

  private void write() {
    List<String> refusals = new ArrayList<>();
    while (refusals.size() < 3) {
      TestMember member = cluster.member((written + refusals.size()) % 3);
      try {
        client.get().put(member, PREFIX + written, "yes");
        written++;
        return;
      } catch (UncheckedIOException e) {
        refusals.add(member + " " + e);
      }
    }
    throw new AssertionError(
        "write %d failed at %s: %s".formatted(written, Instant.now(), refusals));
  }

  /** Stops, and returns the number of writes. */
  public int assertNoWriteFailed() {
    close();
    assertThat(written).isPositive();
    return written;
  }

  @Override
  public void close() {
    writes.close();
  }
}
