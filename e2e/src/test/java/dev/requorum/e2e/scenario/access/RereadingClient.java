package dev.requorum.e2e.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.application.UserClient;
import dev.requorum.e2e.fixture.Repeater;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.fabric8.controlplane.Await;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Writes as a user, with files that are up to two seconds old, as a mounted Secret lags. It tries
 * again with the same files while a member restarts. A refusal of its login fails it at once.
 */
final class RereadingClient implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final int WRITES_FOR_EACH_READ = 8;

  private final TestUser user;
  private final AtomicInteger writes = new AtomicInteger();
  private final Repeater repeater;
  private volatile UserClient client;
  private volatile String lastFailure = "";

  RereadingClient(TestUser user) {
    this.user = user;
    client = new UserClient(user);
    repeater = new Repeater(PAUSE, this::write);
  }

  private void write() {
    if (writes.get() % WRITES_FOR_EACH_READ == 0) {
      client = new UserClient(user);
    }
    Await.until(
        "a write of " + user.name(), Duration.ofMinutes(1), this::tryWrite, () -> lastFailure);
    writes.incrementAndGet();
  }

  private boolean tryWrite() {
    try {
      client.put(user.name() + "/key", "value");
      return true;
    } catch (StatusRuntimeException failure) {
      lastFailure = failure.getMessage();
      assertThat(lastFailure).doesNotContain("authentication failed", "permission denied");
      return false;
    }
  }

  /** Fails if a write has failed. */
  @Override
  public void close() {
    repeater.close();
    assertThat(writes).hasPositiveValue();
  }
}
