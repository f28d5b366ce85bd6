package dev.requorum.fabric8.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.ports.PortFailure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
@Tag("unit")
class SharedReadTest {

  private static final int CALLERS = 8;

  private final AtomicInteger requests = new AtomicInteger();
  private final CountDownLatch firstIsSent = new CountDownLatch(1);
  private final CountDownLatch firstMayEnd = new CountDownLatch(1);

  @Test
  void thoseWhoComeWhileARequestIsUnderWayShareTheNextOne() throws InterruptedException {
    SharedRead<Integer> read = new SharedRead<>(this::request);
    CompletableFuture<Integer> first = call(read);
    firstIsSent.await();
    List<CompletableFuture<Integer>> later =
        Stream.generate(() -> call(read)).limit(CALLERS).toList();
    Await.until("all wait", Duration.ofSeconds(20), () -> read.waiting() == CALLERS, read::waiting);
    firstMayEnd.countDown();
    assertThat(first.join()).isEqualTo(1);
    assertThat(later).extracting(CompletableFuture::join).containsOnly(2);
    assertThat(read.get()).isEqualTo(3);
  }

  @Test
  void aFailureIsForThoseWhoSharedItsRequest() {
    SharedRead<Integer> read =
        new SharedRead<>(
            () -> {
              if (requests.incrementAndGet() == 1) {
                throw new PortFailure("list Nodes", "no answer");
              }
              return requests.get();
            });
    assertThatThrownBy(read::get).isInstanceOf(PortFailure.class).hasMessageContaining("no answer");
    assertThat(read.get()).isEqualTo(2);
  }

  private int request() {
    int number = requests.incrementAndGet();
    firstIsSent.countDown();
    Uninterruptibles.awaitUninterruptibly(firstMayEnd);
    return number;
  }

  private CompletableFuture<Integer> call(SharedRead<Integer> read) {
    return CompletableFuture.supplyAsync(read::get, call -> new Thread(call).start());
  }
}
