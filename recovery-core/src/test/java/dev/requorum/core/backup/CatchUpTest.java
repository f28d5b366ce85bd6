package dev.requorum.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Table;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The pod of a log that has revision 100")
class CatchUpTest {

  @Table(
      """
      30100 | 2 |
      30101 | 0 | it was 30001 revisions behind, and catching up would harm etcd
      101   | 3 | 3 watches brought no revision after 100
      """)
  @DisplayName("catches up with at most 30,000 revisions, and gives up after three watches")
  void limits(long current, int failedWatches, String whyNot) {
    assertThat(CatchUp.USUAL.whyNot(100, current, failedWatches))
        .isEqualTo(Optional.ofNullable(whyNot));
  }
}
