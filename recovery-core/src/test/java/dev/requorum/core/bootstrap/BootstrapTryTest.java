package dev.requorum.core.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A try to restore the first data")
class BootstrapTryTest {

  private static final BootstrapTry SECOND = new BootstrapTry("first-data", 2);

  @Test
  @DisplayName("is known by its directory")
  void directory() {
    assertThat(SECOND.next().directory()).isEqualTo("first-data-3");
    assertThat(BootstrapTry.of("first-data-2")).contains(SECOND);
    assertThat(BootstrapTry.of("member")).isEmpty();
  }

  @Test
  @DisplayName("may remove only the directories of earlier tries of its series")
  void removes() {
    assertThat(SECOND.mayRemove("first-data-1")).isTrue();
    assertThat(SECOND.mayRemove("first-data-2")).isFalse();
    assertThat(SECOND.mayRemove("first-data-3")).isFalse();
    assertThat(SECOND.mayRemove("20260131-120000-1")).isFalse();
  }
}
