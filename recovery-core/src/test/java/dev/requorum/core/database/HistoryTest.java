package dev.requorum.core.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.etcd.History;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("A05")
class HistoryTest {

  @Test
  @DisplayName("History is most of the data if there are more than two revisions for each key")
  void mostOfData() {
    assertThat(new History(100, 200).isMostOfData()).isFalse();
    assertThat(new History(100, 201).isMostOfData()).isTrue();
  }
}
