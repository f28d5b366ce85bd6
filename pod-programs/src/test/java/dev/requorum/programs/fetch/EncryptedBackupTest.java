package dev.requorum.programs.fetch;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.Destination.MountedSecret;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.SnapshotFormat;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.BackupCommands;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.compare.SnapshotData;
import dev.requorum.programs.packing.AgeKeys;
import dev.requorum.programs.packing.SnapshotFile;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The programs zstd and age made the file in format-2 from the snapshot in format-1. Never write it
 * anew.
 */
@DisplayName("An encrypted backup")
@Tag("unit")
public class EncryptedBackupTest {
  private static final Path RESOURCES =
      Path.of("src/test/resources/dev/requorum/programs/fetch").toAbsolutePath();
  private static final String NAME = "default/demo/uid/20261223T090000Z-6";
  private static final String FILE = NAME + ".db.zst.age";
  private static final String RECIPIENT =
      "age127q3elaetxgqz423raph8fe766zyyygzkatqk7hcekyu5the9e4qp0qxmn";

  /** The size of the pieces that age encrypts. */
  private static final int CHUNK = 1 << 16;

  private final String key = Files.readString(RESOURCES.resolve("format-2-key/key.txt"));
  private final Path claim;
  private final Path secret;
  private final MountedSecret mounted;
  private final PodFiles place;

  EncryptedBackupTest(@TempDir Path claim, @TempDir Path secret, @TempDir Path scratch)
      throws IOException {
    this.claim = claim;
    this.secret = secret;
    mounted = new MountedSecret("backup-key", secret.toString());
    place = new PodFiles(scratch, scratch.resolve("none"), scratch.resolve("message"));
    Files.createDirectories(claim.resolve(FILE).getParent());
    for (String file : List.of(FILE, NAME + ".json")) {
      Files.copy(RESOURCES.resolve("format-2").resolve(file), claim.resolve(file));
    }
  }

  @Test
  @DisplayName("is fetched with a former key, beside a new and a mistyped one")
  void formerKey() throws IOException, GeneralSecurityException {
    Files.writeString(secret.resolve("key.txt"), newKey());
    Files.writeString(secret.resolve("broken.txt"), "AGE-SECRET-KEY-1QQQQQQQQQQQQ");
    Files.writeString(secret.resolve("2025.txt"), key.replace("\n", "\r\n"), UTF_16);

    assertIsFetched(FILE);
  }

  @Test
  @DisplayName("is not taken for damaged if its key is missing. The message names the public key")
  void wrongKey() throws IOException, GeneralSecurityException {
    Files.writeString(secret.resolve("key.txt"), newKey());

    assertThat(fetch(FILE, List.of(mounted, new MountedSecret("deleted", secret + "/none"))))
        .isEqualTo(
            "1: the backup is encrypted for %s. Add its key to Secret backup-key or deleted",
            RECIPIENT);
    assertThat(fetch(FILE, List.of()))
        .contains("Name the Secret with its key in encryption.secretRef");
  }

  @Test
  @DisplayName("is damaged if any byte is changed, or its end is missing")
  void damaged() throws IOException {
    Files.writeString(secret.resolve("key.txt"), key);
    byte[] whole = Files.readAllBytes(claim.resolve(FILE));

    for (int at = 0; at < whole.length; at += at < 200 ? 3 : 97) {
      byte[] changed = whole.clone();
      changed[at] ^= 1;
      for (byte[] content : List.of(changed, Arrays.copyOf(whole, at))) {
        Files.write(claim.resolve(FILE), content);
        assertThat(fetch(FILE, List.of(mounted)))
            .as("at %d", at)
            .isEqualTo("65: %s was damaged after it was stored", FILE);
      }
    }
  }

  @Test
  @DisplayName("of another tool is opened by its content")
  void foreign() throws IOException {
    Files.move(claim.resolve(FILE), claim.resolve("talos"));
    assertThat(fetch("talos", List.of(mounted)))
        .isEqualTo("65: talos is encrypted with age. Add its key to Secret backup-key");

    Files.writeString(secret.resolve("key.txt"), key);

    assertIsFetched("talos");
  }

  @Test
  @DisplayName("is made only with the key in key.txt")
  void current() throws IOException, GeneralSecurityException {
    Files.writeString(secret.resolve("former.txt"), newKey());
    assertThatThrownBy(() -> AgeKeys.current(mounted))
        .hasMessageContaining("Secret backup-key does not exist, or has no valid key in key.txt");

    Files.writeString(secret.resolve("key.txt"), key);

    assertThat(AgeKeys.current(mounted).recipients()).containsExactly(RECIPIENT);
  }

  static List<SnapshotFormat> formats() {
    return SnapshotFormat.all();
  }

  @ParameterizedTest
  @MethodSource("formats")
  @DisplayName(
      "is unchanged after packing and unpacking in each format, also at the chunk boundaries of age")
  void roundTrip(SnapshotFormat format) throws IOException {
    Files.writeString(secret.resolve("key.txt"), key);
    SnapshotFile file = new SnapshotFile(format, AgeKeys.current(mounted));
    // Packing adds less than 60 bytes to random ones, and the header of age less than 200.
    var sizes =
        IntStream.concat(
            IntStream.range(CHUNK - 260, CHUNK), IntStream.range(2 * CHUNK - 60, 2 * CHUNK));

    for (int size : format.encrypted() ? sizes.toArray() : new int[] {CHUNK}) {
      byte[] snapshot = new byte[size];
      new Random(size).nextBytes(snapshot);
      ByteArrayOutputStream stored = new ByteArrayOutputStream();
      try (OutputStream out = file.packing(stored)) {
        out.write(snapshot);
      }
      try (InputStream in = file.unpacking(new ByteArrayInputStream(stored.toByteArray()))) {
        assertThat(Arrays.mismatch(in.readAllBytes(), snapshot))
            .as("of %d bytes", size)
            .isNegative();
      }
    }
  }

  public static String newKey() throws GeneralSecurityException {
    return new String(
        new X25519KeyPairGenerator().generateKeyPair().getPrivate().getEncoded(), UTF_8);
  }

  private void assertIsFetched(String file) throws IOException {
    assertThat(fetch(file, List.of(mounted))).startsWith("0: ");
    try (BoltFile database = BoltFile.open(place.snapshot())) {
      assertThat(new SnapshotData(database).hash()).isEqualTo(new DataHash(3, 6, 3706042470L));
    }
  }

  /** The exit code, and what was logged. */
  private String fetch(String file, List<MountedSecret> keys) {
    var destination = new Destination("claim backups", "", "fs", Map.of("root", claim.toString()));
    var order =
        new FetchOrder(
            destination,
            Optional.of(file),
            Optional.empty(),
            Optional.empty(),
            "3.6.16",
            Optional.empty(),
            keys,
            Optional.empty());
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    PrintStream log = new PrintStream(said, true, UTF_8);
    int code =
        new BackupCommands(place, log, log)
            .run(List.of(TaskCommands.FETCH_BACKUP, Json.write(order)));
    return code + ": " + said.toString(UTF_8).strip();
  }
}
