package dev.requorum.ports;

import java.util.Optional;
import java.util.function.Function;

/**
 * The result of an observation: a known value, or the reason why it is unknown. Never treat unknown
 * as down, absent, or zero.
 */
public sealed interface Fact<T> {

  /** A known value. {@code seen} is never null; an absence is a known {@code Optional.empty()}. */
  record Known<T>(T seen) implements Fact<T> {}

  /**
   * A failed observation. {@code cause} is a sentence for a human: an address and an error, never a
   * secret.
   */
  record Unknown<T>(String cause) implements Fact<T> {}

  static <T> Fact<T> known(T value) {
    return new Known<>(value);
  }

  static <T> Fact<T> unknown(String why) {
    return new Unknown<>(why);
  }

  default boolean isKnown() {
    return this instanceof Known<T>;
  }

  /** The value, or empty if it is unknown. */
  default Optional<T> value() {
    return this instanceof Known<T> known ? Optional.of(known.seen()) : Optional.empty();
  }

  /** Why it is unknown; empty if it is known. */
  default Optional<String> why() {
    return this instanceof Unknown<T> unknown ? Optional.of(unknown.cause()) : Optional.empty();
  }

  default <R> Fact<R> map(Function<? super T, ? extends R> function) {
    return flatMap(seen -> known(function.apply(seen)));
  }

  /** Returns the fact that follows from the value; unknown if this one is. */
  default <R> Fact<R> flatMap(Function<? super T, Fact<R>> next) {
    return value().map(next).orElseGet(() -> unknown(why().orElseThrow()));
  }
}
