package dev.requorum.e2e.backup;

import static dev.requorum.e2e.backup.LocalBackups.ACCESS;
import static dev.requorum.e2e.backup.LocalBackups.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.backup.MockServer.Answer;
import dev.requorum.e2e.backup.MockServer.Request;
import dev.requorum.e2e.world.S3Server;
import dev.requorum.programs.bucket.Bucket;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A bucket of S3")
class S3SettingsTest {

  private static final String DESTINATION =
      "{provider: s3, secretRef: {name: keys}, s3: {bucket: %s, endpoint: '%s'}}";

  private static S3Server server;

  @TempDir Path directory;

  @BeforeAll
  static void start(@TempDir Path home) {
    server = S3Server.start("127.0.0.1", home, ACCESS);
    server.createBucket(BUCKET);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  @DisplayName("is opened with keys that end in a line break")
  void lineBreak() throws IOException {
    BucketContainer container =
        container(BUCKET, server.endpoint())
            .key("AWS_ACCESS_KEY_ID", ACCESS.accessKey() + "\n")
            .key("AWS_SECRET_ACCESS_KEY", ACCESS.secretKey() + "\r\n");

    assertThat(container.run("list")).startsWith("TAKEN");
  }

  @Test
  @DisplayName("is found at an IP address and with a dot in its name, without forcePathStyle")
  void pathStyle() throws IOException {
    server.createBucket("etcd.example.com");

    assertThat(backups(BUCKET, server.endpoint()).list()).startsWith("TAKEN");
    assertThat(backups("etcd.example.com", server.endpoint()).list()).startsWith("TAKEN");
  }

  @Test
  @DisplayName("is found at an endpoint that begins with its name")
  void bucketInHost() throws IOException {
    String endpoint = "http://etcd.example.com." + server.endpoint().getAuthority();
    server.createBucket("etcd.example.com");

    assertThat(backups("etcd.example.com", endpoint).list()).startsWith("TAKEN");
  }

  @Test
  @DisplayName("is not found at an endpoint that is no URL. The message names the field")
  void noUrl() throws IOException {
    assertThat(backups(BUCKET, "127.0.0.1:port").list())
        .startsWith("1: s3.endpoint must be a URL such as https://");
  }

  @Test
  @DisplayName("is not found at an endpoint that ends with its name. The message has the right one")
  void bucketInEndpoint() throws IOException {
    LocalBackups backups = backups(BUCKET, server.endpoint() + "/" + BUCKET + "/");

    assertThat(backups.list())
        .isEqualTo(
            "1: s3.endpoint ends with the name of the bucket etcd-backups: set it to %s",
            server.endpoint());
  }

  @Test
  @Tag("assurance") // waits for all retries
  @DisplayName("is never asked without TLS at an endpoint without a scheme. The message says how")
  void plainServer() throws IOException {
    String address = server.endpoint().getAuthority();
    BucketContainer container =
        withKeys(BUCKET, address).variable("SSL_CERT_FILE", "/injected.crt");

    assertThat(container.run("list"))
        .isEqualTo(
            "1: %s does not answer over TLS. If it has none, set s3.endpoint to http://%1$s"
                .formatted(address));
  }

  @ParameterizedTest(name = "{0} MB")
  @ValueSource(ints = {1, 6})
  @Tag("assurance")
  @DisplayName("with Object Lock gets the checksums that it demands, in one part and in several")
  void objectLock(int megabytes) throws IOException {
    String bucket = "locked-" + megabytes;
    server.createBucket(bucket);
    try (MockServer locked = new MockServer(S3SettingsTest::demandChecksum)) {
      LocalBackups backups = backups(bucket, locked.url());
      Path snapshot = backups.prepare(megabytes);

      assertThat(backups.make()).isEmpty();

      Path original = Files.move(snapshot, directory.resolve("original"));
      assertThat(backups.fetch()).isEmpty();
      assertThat(snapshot).hasSameBinaryContentAs(original);
    }
  }

  @Test
  @DisplayName("with Object Lock takes a small file as the first write, as a log begins with one")
  void objectLockForText() throws IOException {
    try (MockServer locked = new MockServer(S3SettingsTest::demandChecksum);
        Bucket bucket = new Bucket(LocalBackups.bucket(URI.create(locked.url().toString())))) {
      bucket.write("locked/start.json", "{}");

      assertThat(bucket.read("locked/start.json")).contains("{}");
    }
  }

  @Test
  @DisplayName("without Object Lock gets no checksum, which some servers refuse")
  void noChecksum() throws IOException {
    try (MockServer plain = new MockServer(request -> request.forwardTo(server.endpoint()))) {
      LocalBackups backups = backups(BUCKET, plain.url());
      backups.prepare(1);

      assertThat(backups.make()).isEmpty();
      assertThat(plain.requests).isNotEmpty().noneMatch(LockedBucket::hasChecksum);
    }
  }

  /** versitygw checks a checksum, but never demands one. */
  private static Answer demandChecksum(Request request) throws IOException {
    return LockedBucket.demandChecksum(request, server.endpoint());
  }

  private BucketContainer container(String bucket, Object endpoint) throws IOException {
    return new BucketContainer(directory, DESTINATION.formatted(bucket, endpoint));
  }

  private LocalBackups backups(String bucket, Object endpoint) throws IOException {
    return withKeys(bucket, endpoint).withoutVariables();
  }

  private BucketContainer withKeys(String bucket, Object endpoint) throws IOException {
    return container(bucket, endpoint)
        .key("AWS_ACCESS_KEY_ID", ACCESS.accessKey())
        .key("AWS_SECRET_ACCESS_KEY", ACCESS.secretKey());
  }
}
