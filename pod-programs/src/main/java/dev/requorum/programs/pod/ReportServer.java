package dev.requorum.programs.pod;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.requorum.ports.task.TaskPaths;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Answers each request with a report as JSON. Everybody may ask, so that has no keys and no values.
 */
public final class ReportServer implements AutoCloseable {
  private final HttpServer server;

  public ReportServer(InetSocketAddress address, Supplier<?> report) throws IOException {
    this(address, report, any -> {});
  }

  /** Also passes on each word that a request has in the header {@value TaskPaths#PERMIT}. */
  public ReportServer(InetSocketAddress address, Supplier<?> report, Consumer<String> permits)
      throws IOException {
    server = HttpServer.create(address, 0);
    server.createContext(
        "/",
        request -> {
          Optional.ofNullable(request.getRequestHeaders().getFirst(TaskPaths.PERMIT))
              .ifPresent(permits);
          answer(request, report.get());
        });
    server.start();
  }

  private static void answer(HttpExchange request, Object report) throws IOException {
    try (request) {
      byte[] json = Json.write(report).getBytes(UTF_8);
      request.sendResponseHeaders(200, json.length);
      request.getResponseBody().write(json);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
