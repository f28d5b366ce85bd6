package dev.requorum.core.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("B10")
@DisplayName("The history of a prefix")
class KeyHistoryTest {
  private final KeyHistory history = new KeyHistory();
  private final List<KeyChanges> rows = new ArrayList<>();
  private long revision = 1;

  @Table(
      """
      # The changes in each revision, the seconds between revisions, and the number of rows.
      99  | 60 | 1
      99  | 61 | 2
      100 | 1  | 1
      100 | 2  | 2
      """)
  @DisplayName("ends a row after a pause of a minute, or of a second if its revisions are large")
  void pause(int changes, int seconds, int count) {
    create(0, changes, "/shop/");
    create(seconds, changes, "/shop/");

    assertThat(rows()).hasSize(count);
  }

  @Test
  @DisplayName("sums up at most ten minutes in a row")
  void longestRow() {
    for (int minute = 0; minute <= 10; minute++) {
      create(60 * minute, 2, "/shop/");
    }

    assertThat(rows()).containsExactly("created 20 keys in /shop/", "created 2 keys in /shop/");
  }

  @Table(
      """
      99  | 1
      100 | 2
      """)
  @DisplayName("keeps large revisions in different directories apart")
  void directories(int changes, int count) {
    create(0, changes, "/shop/");
    create(0, changes, "/site/");

    assertThat(rows()).hasSize(count);
  }

  @Test
  @DisplayName("gives deletions their own row, which does not end the row of other changes")
  void deletions() {
    add(KeyChanges.of(Instant.EPOCH, 1, "/shop/1", 1));
    add(KeyChanges.of(Instant.EPOCH, 2, "/shop/2", 0));
    add(KeyChanges.of(Instant.EPOCH, 3, "/shop/3", 2));

    assertThat(rows()).containsExactly("created 1, updated 1 keys in /shop/", "deleted /shop/2");
  }

  @Test
  @DisplayName("shows what came before a large revision apart from what came after it")
  void aroundLargeRevision() {
    create(0, 2, "/shop/");
    create(1, 1000, "/shop/");
    create(2, 3, "/shop/");

    assertThat(rows())
        .containsExactly(
            "created 2 keys in /shop/", "created 1,000 keys in /shop/", "created 3 keys in /shop/");
  }

  private void create(int second, long keys, String directory) {
    revision++;
    add(
        new KeyChanges(
            Instant.ofEpochSecond(second), revision, revision, keys, 0, 0, directory, false));
  }

  private void add(KeyChanges changes) {
    rows.addAll(history.add(changes));
  }

  private List<String> rows() {
    return Stream.concat(rows.stream(), history.end().stream()).map(KeyChanges::inWords).toList();
  }
}
