package dev.requorum.jetcd;

import dev.requorum.ports.access.Password;
import io.grpc.Metadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Whether calls to one member have a token. While members restart with other options, some know the
 * operator by its token and others by its certificate, and those refuse any token. Others still
 * have a former key. A call that is refused for that has no effect, so it is repeated in the other
 * ways. If all fail, the user's password is the last resort.
 */
record Login(
    Supplier<List<String>> tokens,
    String user,
    Supplier<Optional<Password>> password,
    Accepted accepted) {

  /**
   * How the last call was accepted. It outlives the connection.
   *
   * @param way 0 for no token, or else the number of the token
   * @param issued the token that etcd gave for the password; null if there is none
   */
  record Accepted(AtomicInteger way, AtomicReference<String> issued) {
    Accepted(boolean byToken) {
      this(new AtomicInteger(byToken ? NEWEST_TOKEN : 0), new AtomicReference<>());
    }
  }

  private static final int NEWEST_TOKEN = 1;

  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  /** The headers with which the last call was accepted, for a stream that cannot be repeated. */
  Metadata headers() {
    List<Metadata> ways = ways();
    return Optional.ofNullable(accepted.issued().get())
        .map(Login::with)
        .orElse(ways.get(Math.min(accepted.way().get(), ways.size() - 1)));
  }

  private static Metadata with(String token) {
    Metadata headers = new Metadata();
    headers.put(TOKEN, token);
    return headers;
  }

  /**
   * Makes a call with the headers that it is given.
   *
   * @param logIn asks the member for a token
   */
  <R> CompletableFuture<R> call(
      Function<Metadata, CompletableFuture<R>> call,
      Function<Password, CompletableFuture<String>> logIn) {
    String issued = accepted.issued().get();
    if (issued == null) {
      return withoutPassword(call)
          .exceptionallyCompose(refusal -> byPassword(refusal, call, logIn));
    }
    return call.apply(with(issued))
        .exceptionallyCompose(
            refusal -> {
              if (!EtcdErrors.isUnknownCaller(refusal)) {
                return CompletableFuture.failedFuture(refusal);
              }
              accepted.issued().compareAndSet(issued, null);
              return withoutPassword(call)
                  .exceptionallyCompose(again -> byPassword(again, call, logIn));
            });
  }

  private <R> CompletableFuture<R> byPassword(
      Throwable refusal,
      Function<Metadata, CompletableFuture<R>> call,
      Function<Password, CompletableFuture<String>> logIn) {
    return password
        .get()
        .filter(any -> EtcdErrors.isDenial(refusal))
        .map(
            known ->
                logIn
                    .apply(known)
                    .exceptionallyCompose(
                        failure ->
                            CompletableFuture.failedFuture(
                                EtcdErrors.isDenial(failure) ? failure : refusal))
                    .thenCompose(
                        issued -> {
                          accepted.issued().set(issued);
                          return call.apply(with(issued));
                        }))
        .orElseGet(() -> CompletableFuture.failedFuture(refusal));
  }

  /** No token, and then each one. */
  private List<Metadata> ways() {
    return Stream.concat(Stream.of(new Metadata()), tokens.get().stream().map(Login::with))
        .toList();
  }

  /**
   * Tries the way that was accepted last, and then the others. If etcd knows the caller in none,
   * the failure is its answer to the newest token.
   */
  private <R> CompletableFuture<R> withoutPassword(Function<Metadata, CompletableFuture<R>> call) {
    List<Metadata> ways = ways();
    int first = Math.min(accepted.way().get(), ways.size() - 1);
    Map<Integer, Throwable> refusals = new ConcurrentHashMap<>();
    CompletableFuture<R> answer = call.apply(ways.get(first));
    for (int tried = 1; tried <= ways.size(); tried++) {
      int last = (first + tried - 1) % ways.size();
      int next = (first + tried) % ways.size();
      answer =
          answer.exceptionallyCompose(
              refusal -> {
                if (!EtcdErrors.isUnknownCaller(refusal)) {
                  return CompletableFuture.failedFuture(refusal);
                }
                refusals.put(last, refusal);
                return next == first
                    ? CompletableFuture.failedFuture(refusals.getOrDefault(NEWEST_TOKEN, refusal))
                    : call.apply(ways.get(next))
                        .thenApply(
                            done -> {
                              accepted.way().set(next);
                              return done;
                            });
              });
    }
    return answer;
  }
}
