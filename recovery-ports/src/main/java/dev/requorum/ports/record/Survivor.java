package dev.requorum.ports.record;

import dev.requorum.ports.Worded;
import dev.requorum.ports.etcd.MemberId;

/**
 * The voter that the cluster is rebuilt from, as it was when it was chosen.
 *
 * @param raftTerm 0 if it is not known
 * @param raftIndex the committed one, or the last one on its disk if it did not answer; 0 if it is
 *     not known
 * @param revision its newest revision; a lower bound with {@link Basis#LAST_SEEN}
 * @param basis the source of these values
 */
public record Survivor(
    MemberId id,
    String name,
    int ordinal,
    long raftTerm,
    long raftIndex,
    long revision,
    Basis basis) {

  /** The source of a survivor's values. */
  public enum Basis implements Worded {
    /** The values are exact: they come from the member or its backup. */
    ANSWERED,
    /**
     * The member did not answer, and its revision is a lower bound. The values are those on its
     * disk. If that was not read, term and index are unknown, and the revision is the last one seen
     * before the loss.
     */
    LAST_SEEN
  }

  /** Creates a survivor that answered. */
  public Survivor(
      MemberId id, String name, int ordinal, long raftTerm, long raftIndex, long revision) {
    this(id, name, ordinal, raftTerm, raftIndex, revision, Basis.ANSWERED);
  }

  /** Creates a survivor that did not answer, and was last seen at this revision. */
  public static Survivor lastSeenAt(MemberId id, String name, int ordinal, long revision) {
    return new Survivor(id, name, ordinal, 0, 0, revision, Basis.LAST_SEEN);
  }

  /** Whether it answered when it was chosen. */
  public boolean answered() {
    return basis == Basis.ANSWERED;
  }

  /** Whether it did not answer, and was chosen by what its disk holds. */
  public boolean wasRead() {
    return !answered() && raftIndex > 0;
  }
}
