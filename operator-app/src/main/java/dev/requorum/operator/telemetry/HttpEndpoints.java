package dev.requorum.operator.telemetry;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.requorum.operator.config.StartFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Serves /healthz (the process answers), /readyz (its watches work) and /metrics. */
public final class HttpEndpoints implements AutoCloseable {

  private static final int BACKLOG = 16;
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

  private final HttpServer server;
  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          2, new ThreadFactoryBuilder().setNameFormat("http-%d").setDaemon(true).build());

  private volatile Supplier<Optional<String>> unreadiness = () -> Optional.of("it is starting");
  private volatile Supplier<String> metrics = () -> "";

  /** Starts listening, and is not ready. Port 0 is any free port. */
  public HttpEndpoints(int port) {
    try {
      server = HttpServer.create(new InetSocketAddress(port), BACKLOG);
    } catch (IOException e) {
      throw new StartFailure(
          "HTTP_PORT: port %d is not available (%s). Set another one.",
          port, String.valueOf(e.getMessage()));
    }
    server.setExecutor(threads);
    server.createContext("/healthz", exchange -> answer(exchange, Optional.empty()));
    server.createContext("/readyz", exchange -> answer(exchange, unreadiness.get()));
    server.createContext("/metrics", exchange -> answer(exchange, 200, PROMETHEUS, metrics.get()));
    server.start();
  }

  /** From now on, answers with these. The unreadiness is empty while all is well. */
  public void report(Supplier<Optional<String>> unreadiness, Supplier<String> metrics) {
    this.unreadiness = unreadiness;
    this.metrics = metrics;
  }

  public int port() {
    return server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private static void answer(HttpExchange exchange, Optional<String> trouble) throws IOException {
    answer(exchange, trouble.isPresent() ? 503 : 200, TEXT, trouble.orElse("ok") + "\n");
  }

  private static void answer(HttpExchange exchange, int code, String type, String body)
      throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.sendResponseHeaders(code, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }
}
