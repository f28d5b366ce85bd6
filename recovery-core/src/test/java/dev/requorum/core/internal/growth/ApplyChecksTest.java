package dev.requorum.core.internal.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.record.HashCheck;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;

@DisplayName("Members of different releases")
class ApplyChecksTest {

  @Table(
      """
      3.5.16 | 3.5.27 | false
      3.5.27 | 3.5.28 | true
      3.5.28 | 3.5.29 | false
      3.5.29 | 3.5.30 | true
      3.6.8  | 3.6.9  | true
      3.6.10 | 3.6.11 | true
      3.5.36 | 3.6.8  | true
      3.5.30 | 3.6.11 | false
      3.6.16 | 3.7.0  | false
      """)
  @DisplayName("may apply an entry differently if etcd has added checks of rights between them:")
  void differ(String one, String other, boolean differ) {
    Stream<EtcdRelease> both =
        Stream.of(one, other).map(text -> EtcdRelease.parse(text).orElseThrow());

    assertThat(ApplyChecks.differ(both)).isEqualTo(differ);
  }

  @Table(
      """
      0 1 runs etcd: 3.6.8; 2 runs etcd: 3.6.16  | false
      0 1 runs etcd: 3.6.11; 2 runs etcd: 3.6.16 | true
      """)
  @DisplayName("are compared again later, if they may:")
  void compared(Look look, boolean lastComparisonCounts) {
    look.but("all agreed");

    assertThat(look.decide(look.record()).next().hashCheck().map(HashCheck::complete))
        .contains(lastComparisonCounts);
  }
}
