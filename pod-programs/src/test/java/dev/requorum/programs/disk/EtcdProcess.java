package dev.requorum.programs.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.fabric8.controlplane.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A real etcd, which has the name of its data directory. Peers meet at Unix sockets beside it, so a
 * damaged address leads nowhere else. Its memory is limited: on some damage it takes all there is.
 */
final class EtcdProcess implements AutoCloseable {
  static final Duration LIMIT = Duration.ofMinutes(1);

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern SERVES =
      Pattern.compile("serving client traffic.*\"(127[0-9.:]+)\"");

  private final Process process;
  private final Path log;
  private Duration patience = LIMIT;
  private String address = "";
  private String token = "";

  EtcdProcess(String version, Path directory, String... options) throws IOException {
    String name = directory.getFileName().toString();
    log = directory.resolveSibling(name + ".log");
    ProcessBuilder launch =
        new ProcessBuilder(
            "prlimit",
            "--data=" + (400 << 20),
            Binaries.path("etcd-" + version).toString(),
            "--name=" + name,
            "--data-dir=" + directory,
            "--listen-client-urls=http://127.0.0.1:" + FreePorts.next(),
            "--advertise-client-urls=unix://client:0",
            "--listen-peer-urls=" + peerUrl(name),
            "--initial-advertise-peer-urls=" + peerUrl(name),
            "--initial-cluster=" + name + "=" + peerUrl(name),
            "--heartbeat-interval=10",
            "--election-timeout=50",
            "--bcrypt-cost=4",
            "--unsafe-no-fsync");
    launch.command().addAll(List.of(options));
    process =
        launch
            .directory(directory.getParent().toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
  }

  static String peerUrl(String name) {
    return "unix://%s:0".formatted(name);
  }

  static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  /** Waits until it serves, and fails otherwise. */
  EtcdProcess serving() {
    if (!serves(LIMIT)) {
      close();
      throw new AssertionError("etcd does not start: " + log());
    }
    return this;
  }

  /** Waits until it serves or has ended. The limit also holds for each later call. */
  boolean serves(Duration limit) {
    patience = limit;
    try {
      Await.until("etcd serves", limit, () -> !runs() || logged(SERVES).isPresent(), this::log);
    } catch (AssertionError hangs) {
      return false;
    }
    address = logged(SERVES).orElse("");
    return runs();
  }

  boolean endsWithin(Duration limit) {
    process.onExit().completeOnTimeout(process, limit.toMillis(), TimeUnit.MILLISECONDS).join();
    return !runs();
  }

  boolean runs() {
    return process.isAlive();
  }

  /** The first group of the first match in its log. */
  Optional<String> logged(Pattern pattern) {
    return Optional.of(pattern.matcher(log())).filter(Matcher::find).map(found -> found.group(1));
  }

  String log() {
    try {
      return Files.readString(log, ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Calls the gateway, with JSON in single quotes. A refusal is an answer with a {@code code}. */
  JsonNode ask(String path, String request) throws IOException {
    HttpURLConnection call =
        (HttpURLConnection)
            URI.create("http://%s/v3/%s".formatted(address, path))
                .toURL()
                .openConnection(Proxy.NO_PROXY);
    call.setReadTimeout((int) patience.toMillis());
    call.setDoOutput(true);
    if (!token.isEmpty()) {
      call.setRequestProperty("Authorization", token);
    }
    call.getOutputStream().write(request.replace('\'', '"').getBytes(UTF_8));
    try (InputStream in =
        call.getResponseCode() == 200 ? call.getInputStream() : call.getErrorStream()) {
      return JSON.readTree(in == null ? "{\"code\":2}".getBytes(UTF_8) : in.readAllBytes());
    }
  }

  /** Like {@link #ask}, but repeats the request until it is not refused. */
  JsonNode must(String path, String request) {
    JsonNode[] answer = {JSON.nullNode()};
    Await.until(
        path,
        LIMIT,
        () -> {
          try {
            answer[0] = ask(path, request);
            return !answer[0].has("code");
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        },
        () -> answer[0]);
    return answer[0];
  }

  /** Does nothing if authentication is off. */
  void logIn() throws IOException {
    token = ask("auth/authenticate", "{'name':'root','password':'secret'}").path("token").asText();
  }

  /** Makes etcd write its database, which it otherwise does some time after its log. */
  void flush() {
    must("maintenance/hash", "{}");
  }

  /** Kills it. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
