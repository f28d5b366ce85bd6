package dev.requorum.jetcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.ProbeLimits;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A process that is late, with real etcd,")
class LateCallerTest {

  @AutoClose private final LocalCluster cluster = new LocalCluster(1);
  private final List<MemberEndpoint> members = cluster.endpoints("m0");

  @Test
  @DisplayName("sends no change once its gate has closed, even in the middle of an act")
  void gate() {
    AtomicBoolean open = new AtomicBoolean(true);
    URI learner = URI.create("http://127.0.0.1:1");
    try (EtcdChannels channels = behind(call -> open.getAndSet(false))) {
      assertThatThrownBy(
              () ->
                  new JetcdMembership(channels, LocalCluster.WAIT_MAX).addLearner(members, learner))
          .isInstanceOf(PortFailure.class)
          .hasMessageContaining("this process does not lead");
    }

    assertThat(cluster.look("m0").linearizableMembers().value().orElseThrow()).hasSize(1);
  }

  @Test
  @DisplayName("takes no member for silent, although it stood still for longer than the limit")
  void standsStill() {
    Duration limit = Duration.ofSeconds(2);
    AtomicBoolean first = new AtomicBoolean(true);
    // On a new connection, the gate is asked by the thread that would read the answer.
    Predicate<String> stall =
        call -> {
          if (first.getAndSet(false)) {
            Uninterruptibles.sleepUninterruptibly(limit.multipliedBy(2));
          }
          return true;
        };

    try (EtcdChannels channels = behind(stall)) {
      EtcdView view = new JetcdMemberProbe(channels).probe(members, new ProbeLimits(limit, limit));

      assertThat(view.status("m0")).isPresent();
      assertThat(view.linearizableMembers().why()).isEmpty();
    }
  }

  private static EtcdChannels behind(Predicate<String> gate) {
    return new EtcdChannels(TlsIdentities.none(), Tokens.none(), gate);
  }
}
