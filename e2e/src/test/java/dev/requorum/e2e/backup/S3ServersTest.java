package dev.requorum.e2e.backup;

import static dev.requorum.e2e.backup.LocalBackups.ACCESS;
import static dev.requorum.e2e.backup.LocalBackups.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.GarageServer;
import dev.requorum.e2e.world.S3Server;
import dev.requorum.ports.task.Destination;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A bucket returns a backup as it was, and says which setting is wrong")
class S3ServersTest {

  @TempDir Path directory;
  @TempDir Path scratch;

  @Test
  void versitygw() throws IOException {
    try (S3Server server = S3Server.start("127.0.0.1", directory, ACCESS)) {
      server.createBucket(BUCKET);
      check(server.endpoint());
    }
  }

  @Test
  @Tag(Scenario.ASSURANCE)
  void garage() throws IOException {
    assumeTrue(GarageServer.isThere(), "garage is missing: e2e/binaries/ensure.sh garage");
    try (GarageServer server = GarageServer.start("127.0.0.1", directory, ACCESS, BUCKET)) {
      check(server.endpoint());
    }
  }

  private void check(URI server) throws IOException {
    LocalBackups backups = new LocalBackups(LocalBackups.bucket(server), scratch);
    for (int megabytes : List.of(1, 12)) { // in one part, and in several
      Path snapshot = backups.prepare(megabytes);
      assertThat(backups.make()).isEmpty();
      Path original = Files.move(snapshot, scratch.resolve("original-" + megabytes));
      assertThat(backups.fetch()).isEmpty();
      assertThat(Files.mismatch(snapshot, original)).as("the first difference").isEqualTo(-1);
    }
    assertThat(backups.list()).hasLineCount(3).contains("3.6.16");

    String refused = "the bucket etcd-backups refused the key in Secret s3 (";
    wrong(server, "secret_access_key", "wrong", refused);
    wrong(server, "access_key_id", "GK00000000000000000000ffff", refused);
    wrong(server, "region", "eu-1", "the bucket etcd-backups is not in region eu-1: set s3.region");
    wrong(server, "bucket", "others", "there is no bucket etcd-backups at " + server);
  }

  private void wrong(URI server, String option, String value, String words) {
    Destination bucket = LocalBackups.bucket(server);
    bucket.options().put(option, value);
    LocalBackups backups = new LocalBackups(bucket, scratch);
    for (String said : List.of(backups.list(), backups.fetch(), backups.make())) {
      assertThat(said).startsWith("1: " + words).hasSizeLessThanOrEqualTo(250);
      assertThat(said).doesNotContain("{", "\n", ACCESS.secretKey());
    }
  }
}
