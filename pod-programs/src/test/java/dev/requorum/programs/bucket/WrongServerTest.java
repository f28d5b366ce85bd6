package dev.requorum.programs.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.programs.BackupCommands;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A server that does not list the bucket")
class WrongServerTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a web console, 200, <html><body>Sign in</body></html>",
    "a web server, 404, <html><body>Not found</body></html>",
    "a missing bucket, 404, <Error><Code>NoSuchBucket</Code></Error>",
    "missing rights, 403, <Error><Code>AccessDenied</Code></Error>"
  })
  @DisplayName("is not taken for a bucket without backups")
  void notEmpty(String what, int status, String page, @TempDir Path scratch) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(status, page.length());
          exchange.getResponseBody().write(page.getBytes(UTF_8));
          exchange.close();
        });
    server.start();
    try {
      assertThat(fetchNewest(server.getAddress().getPort(), scratch)).as(what).isEqualTo(1);
    } finally {
      server.stop(0);
    }
  }

  private static int fetchNewest(int port, Path scratch) {
    // With keys, so that OpenDAL looks for none.
    Map<String, String> options =
        Map.of(
            "bucket", "b",
            "region", "us-east-1",
            "endpoint", "http://127.0.0.1:" + port,
            "access_key_id", "key",
            "secret_access_key", "not-a-secret",
            "disable_config_load", "true",
            "disable_ec2_metadata", "true");
    var bucket = new Destination("bucket b", "", "s3", options);
    var demo = Optional.of(new ClusterRef("default", "demo"));
    var order = new FetchOrder(bucket, Optional.empty(), demo, Optional.empty(), "3.6.16");
    var place = new PodFiles(scratch, scratch.resolve("none"), scratch.resolve("message"));
    var log = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    return new BackupCommands(place, log, log).run(List.of("fetch-backup", Json.write(order)));
  }
}
