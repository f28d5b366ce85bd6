package dev.requorum.core.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Table;
import org.junit.jupiter.api.DisplayName;

class EtcdReleaseTest {

  @Table(
      """
      3.6.4       | true
      v3.6.4+ours | true
      3.6.4-rc.1  | false
      3.6.5-rc.1  | true
      3.6.3       | false
      """)
  @DisplayName("A version has the changes of 3.6.4 from the final release on")
  void atLeast(String version, boolean has) {
    assertThat(EtcdRelease.parse(version).orElseThrow().atLeast(3, 6, 4)).isEqualTo(has);
  }
}
