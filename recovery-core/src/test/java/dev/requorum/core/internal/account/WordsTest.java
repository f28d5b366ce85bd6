package dev.requorum.core.internal.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Messages;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A part of a message")
class WordsTest {

  @Test
  @DisplayName("is shortened only if it is too long")
  void shortened() {
    assertThat(Messages.names(List.of("a", "b", "c", "d"))).isEqualTo("a, b, c, d");
    assertThat(Messages.names(List.of("a", "b", "c", "d", "e"))).isEqualTo("a, b, c, d and 1 more");
    assertThat(Words.quote("x".repeat(100))).isEqualTo("x".repeat(100));
    assertThat(Words.quote("x".repeat(101))).isEqualTo("x".repeat(99) + "…");
  }

  @Test
  @DisplayName("words that just fit into a message are not cut")
  void justFits() {
    String said = "x".repeat(Words.LONGEST);

    assertThat(Words.around("", said, "")).isEqualTo(said);
  }
}
