package dev.requorum.operator.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("unit")
@DisplayName("The time that the operator has waited for a CPU")
class CpuTimesTest {

  @TempDir private Path threads;

  @Test
  @DisplayName("is the sum over its threads, and does not fall when a thread ends")
  void sum() throws IOException {
    CpuTimes times = new CpuTimes(threads);
    waited("1", 2);
    Path ending = waited("2", 3);
    assertThat(times.waitedSeconds()).isEqualTo(5);

    Files.delete(ending);
    waited("1", 4);

    assertThat(times.waitedSeconds()).isEqualTo(7);
  }

  @Test
  @DisplayName("is not a number if the kernel does not tell it")
  void unknown() {
    assertThat(new CpuTimes(threads).waitedSeconds()).isNaN();
    assertThat(new CpuTimes(threads.resolve("missing")).waitedSeconds()).isNaN();
  }

  private Path waited(String thread, int seconds) throws IOException {
    Path file = Files.createDirectories(threads.resolve(thread)).resolve("schedstat");
    return Files.writeString(file, "900 %d000000000 7%n".formatted(seconds));
  }
}
