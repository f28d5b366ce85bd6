package dev.requorum.core.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Table;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("B10")
@DisplayName("A row in the history of a prefix")
class KeyChangesTest {

  @Table(
      """
      /shop/orders/1                | deleted /shop/orders/1
      /shop/orders/1 /shop/orders/1 | deleted 2 times: /shop/orders/1
      /shop/orders/1 /shop/orders/2 | deleted 2 keys in /shop/orders/
      /shop/orders/1 /shop/offers/1 | deleted 2 keys in /shop/
      /shop/1 /shop/12 /shop/1      | deleted 3 keys in /shop/
      /shop /site                   | deleted 2 keys in /
      order-1 order-2               | deleted 2 keys in order-
      """)
  @DisplayName("names its only key, or the directory that all its keys share")
  void place(String keys, String words) {
    assertThat(Stream.of(keys.split(" ")).map(KeyChangesTest::deletion).reduce(KeyChanges::and))
        .map(KeyChanges::inWords)
        .contains(words);
  }

  @Test
  @DisplayName("escapes spaces, backslashes and control characters, but no other ASCII")
  void escapes() {
    assertThat(deletion("! \\\n~\177").inWords()).isEqualTo("deleted !\\x20\\x5c\\x0a~\\x7f");
  }

  @Test
  @DisplayName("shows the first 1,024 bytes of a name, and says if there are more")
  void longName() {
    String name = "k".repeat(1024);

    assertThat(deletion(name).inWords()).isEqualTo("deleted " + name);
    assertThat(deletion(name + "k").inWords()).isEqualTo("deleted " + name + " ...");
  }

  private static KeyChanges deletion(String key) {
    return KeyChanges.of(Instant.EPOCH, 2, key, 0);
  }
}
