package dev.requorum.core.keys;

import dev.requorum.ports.keys.KeyProgress;
import java.util.BitSet;

/**
 * Decides which writes of a plan are still to be made, by their numbers. It goes only by the
 * changes that etcd has made since the plan, and not by the answers to a pod's own requests. So a
 * pod that follows one that died finds the same.
 */
public final class OpenWrites {
  private final BitSet changed = new BitSet();
  private final BitSet written = new BitSet();
  private long firstWritten = Long.MAX_VALUE;

  /**
   * Takes note of a change after the plan in the key of a write. It may be told more than once.
   *
   * @param asPlanned whether it did what that write does
   */
  public void note(int write, long revision, boolean asPlanned) {
    changed.set(write);
    if (asPlanned) {
      written.set(write);
      firstWritten = Math.min(firstWritten, revision);
    }
  }

  public boolean isOpen(int write) {
    return !changed.get(write);
  }

  /**
   * @param revision up to which all changes are noted
   */
  public KeyProgress progress(long revision) {
    return new KeyProgress(
        written.cardinality(),
        (long) changed.cardinality() - written.cardinality(),
        Math.min(revision, firstWritten - 1));
  }
}
