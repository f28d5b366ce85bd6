package dev.requorum.ports.disk;

import static dev.requorum.ports.etcd.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.MemberEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What each implementation of {@link DiskMetrics} guarantees. Each test needs a new member. */
public abstract class DiskMetricsContract {

  /** More than a member makes by itself while it starts. */
  private static final int WRITES = 50;

  private static final Duration LIMIT = Duration.ofSeconds(10);

  protected abstract DiskMetrics metrics();

  /** A member that runs. */
  protected abstract MemberEndpoint member();

  /** Returns when the member's log has one more write. Its database may commit that later. */
  protected abstract void write();

  protected abstract void kill();

  /** The member keeps its connections, and answers nothing. */
  protected abstract void hang();

  /** Returns when the member that was killed serves again. */
  protected abstract void start();

  @Test
  @DisplayName("counts each write of the log, and the commits of the database")
  void counts() {
    DiskTimes before = times();

    writeMany();

    assertThat(times().fsync().count()).isGreaterThanOrEqualTo(before.fsync().count() + WRITES);
    eventually(
        "a commit", LIMIT, this::times, now -> now.commit().count() > before.commit().count());
  }

  @Test
  @DisplayName("counts a write under each bound that it kept, in seconds, up to an infinite one")
  void bounds() {
    writeMany();

    DiskTimes times = times();

    assertThat(List.of(times.fsync().atMost(), times.commit().atMost()))
        .allSatisfy(
            atMost -> {
              assertThat(List.copyOf(atMost.values())).isSorted();
              assertThat(atMost.firstKey()).isLessThan(0.01);
              assertThat(atMost.lastKey()).isInfinite();
            });
  }

  @Test
  @DisplayName("counts from the member's last start")
  void restarted() {
    writeMany();
    long before = times().fsync().count();

    kill();
    start();

    assertThat(times().fsync().count()).isLessThan(before);
  }

  @Test
  @DisplayName("knows nothing of a member that does not run, and says why")
  void killed() {
    kill();

    assertUnknown();
  }

  @Test
  @DisplayName("gives up on a member that hangs within seconds")
  void hangs() {
    hang();

    assertUnknown();
  }

  private void assertUnknown() {
    Fact<DiskTimes> times = assertTimeoutPreemptively(LIMIT, () -> metrics().times(member()));

    assertThat(times.why()).get().asString().isNotBlank();
  }

  private void writeMany() {
    IntStream.range(0, WRITES).forEach(any -> write());
  }

  private DiskTimes times() {
    return metrics().times(member()).value().orElseThrow();
  }
}
