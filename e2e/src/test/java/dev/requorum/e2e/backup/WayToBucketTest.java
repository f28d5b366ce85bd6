package dev.requorum.e2e.backup;

import static dev.requorum.e2e.backup.LocalBackups.ACCESS;
import static dev.requorum.e2e.backup.LocalBackups.BUCKET;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.S3Server;
import dev.requorum.e2e.world.ServerCertificate;
import dev.requorum.programs.bucket.TlsProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** OpenDAL reads the environment of its process, so these commands have processes of their own. */
@Tag(Scenario.ASSURANCE)
@DisplayName("Backups reach a bucket")
class WayToBucketTest {

  @TempDir Path directory;
  @TempDir Path scratch;
  @AutoClose private final TinyProxy proxy;
  @AutoClose private S3Server server;

  WayToBucketTest() throws IOException {
    proxy = new TinyProxy();
  }

  @Test
  @DisplayName("through an HTTP proxy")
  void proxy() throws Exception {
    String host = start(Optional.empty());

    assertThat(run(Map.of("HTTP_PROXY", proxy.url()))).endsWith("ended");
    assertThat(proxy.asked).contains("PUT " + host).doesNotContain("CONNECT " + host);
  }

  @Test
  @DisplayName("over TLS only if its CA is known, also through a proxy")
  void privateAuthority() throws Exception {
    ServerCertificate certificate = ServerCertificate.make(directory, "s3", List.of("127.0.0.1"));
    String host = start(Optional.of(certificate));
    Map<String, String> known =
        Map.of(
            "SSL_CERT_FILE", certificate.certificate().toString(),
            "HTTP_PROXY", TlsProxy.URL.toString(),
            "HTTPS_PROXY", proxy.url());

    assertThat(run(known)).endsWith("ended");
    assertThat(proxy.asked).containsExactly("CONNECT " + host);
    assertThat(run(Map.of()))
        .contains("1: the bucket etcd-backups at https://" + host)
        .endsWith(
            "not trusted (CaUsedAsEndEntity). If its CA is not a public one, set s3.caSecret");
  }

  private String start(Optional<ServerCertificate> tls) throws IOException {
    var access = new S3Server.Access(ACCESS.accessKey(), ACCESS.secretKey(), ACCESS.region(), tls);
    server = S3Server.start("127.0.0.1", directory, access);
    server.createBucket(BUCKET);
    new LocalBackups(LocalBackups.bucket(server.endpoint()), scratch).prepare(6);
    return server.endpoint().getAuthority();
  }

  private String run(Map<String, String> environment) throws IOException {
    ProcessBuilder java =
        new ProcessBuilder(
            System.getProperty("java.home") + "/bin/java",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            LocalBackups.class.getName(),
            server.endpoint().toString(),
            scratch.toString());
    java.environment().clear();
    java.environment().putAll(environment);
    java.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    byte[] said = java.redirectErrorStream(true).start().getInputStream().readAllBytes();
    return new String(said, UTF_8).strip();
  }
}
