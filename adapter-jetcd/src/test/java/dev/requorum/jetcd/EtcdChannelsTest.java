package dev.requorum.jetcd;

import static dev.requorum.jetcd.LocalCluster.LIMITS;
import static dev.requorum.jetcd.LocalCluster.WAIT_MAX;
import static dev.requorum.ports.etcd.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.ProbeLimits;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Connections and threads are not leaked")
class EtcdChannelsTest {

  @AutoClose private final LocalCluster cluster = new LocalCluster(1);
  @AutoClose private final FakeMembers dead = new FakeMembers();
  private final MemberEndpoint m0 = cluster.endpoint("m0");

  @Test
  @DisplayName("100 looks at living and dead members leave no connection, and two threads")
  void looks() throws IOException {
    List<MemberEndpoint> living = List.of(m0, dead.refusing("refusing"));
    List<MemberEndpoint> dying = List.of(dead.silent("silent"), dead.blackHole("black-hole"));
    ProbeLimits brief = new ProbeLimits(Duration.ofMillis(20), Duration.ofMillis(20));
    var system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    cluster.probe().probe(living, LIMITS);
    long before = system.getOpenFileDescriptorCount();

    for (int i = 0; i < 100; i++) {
      assertThat(cluster.probe().probe(living, LIMITS).linearizableMembers().why()).isEmpty();
      assertThat(cluster.probe().probe(dying, brief).status("silent")).isEmpty();
    }

    assertThat(cluster.channels.inUse).isEmpty();
    eventually("no more files", WAIT_MAX, system::getOpenFileDescriptorCount, n -> n <= before);
    assertThat(threads()).hasSizeBetween(1, 2).allMatch(name -> name.startsWith("etcd-io"));
  }

  @Test
  @DisplayName("Closing ends all connections and threads. After that, a look is unknown")
  void closed() {
    MemberChannel open = cluster.channels.open(m0);
    ManagedChannel kept = use(m0);

    cluster.channels.close();

    assertThat(List.of(open.channel(), kept)).allMatch(ManagedChannel::isShutdown);
    assertThat(cluster.look("m0").answers().get("m0").status().why())
        .contains("reach m0: the etcd channels are closed");
    eventually("no thread is left", WAIT_MAX, EtcdChannelsTest::threads, List::isEmpty);
  }

  @Test
  @DisplayName("A connection is kept until a call fails or its member ends")
  void kept() throws IOException {
    assertThat(use(dead.refusing("refusing")).isShutdown()).isTrue();
    ManagedChannel first = use(m0);
    assertThat(use(m0)).isSameAs(first);

    cluster.kill("m0");
    eventually("it is closed", WAIT_MAX, first::isTerminated, closed -> closed);
    cluster.start("m0");
    cluster.awaitQuorum("m0");
  }

  private ManagedChannel use(MemberEndpoint member) {
    try (MemberChannel channel = cluster.channels.open(member)) {
      channel.status(TimeLimit.of(WAIT_MAX)).join();
      return channel.channel();
    }
  }

  private static List<String> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("etcd-") || name.startsWith("grpc-"))
        .toList();
  }
}
