package dev.requorum.core.database;

/** The size of its database, in bytes, at which a member raises the alarm NOSPACE. */
public record Quota(long bytes) {

  /** That of an etcd without {@code --quota-backend-bytes}. */
  public static final Quota DEFAULT = new Quota(2L << 30);

  public Quota {
    if (bytes <= 0) {
      throw new IllegalArgumentException(
          "a quota must be positive, such as 2147483648, not " + bytes);
    }
  }

  /** Whether a database of this size is far enough from the alarm. */
  public boolean leavesRoom(long size) {
    return size * 100 / bytes < 90;
  }

  /** Whether so much free space is worth a defragmentation. */
  public boolean isWorth(long free) {
    return free >= Math.min(bytes, DEFAULT.bytes) / 10;
  }
}
