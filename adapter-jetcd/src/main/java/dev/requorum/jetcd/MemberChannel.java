package dev.requorum.jetcd;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.UnknownFieldSet;
import dev.requorum.ports.Fact;
import dev.requorum.ports.access.Password;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;

/** The calls to one member over one connection, which may have served an earlier look. */
final class MemberChannel implements AutoCloseable {

  static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  /** Sets {@code bool linearizable = 1} by its number, because jetcd 0.8.7 lacks the field. */
  static final MemberListRequest LINEARIZABLE =
      MemberListRequest.newBuilder()
          .setUnknownFields(
              UnknownFieldSet.newBuilder()
                  .addField(1, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                  .build())
          .build();

  private static final Duration ASK_AGAIN = Duration.ofMillis(500);

  private final MemberEndpoint endpoint;
  private final ManagedChannel channel;
  private final Consumer<MemberChannel> onClose;
  private final boolean reused;
  private final Login login;
  private final Set<ClientCall<?, ?>> underWay = ConcurrentHashMap.newKeySet();
  private volatile CallOptions options = CallOptions.DEFAULT;
  private volatile boolean failed;
  private volatile boolean closed;
  private volatile Optional<String> tlsFailure = Optional.empty();

  MemberChannel(
      MemberEndpoint endpoint,
      ManagedChannel channel,
      boolean reused,
      Login login,
      Consumer<MemberChannel> onClose) {
    this.endpoint = endpoint;
    this.reused = reused;
    this.login = login;
    this.channel = channel;
    this.onClose = onClose;
  }

  /** What the member says, or why it is unknown; the future itself never fails. */
  <Q, R> CompletableFuture<Fact<R>> ask(MethodDescriptor<Q, R> method, Q request, TimeLimit limit) {
    return fact(call(method, request, limit, new Metadata()), limit);
  }

  CompletableFuture<Fact<MemberStatus>> status(TimeLimit limit) {
    StatusRequest request = StatusRequest.getDefaultInstance();
    var reply = call(MaintenanceGrpc.getStatusMethod(), request, limit, new Metadata());
    return fact(reply.thenApply(MemberChannel::readStatus), limit);
  }

  /** The members as this one knows them, with or without a quorum. */
  CompletableFuture<Fact<List<Member>>> members(TimeLimit limit) {
    MemberListRequest request = MemberListRequest.getDefaultInstance();
    var reply = call(ClusterGrpc.getMemberListMethod(), request, limit, new Metadata());
    return fact(reply.thenApply(MemberChannel::readMembers), limit);
  }

  /**
   * The members as a quorum confirms them. A member that loses its leader while it is asked says so
   * only after 7 s, but at once if it is asked again.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // a future of a Fact never fails
  CompletableFuture<Fact<List<Member>>> confirmed(TimeLimit limit) {
    var reply = order(ClusterGrpc.getMemberListMethod(), LINEARIZABLE, limit);
    var list = fact(reply.thenApply(MemberChannel::readMembers), limit);
    TimeLimit.timer(ASK_AGAIN)
        .thenCompose(now -> list.isDone() ? list : confirmed(limit))
        .thenAccept(list::complete);
    return list;
  }

  /** A call that needs a leader. It fails at once if the member knows none. */
  <Q, R> CompletableFuture<R> order(MethodDescriptor<Q, R> method, Q request, TimeLimit limit) {
    Metadata headers = new Metadata();
    headers.put(HAS_LEADER, "true");
    return call(method, request, limit, headers);
  }

  <T> CompletableFuture<Fact<T>> fact(CompletableFuture<T> reply, TimeLimit limit) {
    return reply.thenApply(Fact::known).exceptionally(error -> Fact.unknown(why(error, limit)));
  }

  /** Whether the member has greeted us by now; one that waits for a leader accepts, and is mute. */
  boolean isServed() {
    return channel.getState(false) == ConnectivityState.READY;
  }

  /** Why a call to this member failed, with its name and address. */
  String why(Throwable error, TimeLimit limit) {
    return "%s at %s: %s"
        .formatted(endpoint.name(), endpoint.clientUrl(), EtcdErrors.describe(error, limit));
  }

  private <Q, R> CompletableFuture<R> call(
      MethodDescriptor<Q, R> method, Q request, TimeLimit limit, Metadata more) {
    return loggedIn(
        headers -> {
          headers.merge(more);
          return send(method, request, limit, headers);
        },
        limit);
  }

  private CompletableFuture<String> logIn(Password password, TimeLimit limit) {
    var request =
        AuthenticateRequest.newBuilder().setName(login.user()).setPassword(password.text()).build();
    return send(AuthGrpc.getAuthenticateMethod(), request, limit, new Metadata())
        .thenApply(AuthenticateResponse::getToken);
  }

  /** Without this, gRPC refuses an answer of more than 4 MiB. */
  void acceptAnswersOf(int bytes) {
    options = CallOptions.DEFAULT.withMaxInboundMessageSize(bytes);
  }

  Login login() {
    return login;
  }

  /**
   * Makes a call with the headers that log in. It is repeated if the member does not know the
   * caller.
   */
  <R> CompletableFuture<R> loggedIn(
      Function<Metadata, CompletableFuture<R>> call, TimeLimit limit) {
    return login.call(call, password -> logIn(password, limit));
  }

  private <Q, R> CompletableFuture<R> send(
      MethodDescriptor<Q, R> method, Q request, TimeLimit limit, Metadata headers) {
    if (closed) {
      return CompletableFuture.failedFuture(Status.CANCELLED.asRuntimeException());
    }
    ClientCall<Q, R> call =
        MetadataUtils.newAttachHeadersInterceptor(headers)
            .interceptCall(method, options.withDeadline(limit.deadline()), channel);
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
            reply.completeExceptionally(
                limit.over().isDone() ? Status.DEADLINE_EXCEEDED.asException() : e.getCause());
          }
        },
        Runnable::run);
    var unused = limit.over().thenRun(() -> endLate(call));
    return reply;
  }

  private void endLate(ClientCall<?, ?> call) {
    if (underWay.contains(call)) {
      failed = true;
      call.cancel("its time is over", null);
    }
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

  private static MemberStatus readStatus(StatusResponse response) {
    return new MemberStatus(
            new MemberId(response.getHeader().getMemberId()),
            new ClusterId(response.getHeader().getClusterId()),
            Optional.of(response.getLeader()).filter(id -> id != 0).map(MemberId::new),
            response.getRaftTerm(),
            response.getRaftIndex(),
            response.getRaftAppliedIndex(),
            response.getHeader().getRevision(),
            response.getIsLearner(),
            response.getVersion(),
            response.getDbSize(),
            response.getErrorsList(),
            response.getDbSizeInUse())
        .withDowngrade(DowngradeMessages.read(response));
  }

  private static List<Member> readMembers(MemberListResponse response) {
    return response.getMembersList().stream().map(MemberChannel::readMember).sorted().toList();
  }

  static Member readMember(io.etcd.jetcd.api.Member member) {
    List<URI> urls = member.getPeerURLsList().stream().map(URI::create).toList();
    return new Member(new MemberId(member.getID()), member.getName(), urls, member.getIsLearner());
  }
}
