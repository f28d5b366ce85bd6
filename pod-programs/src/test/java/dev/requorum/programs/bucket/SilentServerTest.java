package dev.requorum.programs.bucket;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.ports.task.Destination;
import dev.requorum.programs.pod.BackupFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("A server that takes connections and never answers")
public @Timeout(30) class SilentServerTest {

  @AutoClose private final ServerSocket silent;
  @AutoClose private final Bucket bucket;

  SilentServerTest() throws IOException {
    silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    bucket = new Bucket(bucketAt(silent), Duration.ofSeconds(1));
  }

  /** With keys, so that OpenDAL looks for none. */
  public static Destination bucketAt(ServerSocket silent) {
    Map<String, String> options =
        Map.of(
            "bucket", "b",
            "region", "us-east-1",
            "endpoint", "http://127.0.0.1:" + silent.getLocalPort(),
            "access_key_id", "key",
            "secret_access_key", "not-a-secret",
            "disable_config_load", "true",
            "disable_ec2_metadata", "true");
    return new Destination("bucket b", "", "s3", options);
  }

  @Test
  @DisplayName("is given up after a time, once and for all")
  void list() {
    for (int i = 0; i < 100; i++) {
      assertUnanswered("list default/", () -> bucket.list("default/"));
    }
  }

  @Test
  @DisplayName("ends an upload")
  void upload() {
    InputStream large = new ByteArrayInputStream(new byte[30 << 20]);
    assertUnanswered("write demo.db", () -> bucket.upload("demo.db", large::transferTo));
  }

  @Test
  @DisplayName("ends a download")
  void download() {
    assertUnanswered("read demo.db", () -> bucket.stream("demo.db").read());
  }

  private static void assertUnanswered(String attempt, ThrowingCallable request) {
    assertThatThrownBy(request)
        .isInstanceOf(BackupFailure.class)
        .hasMessage(
            "the bucket b did not answer within 1 s, or is too slow: cannot %s. Check its server, the proxy and network policies",
            attempt);
  }
}
