package dev.requorum.backup;

/** A backup could not be made or restored. The message says why, for people. */
final class BackupFailure extends RuntimeException {

  private static final long serialVersionUID = 1L;

  BackupFailure(String message) {
    super(message);
  }

  BackupFailure(String message, Throwable cause) {
    super(message, cause);
  }
}
