package dev.requorum.jetcd;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.MemberEndpoint;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;

/** The calls to one member over one connection, which may have served an earlier look. */
final class MemberChannel implements AutoCloseable {

  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  private final MemberEndpoint endpoint;
  private final ManagedChannel channel;
  private final Consumer<MemberChannel> onClose;
  private final boolean reused;
  private final Set<ClientCall<?, ?>> underWay = ConcurrentHashMap.newKeySet();
  private volatile boolean failed;
  private volatile boolean closed;
  private volatile Optional<String> tlsFailure = Optional.empty();

  MemberChannel(
      MemberEndpoint endpoint,
      ManagedChannel channel,
      boolean reused,
      Consumer<MemberChannel> onClose) {
    this.endpoint = endpoint;
    this.reused = reused;
    this.channel = channel;
    this.onClose = onClose;
  }

  /** What the member says, or why it is unknown; the future itself never fails. */
  <Q, R, T> CompletableFuture<Fact<T>> ask(
      MethodDescriptor<Q, R> method, Q request, Limit limit, Function<R, T> reading) {
    return fact(call(method, request, limit, new Metadata()).thenApply(reading), limit);
  }

  /** A call that needs a leader. It fails at once if the member knows none. */
  <Q, R> CompletableFuture<R> order(MethodDescriptor<Q, R> method, Q request, Limit limit) {
    Metadata headers = new Metadata();
    headers.put(HAS_LEADER, "true");
    return call(method, request, limit, headers);
  }

  <T> CompletableFuture<Fact<T>> fact(CompletableFuture<T> reply, Limit limit) {
    return reply.thenApply(Fact::known).exceptionally(error -> Fact.unknown(why(error, limit)));
  }

  /** Whether the member has greeted us by now; one that waits for a leader accepts, and is mute. */
  boolean isServed() {
    return channel.getState(false) == ConnectivityState.READY;
  }

  /** Why a call to this member failed, with its name and address. */
  String why(Throwable error, Limit limit) {
    return "%s at %s: %s"
        .formatted(endpoint.name(), endpoint.clientUrl(), EtcdErrors.describe(error, limit));
  }

  private <Q, R> CompletableFuture<R> call(
      MethodDescriptor<Q, R> method, Q request, Limit limit, Metadata headers) {
    if (closed) {
      return CompletableFuture.failedFuture(Status.CANCELLED.asRuntimeException());
    }
    ClientCall<Q, R> call =
        MetadataUtils.newAttachHeadersInterceptor(headers)
            .interceptCall(method, CallOptions.DEFAULT.withDeadline(limit.deadline()), channel);
    underWay.add(call);
    ListenableFuture<R> ended = ClientCalls.futureUnaryCall(call, request);
    CompletableFuture<R> reply = new CompletableFuture<>();
    ended.addListener(
        () -> {
          try {
            R value = Futures.getDone(ended);
            underWay.remove(call);
            reply.complete(value);
          } catch (ExecutionException e) {
            EtcdErrors.tlsFailure(e).ifPresent(why -> tlsFailure = Optional.of(why));
            failed = true;
            underWay.remove(call);
            reply.completeExceptionally(e.getCause());
          }
        },
        Runnable::run);
    return reply;
  }

  /** Why no connection over TLS could be made; empty if none was refused. */
  Optional<String> tlsFailure() {
    return tlsFailure;
  }

  /**
   * Whether the connection is good for another look: the member answered every call, or has had no
   * more than one look to greet us. On a busy machine that takes longer than some looks do.
   */
  boolean isSound() {
    boolean connecting = !reused && channel.getState(false) == ConnectivityState.CONNECTING;
    return !failed && (connecting || (isServed() && underWay.isEmpty()));
  }

  ManagedChannel channel() {
    return channel;
  }

  /** Gives the connection back, and ends the calls that are under way. */
  @Override
  public void close() {
    closed = true;
    onClose.accept(this);
    underWay.forEach(call -> call.cancel("nobody waits for it any more", null));
  }
}
