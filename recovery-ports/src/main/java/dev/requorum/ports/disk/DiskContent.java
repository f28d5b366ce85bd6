package dev.requorum.ports.disk;

import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a member's data directory holds. A log that lost entries at its end looks whole, unless the
 * database or the log itself shows that there were more.
 *
 * @param owner as the WAL names it; empty if there is no WAL, or its beginning is damaged
 * @param log empty if it is missing or damaged
 * @param database empty if it is missing or damaged
 * @param damage what is wrong, for a human; empty text if the directory is whole or empty
 */
public record DiskContent(
    Optional<Owner> owner,
    Optional<Log> log,
    Optional<Database> database,
    String damage,
    Space space) {
  /** Which parts can be used. */
  public enum State {
    WHOLE,
    EMPTY,
    WAL_DAMAGED,
    DATABASE_DAMAGED,
    BOTH_DAMAGED
  }

  public record Owner(ClusterId cluster, MemberId member) {}

  /**
   * A whole WAL.
   *
   * @param last the entry that was written last
   * @param changesMembership whether an entry that the database lacks changes the membership
   * @param voters as raft knows them after the last entry; empty if that is unknown
   */
  public record Log(LogPosition last, boolean changesMembership, Optional<List<MemberId>> voters) {
    public Log {
      voters = voters.map(ids -> ids.stream().sorted().toList());
    }

    /** Creates a WAL whose voters are unknown. */
    public Log(LogPosition last, boolean changesMembership) {
      this(last, changesMembership, Optional.empty());
    }
  }

  /**
   * A whole database.
   *
   * @param applied the last entry that it has
   */
  public record Database(LogPosition applied, long revision, List<MemberId> voters) {
    public Database {
      voters = voters.stream().sorted().toList();
    }
  }

  /** The size of the volume's file system, and how much of it can still be written, in bytes. */
  public record Space(long total, long free) {
    /** False for a file system that does not tell its size. */
    public boolean hasLessThan(long bytes) {
      return total > 0 && free < bytes;
    }
  }

  public State state() {
    if (log.isPresent()) {
      return database.isPresent() ? State.WHOLE : State.DATABASE_DAMAGED;
    }
    if (database.isPresent()) {
      return State.WAL_DAMAGED;
    }
    return damage.isEmpty() ? State.EMPTY : State.BOTH_DAMAGED;
  }

  /** The last entry that a rebuild from this disk can keep; empty if it cannot be used. */
  public Optional<LogPosition> lastUsableEntry() {
    return database.map(own -> log.map(Log::last).orElse(own.applied()));
  }

  /**
   * The highest revision that etcd can reach with these files; empty unless both parts are whole.
   * An entry raises it by one at most.
   */
  public OptionalLong highestRevision() {
    return log.isPresent() && database.isPresent()
        ? OptionalLong.of(
            database.get().revision() + log.get().last().index() - database.get().applied().index())
        : OptionalLong.empty();
  }

  /** Whether both parts are whole, and the log has entries that the database lacks. */
  public boolean hasUnappliedEntries() {
    return log.isPresent()
        && database.isPresent()
        && log.get().last().index() > database.get().applied().index();
  }
}
