package dev.requorum.jetcd;

import dev.requorum.ports.access.Password;
import io.grpc.Metadata;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Whether calls to one member have a token. While members restart with other options, some know the
 * operator by its token and others by its certificate, and those refuse any token. A call that is
 * refused for that has no effect, so it is repeated the other way. If both fail, root's password is
 * the last resort.
 */
record Login(
    Supplier<Optional<String>> token, Supplier<Optional<Password>> password, Accepted accepted) {

  /**
   * How the last call was accepted. It outlives the connection.
   *
   * @param issued the token that etcd gave for the password; null if there is none
   */
  record Accepted(AtomicBoolean byToken, AtomicReference<String> issued) {
    Accepted(boolean byToken) {
      this(new AtomicBoolean(byToken), new AtomicReference<>());
    }
  }

  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  /** The headers with which the last call was accepted, for a stream that cannot be repeated. */
  Metadata headers() {
    return Optional.ofNullable(accepted.issued().get())
        .or(() -> token.get().filter(any -> accepted.byToken().get()))
        .map(Login::with)
        .orElseGet(Metadata::new);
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
            root ->
                logIn
                    .apply(root)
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

  private <R> CompletableFuture<R> withoutPassword(Function<Metadata, CompletableFuture<R>> call) {
    AtomicBoolean byToken = accepted.byToken();
    Optional<String> now = token.get();
    if (now.isEmpty()) {
      return call.apply(new Metadata());
    }
    Metadata with = with(now.get());
    boolean first = byToken.get();
    return call.apply(first ? with : new Metadata())
        .exceptionallyCompose(
            refusal ->
                !EtcdErrors.isUnknownCaller(refusal)
                    ? CompletableFuture.failedFuture(refusal)
                    : call.apply(first ? new Metadata() : with)
                        .whenComplete(
                            (answer, failure) -> byToken.set(failure == null ? !first : first))
                        .exceptionallyCompose(
                            again ->
                                CompletableFuture.failedFuture(
                                    first && EtcdErrors.isUnknownCaller(again) ? refusal : again)));
  }
}
