package dev.requorum.ports.task;

/** The commands of the operator's image that pods run, and their exit codes. */
public final class TaskCommands {

  /**
   * Takes a {@link SaveOrder}. This and the next serve a {@link BackupReport} at {@link
   * TaskPaths#LOG_PORT}.
   */
  public static final String SAVE_SNAPSHOT = "save-snapshot";

  /**
   * Takes a {@link StoreOrder}. Its termination message is a {@link StoreResult} once the backup is
   * stored, even if it is killed later.
   */
  public static final String MAKE_BACKUP = "make-backup";

  /** Takes a {@link FetchOrder}. Its termination message describes the backup. */
  public static final String FETCH_BACKUP = "fetch-backup";

  /**
   * Takes a {@link TopUpOrder}, and leaves the database to restore at {@link TaskPaths#SNAPSHOT}.
   * It succeeds even if the log cannot be read. Its termination message is a {@link FetchResult}.
   */
  public static final String TOP_UP = "top-up";

  /**
   * Takes a {@link ShipOrder}. It runs until the log ends, and says why in its termination message.
   * Meanwhile it serves a {@link LogReport} at {@link TaskPaths#LOG_PORT}.
   */
  public static final String SHIP_LOG = "ship-log";

  /** Takes a {@link Destination}, a namespace and a name. Prints the backups, the newest first. */
  public static final String LIST_BACKUPS = "list-backups";

  /**
   * Takes a {@link dev.requorum.ports.keys.KeyOrder.WithSource}. At {@link TaskPaths#LOG_PORT}, it
   * serves a list that has its {@link dev.requorum.ports.keys.KeyReport} once there is a plan. The
   * last report is its termination message.
   */
  public static final String RESTORE_KEYS = "restore-keys";

  /**
   * Takes {@code key} or {@code prefix}, its bytes in hexadecimal, and a time. Prints the changes
   * since then.
   */
  public static final String KEY_HISTORY = "key-history";

  /**
   * The variable in which {@value #KEY_HISTORY} finds a {@link
   * dev.requorum.ports.keys.HistoryOrder}.
   */
  public static final String HISTORY_ORDER = "HISTORY_ORDER";

  /** Does nothing for an hour, so that another command can be run in its container. */
  public static final String STAND_BY = "stand-by";

  /** Takes a mount, the directory to copy, and the name of the copy. */
  public static final String COPY_DIRECTORY = "copy-directory";

  /** Takes a mount, the directory to remove, and the directory in use. */
  public static final String REMOVE_DIRECTORY = "remove-directory";

  /** Takes a mount, and the directory of the current try of a bootstrap. */
  public static final String REMOVE_EARLIER_TRIES = "remove-earlier-tries";

  /**
   * Takes the mount of a whole volume, the directory that matters most, and the namespace and name
   * of a cluster. Its termination message is a list of {@link dev.requorum.ports.disk.FoundData}.
   */
  public static final String CHECK_DATA = "check-data";

  /**
   * Takes a data directory, and {@code thorough} or {@code quick}. Its termination message is a
   * {@link dev.requorum.ports.disk.DiskContent}.
   */
  public static final String READ_DISK = "read-disk";

  /** Takes a data directory, and the one to make: a copy on which etcd applies its whole log. */
  public static final String PREPARE_DRAIN = "prepare-drain";

  /** Takes that copy, and the file to make: its database, once etcd has applied the whole log. */
  public static final String FINISH_DRAIN = "finish-drain";

  /**
   * Takes the same as {@value #COPY_DIRECTORY}, and marks the whole log of the copy as committed.
   */
  public static final String COPY_AND_COMMIT = "copy-and-commit";

  /**
   * Takes a data directory on which no etcd has run, and a number of seconds. Revokes the leases
   * with a TTL up to that. Its termination message is their number, or nothing if it does not
   * understand the files.
   */
  public static final String END_SESSIONS = "end-sessions";

  /**
   * Takes a data directory on which no etcd has run, the name of the backup that it was made from,
   * and a time. If the backup is not newer, it removes the users whose passwords the operator
   * makes.
   */
  public static final String REMOVE_LOGINS = "remove-logins";

  /**
   * The exit code of an earlier release's {@value #CHECK_DATA} if the data is a copy of another
   * cluster's.
   */
  public static final int COPIED = 3;

  /**
   * The exit code of {@value #FETCH_BACKUP} if it read the file, and the content cannot be used. It
   * is not a small number, because Java exits with 3 if it runs out of memory.
   */
  public static final int DAMAGED = 65;

  /**
   * The exit code of {@value #FETCH_BACKUP} if the destination answered that it has no such backup.
   */
  public static final int MISSING = 66;

  /**
   * The exit code of {@value #FETCH_BACKUP} if it is certain that the cluster was never backed up
   * there: the destination can be read, and has no file of it at all.
   */
  public static final int NEVER_BACKED_UP = 67;

  /**
   * The exit code of {@value #FETCH_BACKUP} if the snapshot is larger than its {@link ClaimRoom}.
   */
  public static final int TOO_LARGE = 68;

  /** The exit code of the commands that drain, if the log cannot be applied. */
  public static final int NOT_DRAINED = 69;

  /** The exit code of {@value #SHIP_LOG} if the log has to begin again with a snapshot. */
  public static final int LOG_ENDED = 70;

  /** The exit code of {@value #RESTORE_KEYS} if another pod may get further. */
  public static final int INTERRUPTED = 75;

  private TaskCommands() {}
}
