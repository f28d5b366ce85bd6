package dev.requorum.core.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.keys.KeyVerdict.Version;
import dev.requorum.core.model.Table;
import dev.requorum.ports.keys.KeyMode;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("B09")
@DisplayName("The plan for a restore of keys")
class KeyVerdictTest {

  @Table(
      """
      # The value then and now, and whether a transaction can take the write.
      EXACT   | old    |     | true  | CREATE
      EXACT   | old    | new | true  | RESET
      EXACT   |        | new | true  | DELETE
      EXACT   | old    | old | true  | SAME
      MISSING | old    | new | true  | KEPT
      EXACT   | leased |     | true  | LEASED
      EXACT   | old    |     | false | TOO_LARGE
      """)
  @DisplayName("says what becomes of each key")
  void verdict(KeyMode mode, String then, String now, boolean fits, KeyVerdict verdict) {
    assertThat(KeyVerdict.of(mode, version(then), version(now), fits)).isEqualTo(verdict);
  }

  @Test
  @DisplayName("counts the keys of each verdict")
  void counts() {
    Map<KeyVerdict, Long> keys =
        Map.of(
            KeyVerdict.CREATE, 1L,
            KeyVerdict.RESET, 2L,
            KeyVerdict.DELETE, 3L,
            KeyVerdict.SAME, 4L,
            KeyVerdict.KEPT, 5L,
            KeyVerdict.LEASED, 6L,
            KeyVerdict.TOO_LARGE, 7L);

    assertThat(KeyVerdict.counts(25, keys::get))
        .extracting("stored", "create", "reset", "delete", "same", "kept", "leased", "tooLarge")
        .containsExactly(25L, 1L, 2L, 3L, 4L, 5L, 6L, 7L);
  }

  private static Optional<Version<String>> version(String value) {
    return Optional.ofNullable(value).map(one -> new Version<>(one, one.equals("leased")));
  }
}
