package dev.requorum.operator.lease;

import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("The threads of the rounds")
@Timeout(60)
class RoundThreadsTest {

  private final Semaphore begun = new Semaphore(0);
  private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();

  private final WriteGate gate = new WriteGate(System::nanoTime);

  @AutoClose("shutdown")
  private final RoundThreads threads = new RoundThreads(3, gate);

  @BeforeEach
  void runThreeOfSix() throws InterruptedException {
    for (int i = 0; i < 6; i++) {
      threads.execute(
          () -> {
            begun.release();
            mayEnd.join();
          });
    }
    assertThat(threads.getPoolSize()).as("before this process leads").isZero();
    gate.renewed(() -> true);
    begun.acquire(3);
  }

  @Test
  @DisplayName("are as many as rounds that wait, up to a limit, and the other rounds follow")
  void many() throws InterruptedException {
    assertThat(threads.getPoolSize()).isEqualTo(3);
    mayEnd.complete(null);
    begun.acquire(3);
    assertThat(threads.isTerminated()).isFalse();
  }

  @Test
  @DisplayName("keep the rounds that wait for a thread while another process leads")
  void stepDown() throws InterruptedException {
    gate.notOurs();
    mayEnd.complete(null);
    eventually(() -> assertThat(threads.getCompletedTaskCount()).isEqualTo(6));
    assertThat(begun.availablePermits()).isZero();

    gate.renewed(() -> true);

    begun.acquire(3);
  }

  @Test
  @DisplayName("begin no round after a stop, and are over when the last one has ended or failed")
  void stop() {
    threads.stop(Duration.ofMillis(1));
    assertThat(threads.isTerminated()).isFalse();
    mayEnd.cancel(false);
    eventually(() -> assertThat(threads.isTerminated()).isTrue());
    assertThat(threads.getCompletedTaskCount()).isEqualTo(6);
    assertThat(begun.availablePermits()).isZero();
  }
}
