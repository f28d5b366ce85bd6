package dev.requorum.programs.backup;

import dev.requorum.ports.task.ClaimRoom;
import dev.requorum.ports.task.TaskCommands;
import java.util.Optional;
import org.apache.opendal.OpenDALException;

/** A backup could not be made or restored. The message says why, for people. */
final class BackupFailure extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final int exitCode;

  BackupFailure(String message) {
    this(1, message);
  }

  /** A failure that the operator tells from others by an exit code of {@link TaskCommands}. */
  BackupFailure(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  BackupFailure(String message, Throwable cause) {
    super(message, cause);
    this.exitCode = 1;
  }

  /** Whether the destination answered that it has no such file. */
  boolean isOfMissingFile() {
    return getCause() instanceof OpenDALException cause && BucketErrors.isMissingFile(cause);
  }

  int exitCode() {
    return exitCode;
  }

  /** Refuses a file that is known to unpack to more than its claim holds. */
  static void requireRoom(Optional<ClaimRoom> room, String file, long needed) {
    Optional<String> refusal = room.flatMap(claim -> claim.refusal(file, needed));
    if (refusal.isPresent()) {
      throw new BackupFailure(TaskCommands.TOO_LARGE, refusal.get());
    }
  }
}
