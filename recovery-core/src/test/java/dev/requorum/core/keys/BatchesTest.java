package dev.requorum.core.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Table;
import dev.requorum.ports.keys.TxnLimits;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("B09")
@DisplayName("A transaction of a restore of keys")
class BatchesTest {

  @Table(
      """
      # The cluster allows 1,000 operations and 1,000,000 bytes.
      128 | 131072 | true
      129 | 131072 | false
      2   | 131073 | false
      1   | 999872 | true
      1   | 999873 | false
      """)
  @DisplayName("has at most 128 writes and 128 KiB. A single write may fill a request")
  void size(int writes, long weight, boolean taken) {
    assertThat(new Batches(new TxnLimits(1000, 1_000_000)).takes(writes, weight)).isEqualTo(taken);
  }

  @Test
  @DisplayName("counts a key twice, because its condition has the key too")
  void weight() {
    assertThat(Batches.weight(300, 50) - Batches.weight(0, 0)).isEqualTo(650);
  }

  @Table(
      """
      PT0.1S | PT0.2S
      PT5S   | PT2S
      """)
  @DisplayName("is followed by a pause of twice its time, and of at most two seconds")
  void pause(Duration transaction, Duration pause) {
    assertThat(Batches.pauseAfter(transaction)).isEqualTo(pause);
  }
}
