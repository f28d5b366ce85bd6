package dev.requorum.core.keys;

import dev.requorum.ports.keys.KeyMode;
import dev.requorum.ports.keys.KeyPlan;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** What a restore does with one key. */
public enum KeyVerdict {
  CREATE,
  RESET,
  DELETE,
  SAME,
  KEPT,
  /** Such a key belongs to a session. Without its lease, a lock would be held for ever. */
  LEASED,
  TOO_LARGE;

  /** A key that exists, with anything that stands for its value. */
  public record Version<V>(V value, boolean leased) {}

  /**
   * Decides on a key that existed then, or exists now.
   *
   * @param fits whether a transaction can take its write
   */
  public static <V> KeyVerdict of(
      KeyMode mode, Optional<Version<V>> then, Optional<Version<V>> now, boolean fits) {
    if (Stream.concat(then.stream(), now.stream()).anyMatch(Version::leased)) {
      return LEASED;
    }
    if (then.equals(now)) {
      return SAME;
    }
    KeyVerdict needed = now.isEmpty() ? CREATE : then.isEmpty() ? DELETE : RESET;
    boolean allowed =
        switch (mode) {
          case MISSING -> needed == CREATE;
          case CHANGED -> needed != DELETE;
          case EXACT -> true;
        };
    if (!allowed) {
      return KEPT;
    }
    return fits ? needed : TOO_LARGE;
  }

  public boolean writes() {
    return this == CREATE || this == RESET || this == DELETE;
  }

  /**
   * @param stored how many keys the prefix had
   */
  public static KeyPlan.Counts counts(long stored, ToLongFunction<KeyVerdict> keys) {
    return new KeyPlan.Counts(
        stored,
        keys.applyAsLong(CREATE),
        keys.applyAsLong(RESET),
        keys.applyAsLong(DELETE),
        keys.applyAsLong(SAME),
        keys.applyAsLong(KEPT),
        keys.applyAsLong(LEASED),
        keys.applyAsLong(TOO_LARGE));
  }
}
