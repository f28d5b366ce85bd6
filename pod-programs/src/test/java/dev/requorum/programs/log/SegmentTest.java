package dev.requorum.programs.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.core.backup.SegmentName;
import dev.requorum.jetcd.Revision;
import dev.requorum.ports.task.Compression;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.SnapshotFormat;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.fetch.EncryptedBackupTest;
import dev.requorum.programs.packing.AgeKeys;
import dev.requorum.programs.pod.BackupFailure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A segment of a log")
@Tag("unit")
class SegmentTest {
  private static final String TIMELINES = "default/demo.log/uid/";
  private static final Instant AT = Instant.parse("2026-12-23T09:14:07.250Z");

  /** As the first release with a log wrote it. Never change it. */
  private static final byte[] FORMAT_1 =
      HexFormat.of()
          .parseHex(
              "726571756f72756d2d6c6f672f310a"
                  + "0002742f"
                  + "00000001"
                  + "0000000000000009"
                  + "000000000000003c"
                  + "0000000000001267"
                  + "00000001"
                  + "000001a2a22de812"
                  + "00000002"
                  + "00"
                  + "0000000000000009"
                  + "00000003"
                  + "707574"
                  + "01"
                  + "0000000000000000"
                  + "00000003"
                  + "64656c");

  @Test
  @DisplayName("is read and written as its format says")
  void format() throws IOException {
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    segment("t/", 4711, AT).writeTo(written);

    assertThat(Segment.read(new ByteArrayInputStream(FORMAT_1))).isEqualTo(segment("t/", 4711, AT));
    assertThat(written.toByteArray()).isEqualTo(FORMAT_1);
  }

  @Test
  @DisplayName("with random changes is read as what it says, or refused. Nothing else happens")
  void fuzz() throws IOException {
    Random random = new Random(Long.parseLong(System.getenv().getOrDefault("SEED", "1")));
    int refused = 0;
    for (int i = 0; i < 5000; i++) {
      byte[] changed =
          Arrays.copyOf(FORMAT_1, FORMAT_1.length + (i % 4 == 0 ? random.nextInt(-40, 4) : 0));
      random
          .ints(1 + random.nextInt(3), 19, changed.length)
          .forEach(at -> changed[at] = (byte) random.nextInt());
      try {
        assertThat(Segment.read(new ByteArrayInputStream(changed)).revisions()).isNotEmpty();
      } catch (IOException expected) {
        refused++;
      }
    }
    assertThat(refused).isBetween(1, 4999);
  }

  @Test
  @DisplayName(
      "is deleted when it is old, but only if all before it are, and counts only in its own timeline")
  void inBucket(@TempDir Path claim) throws IOException {
    try (Bucket bucket =
        new Bucket(new Destination("claim backups", "", "fs", Map.of("root", claim.toString())))) {
      StoredLog log = new StoredLog(bucket, TIMELINES + "first/", AgeKeys.none());
      Map<Long, Instant> times =
          Map.of(
              5L,
              AT.minusSeconds(9),
              10_000L,
              AT.minusSeconds(1),
              10_001L,
              AT,
              10_002L,
              AT.minusSeconds(1),
              20_000L,
              AT.minusSeconds(1));
      for (var one : times.entrySet()) {
        log.add(segment("another/", one.getKey(), one.getValue()), SnapshotFormat.GZIP);
      }

      StoredLog.deleteBefore(AT, bucket, TIMELINES);

      assertThat(bucket.list(TIMELINES))
          .map(path -> SegmentName.of(path).orElseThrow().first())
          .containsOnly(10_001L, 10_002L, 20_000L);
      assertThat(log.readFrom(10_000, any -> true))
          .get()
          .asString()
          .endsWith("it has other revisions than its name says");
    }
  }

  @Test
  @DisplayName("that needs another key fails the reading. One with a damaged header only ends it")
  void key(@TempDir Path claim, @TempDir Path secret) throws IOException, GeneralSecurityException {
    var mounted = new Destination.MountedSecret("key", secret.toString());
    Files.writeString(secret.resolve(AgeKeys.CURRENT), EncryptedBackupTest.newKey());
    AgeKeys right = AgeKeys.current(mounted);
    Files.writeString(secret.resolve(AgeKeys.CURRENT), EncryptedBackupTest.newKey());
    try (Bucket bucket =
        new Bucket(new Destination("claim backups", "", "fs", Map.of("root", claim.toString())))) {
      StoredLog log = new StoredLog(bucket, "t/", right);
      log.add(segment("t/", 5, AT), new SnapshotFormat(Compression.GZIP, true));
      String file = bucket.list("t/").get(0);

      for (AgeKeys wrong : List.of(AgeKeys.none(), AgeKeys.current(mounted))) {
        assertThatThrownBy(() -> new StoredLog(bucket, "t/", wrong).readFrom(4, any -> true))
            .isInstanceOf(BackupFailure.class)
            .hasMessageContainingAll("no key opens", "encryption.secretRef", file);
      }
      byte[] whole = Files.readAllBytes(claim.resolve(file));
      for (int length = 0; length < whole.length; length += 7) {
        Files.write(claim.resolve(file), Arrays.copyOf(whole, length));
        assertThat(log.readFrom(4, any -> true))
            .as("%d bytes", length)
            .get()
            .asString()
            .contains("is damaged");
      }
    }
  }

  private static Segment segment(String timeline, long revision, Instant at) {
    var changes =
        List.of(
            new Revision.Change(false, ByteBuffer.wrap("put".getBytes(UTF_8)), 9),
            new Revision.Change(true, ByteBuffer.wrap("del".getBytes(UTF_8)), 0));
    return new Segment(
        timeline, new TreeMap<>(Map.of(9L, 60L)), List.of(new Revision(revision, at, changes)));
  }
}
