package dev.requorum.operator.config;

/** The operator cannot start. The message says why and what to do. */
public final class StartFailure extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public StartFailure(String format, Object... values) {
    super(format.formatted(values));
  }
}
