package dev.requorum.programs.pod;

import dev.requorum.ports.task.ClaimRoom;
import dev.requorum.ports.task.TaskCommands;
import java.util.Optional;

/** A backup could not be made or restored. The message says why, for people. */
public final class BackupFailure extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final int exitCode;

  public BackupFailure(String message) {
    this(1, message);
  }

  /** A failure that the operator tells from others by an exit code of {@link TaskCommands}. */
  public BackupFailure(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  public BackupFailure(String message, Throwable cause) {
    super(message, cause);
    this.exitCode = 1;
  }

  public int exitCode() {
    return exitCode;
  }

  /** Refuses a file that is known to unpack to more than its claim holds. */
  public static void requireRoom(Optional<ClaimRoom> room, String file, long needed) {
    Optional<String> refusal = room.flatMap(claim -> claim.refusal(file, needed));
    if (refusal.isPresent()) {
      throw new BackupFailure(TaskCommands.TOO_LARGE, refusal.get());
    }
  }
}
