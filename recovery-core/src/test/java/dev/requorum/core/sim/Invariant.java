package dev.requorum.core.sim;

/**
 * A promise that the simulator checks in each story. Each class has it as one sentence, {@code
 * PROMISE}, which is also its line in docs/specification.md.
 *
 * <p>No commit changes both an invariant and the product. If a check is wrong, correct it in a
 * commit of its own, which says why.
 */
interface Invariant {
  World world();

  /** Fails the story if this happened. */
  default void forbid(boolean happened, String format, Object... arguments) {
    world().report.checked.add(getClass());
    if (happened) {
      broken(format, arguments);
    }
  }

  default void broken(String format, Object... arguments) {
    world().report.broken(getClass(), format.formatted(arguments));
  }
}
