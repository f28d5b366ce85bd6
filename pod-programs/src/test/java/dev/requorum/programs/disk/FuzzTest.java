package dev.requorum.programs.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.requorum.ports.disk.DiskContent;
import dev.requorum.programs.bolt.NotUnderstood;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code FUZZ} sets the number of tries for each version, and {@code SEED} what they are. */
@Tag("D01")
@Tag("assurance")
@DisplayName("Whatever happens to the bytes of a data directory")
class FuzzTest {
  private static final int TRIES = Integer.parseInt(System.getenv().getOrDefault("FUZZ", "700"));
  private static final long SEED = Long.parseLong(System.getenv().getOrDefault("SEED", "1"));

  @TempDir private Path directory;

  @ParameterizedTest(name = "etcd {0}")
  @MethodSource("dev.requorum.programs.disk.DataDirectoryTest#versions")
  @DisplayName("the reading is a result or unknown, and a whole log ends no later than it did")
  void anyBytes(String version) throws IOException {
    DiskContent whole = DataDirectory.read(Samples.of(version, directory), true);
    Samples.cut(Samples.wal(directory), Samples.end(directory).offset() + 512);
    Random random = new Random(SEED);
    Set<DiskContent.State> found = EnumSet.noneOf(DiskContent.State.class);

    for (int i = 0; i < TRIES; i++) {
      Path file = random.nextBoolean() ? Samples.wal(directory) : Samples.database(directory);
      byte[] original = Files.readAllBytes(file);
      Files.write(file, changed(original, random));
      String which = "try %d with SEED=%d".formatted(i, SEED);
      assertDoesNotThrow(this::read, which)
          .ifPresent(
              disk -> {
                found.add(disk.state());
                disk.log()
                    .ifPresent(
                        log ->
                            assertThat(log.last())
                                .as(which)
                                .isLessThanOrEqualTo(whole.log().orElseThrow().last()));
              });
      Files.write(file, original);
    }

    assertThat(found).contains(DiskContent.State.WAL_DAMAGED, DiskContent.State.DATABASE_DAMAGED);
  }

  private Optional<DiskContent> read() throws IOException {
    try {
      return Optional.of(DataDirectory.read(directory, true));
    } catch (NotUnderstood unknown) {
      return Optional.empty();
    }
  }

  /** Half of the changes are at the beginning of a page, where its header and its offsets are. */
  private static byte[] changed(byte[] original, Random random) {
    byte[] bytes = original.clone();
    for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
      int any = random.nextInt(bytes.length);
      int at =
          random.nextBoolean()
              ? any
              : Math.min(bytes.length - 1, any / 4096 * 4096 + random.nextInt(80));
      int length = Math.min(bytes.length - at, 1 << random.nextInt(13));
      switch (random.nextInt(6)) {
        case 0 -> Arrays.fill(bytes, at, at + length, (byte) 0);
        case 1 -> Arrays.fill(bytes, at, at + length, (byte) -1);
        case 2 ->
            System.arraycopy(
                original, random.nextInt(original.length - length + 1), bytes, at, length);
        case 3 -> bytes = Arrays.copyOf(bytes, at + 1);
        default -> bytes[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
      }
    }
    return bytes;
  }
}
