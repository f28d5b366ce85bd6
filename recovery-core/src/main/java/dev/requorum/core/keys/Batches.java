package dev.requorum.core.keys;

import dev.requorum.ports.keys.TxnLimits;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Decides how many writes go into one transaction, and when the next one follows. Other clients
 * wait while etcd applies one.
 */
public record Batches(TxnLimits limits) {
  private static final int MOST_WRITES = 128;
  private static final int MOST_BYTES = 128 << 10;

  /** For the tags and lengths of a comparison and a put. */
  private static final int AROUND_WRITE = 48;

  /** For the header that etcd adds, with the name of the user. */
  private static final int AROUND_REQUEST = 128;

  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

  /** What a write takes of a request. Its condition has the key, too. */
  public static long weight(int keyBytes, int valueBytes) {
    return 2L * keyBytes + valueBytes + AROUND_WRITE;
  }

  /** Whether one transaction takes so many writes, with this weight in all. */
  public boolean takes(int writes, long weight) {
    return writes <= Math.min(MOST_WRITES, limits.operations())
        && weight + AROUND_REQUEST <= limits.bytes()
        && (writes == 1 || weight <= MOST_BYTES);
  }

  /** Leaves etcd to others for two thirds of the time, so a busy cluster gets fewer writes. */
  public static Duration pauseAfter(Duration transaction) {
    return Collections.min(List.of(transaction.multipliedBy(2), LONGEST_PAUSE));
  }
}
