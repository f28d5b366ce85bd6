package dev.requorum.e2e.backup;

import static com.google.common.io.Files.fileTraverser;
import static dev.requorum.e2e.backup.LocalBackups.ACCESS;
import static dev.requorum.e2e.backup.LocalBackups.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.S3Server;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Daemon;
import dev.requorum.ports.task.Destination;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@DisplayName("While a backup is stored or fetched, if")
@Execution(ExecutionMode.CONCURRENT) // they mostly wait
class BrokenBucketTest {

  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final int LARGE = 100;
  private static final int PART = 5 << 20;
  private static final String FULL = "1: the %s is full (%s). Enlarge it, or delete old files";
  private static final String AWAY =
      "1: the bucket etcd-backups cannot be reached at %s%s. Check s3.endpoint, the proxy and network policies";

  @TempDir Path scratch;
  @AutoClose private S3Server server;
  private Path bucket;
  private LocalBackups backups;

  @BeforeEach
  void start(@TempDir Path directory) {
    server = S3Server.start("127.0.0.1", directory, ACCESS);
    bucket = server.createBucket(BUCKET);
    backups = new LocalBackups(LocalBackups.bucket(server.endpoint()), scratch);
  }

  @Test
  @Tag("assurance")
  @DisplayName(
      "the server of a bucket dies during an upload, there is no backup, and the next one succeeds")
  void diesInUpload() throws IOException {
    backups.prepare(LARGE);

    assertThat(killDuring(backups::make, bucket).join())
        .isEqualTo(AWAY, server.endpoint(), ": Connection refused");
    server.restart();
    assertThat(backups.list()).startsWith("TAKEN").hasLineCount(1);
    backups.prepare(1);
    assertThat(backups.make()).isEmpty();
    assertThat(backups.list()).hasLineCount(2);
  }

  @Test
  @Tag(Scenario.ASSURANCE)
  @DisplayName("the server is away for a moment, an upload succeeds. If it dies, a download fails")
  void isAway() throws IOException {
    Path snapshot = backups.prepare(LARGE);
    CompletableFuture<String> upload = killDuring(backups::make, bucket);
    server.restart();
    assertThat(upload.join()).isEmpty();
    assertThat(backups.fetch()).isEmpty();

    Files.delete(snapshot);
    assertThat(killDuring(backups::fetch, snapshot).join()).isEqualTo(AWAY, server.endpoint(), "");
  }

  /** The process of the tests has a mount namespace of its own. */
  @Test
  @Tag("assurance")
  @DisplayName("a bucket has no room, there is no backup. Nothing is left on a full volume")
  void isFull() throws Exception {
    backups.prepare(20);
    run("mount", "-t", "tmpfs", "-o", "size=10m", "tmpfs", bucket.toString());
    try {
      var claim = new Destination("claim b", "", "fs", Map.of("root", bucket.toString()));
      assertThat(new LocalBackups(claim, scratch).make())
          .isEqualTo(FULL, "claim b", "No space left on device");
      assertThat(files(bucket)).isEmpty();

      assertThat(backups.make()).isEqualTo(FULL, "bucket etcd-backups", "InsufficientStorage");
      assertThat(backups.list()).startsWith("TAKEN").hasLineCount(1);
    } finally {
      run("umount", "--lazy", bucket.toString());
    }
  }

  /** The snapshot is a pipe, which the command opens once it has compared the member. */
  @Test
  @DisplayName("a member dies during the upload, the backup counts, and old ones stay")
  @Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void memberDies() throws Exception {
    Path snapshot = backups.prepare(0);
    URI url = URI.create("http://127.0.0.1:2479");
    Daemon member = LocalBackups.emptyEtcd(url);
    Await.until("a first backup", LIMIT, () -> backups.make(url).isEmpty(), member::lastWords);
    Files.delete(snapshot);
    run("mkfifo", snapshot.toString());

    var upload = CompletableFuture.supplyAsync(() -> backups.make(url));
    try (OutputStream pipe = Files.newOutputStream(snapshot)) {
      member.close();
      pipe.write(1);
    }

    assertThat(upload.join()).isEmpty();
    assertThat(scratch.resolve("message")).content().contains("\"notDeleted\":\"ask demo-0");
  }

  private CompletableFuture<String> killDuring(Supplier<String> command, Path target) {
    CompletableFuture<String> result = CompletableFuture.supplyAsync(command);
    BooleanSupplier begun = () -> files(target).mapToLong(File::length).sum() >= PART;
    Await.until("a part has arrived", LIMIT, begun, () -> result.getNow(""));
    server.process().kill();
    return result;
  }

  /** Unlike {@code Files.walk}, it does not fail if a file goes away meanwhile. */
  private static Stream<File> files(Path top) {
    return Streams.stream(fileTraverser().breadthFirst(top.toFile())).filter(File::isFile);
  }

  private static void run(String... command) throws Exception {
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
  }
}
