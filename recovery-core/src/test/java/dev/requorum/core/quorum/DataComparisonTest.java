package dev.requorum.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.quorum.DataComparison.Result;
import dev.requorum.ports.etcd.DataHash;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A comparison of the voters' data")
class DataComparisonTest {

  private static final DataHash RIGHT = new DataHash(10, 40, 1);
  private static final DataHash WRONG = new DataHash(10, 40, 2);
  private static final DataHash OF_A_LATER_REVISION = new DataHash(10, 41, 3);

  @Test
  @DisplayName("names no voter as corrupt if all have the same data")
  void allAgree() {
    var data = new DataComparison(List.of("a", "b"), Map.of("a", RIGHT, "b", RIGHT));

    assertThat(data.result()).isEqualTo(Result.ALL_AGREE);
    assertThat(data.corrupt()).isEmpty();
  }

  @Test
  @DisplayName("names the voter that a majority agrees against")
  void minority() {
    var data =
        new DataComparison(List.of("a", "b", "c"), Map.of("a", RIGHT, "b", WRONG, "c", RIGHT));

    assertThat(data.result()).isEqualTo(Result.MINORITY_DIFFERS);
    assertThat(data.majority()).contains(RIGHT);
    assertThat(data.agreeing()).containsExactly("a", "c");
    assertThat(data.corrupt()).containsExactly("b");
  }

  @Test
  @DisplayName("names no voter as corrupt before all were compared")
  void incomplete() {
    var data = new DataComparison(List.of("a", "b", "c"), Map.of("a", RIGHT));

    assertThat(data.result()).isEqualTo(Result.INCOMPLETE);
    assertThat(data.notCompared()).containsExactly("b", "c");
    assertThat(data.corrupt()).isEmpty();
  }

  @Test
  @DisplayName("has no majority if half of the voters agree")
  void tie() {
    var data = new DataComparison(List.of("a", "b"), Map.of("a", RIGHT, "b", WRONG));

    assertThat(data.result()).isEqualTo(Result.NO_MAJORITY);
  }

  @Test
  @DisplayName("counts no member that does not vote")
  void onlyVoters() {
    var data =
        new DataComparison(
            List.of("a", "b", "c"), Map.of("a", RIGHT, "b", WRONG, "learner", WRONG));

    assertThat(data.majority()).isEmpty();
  }

  @Test
  @DisplayName("leaves out a hash of other revisions than most have")
  void otherRevisions() {
    DataComparison data =
        DataComparison.ofSameRevisions(
            List.of("a", "b", "c"), Map.of("a", RIGHT, "b", RIGHT, "c", OF_A_LATER_REVISION));

    assertThat(data.compared()).containsExactly("a", "b");
    assertThat(data.result()).isEqualTo(Result.INCOMPLETE);
  }
}
