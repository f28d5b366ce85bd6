package dev.requorum.e2e.world;

/** A container cannot be started now. Reason and message become those of its waiting state. */
final class CannotStartException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  final String reason;

  CannotStartException(String reason, String message) {
    super(message);
    this.reason = reason;
  }

  CannotStartException(String message) {
    this("CreateContainerConfigError", message);
  }
}
