package dev.requorum.programs.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code SEED} chooses the version and the damage. {@code scripts/disks} plays many more cases. */
@Tag("D01")
@Tag("assurance")
@DisplayName("On damaged files of a real etcd")
class ComparisonTest {
  private static final long SEED = Long.parseLong(System.getenv().getOrDefault("SEED", "1"));
  private static final int CASES = 12;

  @Test
  @DisplayName("the reader never says whole if etcd fails, nor damaged if etcd has all data")
  void agree(@TempDir Path directory) throws IOException {
    List<String> versions = Samples.installed();
    Comparison comparison =
        new Comparison(versions.get(Math.floorMod(SEED, versions.size())), directory, SEED);

    for (int i = 0; i < CASES; i++) {
      comparison.play(SEED + i);
    }

    assertThat(comparison.disagreements()).as("SEED=%d", SEED).isEmpty();
  }
}
