package dev.requorum.ports.keys;

/** The options {@code max-txn-ops} and {@code max-request-bytes} of a cluster. */
public record TxnLimits(long operations, long bytes) {
  public static final TxnLimits DEFAULT = new TxnLimits(128, 3 << 19);
}
