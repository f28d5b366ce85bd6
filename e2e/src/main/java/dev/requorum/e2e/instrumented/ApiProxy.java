package dev.requorum.e2e.instrumented;

import dev.requorum.e2e.world.World;
import io.fabric8.kubernetes.client.Config;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemTrustOptions;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * A reverse proxy between one operator and the API server, which gives trouble: HTTP on this
 * world's own network towards the operator, HTTPS towards the API server. Tokens are passed on, so
 * that the operator has its own rights and no others. Watches must be WebSockets.
 */
public final class ApiProxy implements AutoCloseable {
  /** What becomes of calls that are no watches. */
  public enum Trouble {
    NONE,
    /** Every other call fails with 500, 503 or 429. Some of them are carried out all the same. */
    ERRORS,
    /** Every other change is refused as a conflict. */
    CONFLICTS
  }

  private static final String STATUS =
      """
      {"kind":"Status","apiVersion":"v1","status":"Failure","message":"chaos","reason":"%s","code":%d}""";
  private static final Map<Integer, String> REASONS =
      Map.of(409, "Conflict", 429, "TooManyRequests", 503, "ServiceUnavailable");

  /** Vert.x warns of threads that a busy machine does not run: an hour is never. */
  private final Vertx vertx =
      Vertx.vertx(new VertxOptions().setBlockedThreadCheckInterval(TimeUnit.HOURS.toMillis(1)));

  /** Where the operator is to look for the API server. */
  final String address;

  private final Random random;
  private final HttpClient client;
  private final List<NetSocket> watches = new ArrayList<>();
  private boolean stalled;
  private volatile Trouble trouble = Trouble.NONE;

  /** Serves when this returns, with no trouble yet. The seed chooses the calls that fail later. */
  public ApiProxy(World world, long seed) {
    random = new Random(seed);
    Config config = world.client().getConfiguration();
    URI upstream = URI.create(config.getMasterUrl());
    HttpClientOptions options = new HttpClientOptions().setSsl(true);
    options.setTrustOptions(new PemTrustOptions().addCertPath(config.getCaCertFile()));
    options.setDefaultHost(upstream.getHost()).setDefaultPort(upstream.getPort());
    client = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(64));
    var server = vertx.createHttpServer().requestHandler(this::serve).listen(0, world.address());
    address = "http://%s:%d".formatted(world.address(), await(server).actualPort());
  }

  public void give(Trouble wanted) {
    trouble = wanted;
  }

  /** A stalled watch, old or new, stays open and silent. Afterwards it tells what it held back. */
  public synchronized void stallWatches(boolean wanted) {
    stalled = wanted;
    watches.forEach(wanted ? NetSocket::pause : NetSocket::resume);
  }

  private void serve(HttpServerRequest request) {
    Future<?> served = request.headers().contains("Upgrade") ? watch(request) : call(request);
    served.onFailure(unreachable -> refuse(request, 502));
  }

  private Future<?> call(HttpServerRequest request) {
    String method = request.method().name();
    int error = error(method);
    if (error != 0 && (error != 500 || method.equals("GET") || random.nextBoolean())) {
      return refuse(request, error);
    }
    Future<Buffer> body = request.body();
    return body.compose(all -> forward(request))
        .compose(out -> out.send(body.result()))
        .compose(in -> error == 0 ? passOn(in, request) : refuse(request, error));
  }

  /** The status that replaces the answer of the API server, or 0. */
  private int error(String method) {
    return switch (random.nextBoolean() ? Trouble.NONE : trouble) {
      case NONE -> 0;
      case ERRORS -> List.of(500, 503, 429).get(random.nextInt(3));
      // A conflict of a POST would claim that the object exists.
      case CONFLICTS -> method.equals("PUT") || method.equals("PATCH") ? 409 : 0;
    };
  }

  private Future<?> watch(HttpServerRequest request) {
    request.pause();
    return forward(request)
        .compose(HttpClientRequest::connect)
        .compose(in -> in.statusCode() == 101 ? tunnel(in, request) : passOn(in, request));
  }

  private Future<Void> tunnel(HttpClientResponse in, HttpServerRequest request) {
    NetSocket above = in.netSocket().pause();
    request.response().headers().addAll(in.headers());
    Future<NetSocket> below = request.toNetSocket();
    return below.onComplete(socket -> join(above, socket), gone -> above.close()).mapEmpty();
  }

  private synchronized void join(NetSocket above, NetSocket below) {
    below.pipeTo(above);
    above.pipeTo(below);
    watches.add(above);
    stallWatches(stalled);
  }

  private Future<HttpClientRequest> forward(HttpServerRequest request) {
    return client
        .request(request.method(), request.uri())
        .onSuccess(out -> out.headers().addAll(request.headers()).remove("Host"))
        // The failure of a call reaches its result too, and needs no entry in the log.
        .map(out -> out.exceptionHandler(failure -> {}));
  }

  private static Future<Void> passOn(HttpClientResponse in, HttpServerRequest request) {
    var response = request.response().setStatusCode(in.statusCode());
    response.headers().addAll(in.headers()).remove("Transfer-Encoding");
    return in.body().compose(response::end);
  }

  private static Future<Void> refuse(HttpServerRequest request, int code) {
    var response = request.response();
    if (response.closed() || response.headWritten()) { // The operator has given up the call.
      return Future.succeededFuture();
    }
    response.setStatusCode(code).headers().clear().add("Content-Type", "application/json");
    return response.end(STATUS.formatted(REASONS.getOrDefault(code, "InternalError"), code));
  }

  private static <T> T await(Future<T> result) {
    return result.toCompletionStage().toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
  }

  @Override
  public void close() {
    await(vertx.close());
  }
}
