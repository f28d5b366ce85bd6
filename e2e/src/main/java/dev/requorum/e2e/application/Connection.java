package dev.requorum.e2e.application;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.requorum.e2e.world.Unchecked;
import dev.requorum.jetcd.TlsIdentity;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * A connection to one member. No request is repeated, and each fails at once if the member knows no
 * leader. It speaks gRPC, because etcd's HTTP gateway refuses certificates once there are users.
 */
final class Connection implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private final Metadata headers = new Metadata();
  private final ManagedChannel channel;
  private final Duration patience;

  Connection(Endpoint endpoint) {
    this(endpoint, PATIENCE);
  }

  Connection(Endpoint endpoint, Duration patience) {
    this.patience = patience;
    var address = new InetSocketAddress(endpoint.url().getHost(), endpoint.url().getPort());
    var builder =
        NettyChannelBuilder.forAddress(address)
            .directExecutor()
            .disableRetry()
            .maxInboundMessageSize(16 << 20);
    endpoint
        .tls()
        .ifPresentOrElse(
            tls -> builder.overrideAuthority(endpoint.host()).sslContext(context(tls)),
            builder::usePlaintext);
    channel = builder.build();
    send("hasleader", "true");
  }

  private static SslContext context(TlsIdentity tls) {
    SslContextBuilder builder =
        SslContextBuilder.forClient()
            .keyStoreType("JKS") // The default type takes a hundred times longer.
            .trustManager(stream(tls.trusted()));
    if (!tls.certificate().isEmpty()) {
      builder.keyManager(stream(tls.certificate()), stream(tls.key()));
    }
    return Unchecked.call(() -> GrpcSslContexts.configure(builder, SslProvider.JDK).build());
  }

  private static InputStream stream(String pem) {
    return new ByteArrayInputStream(pem.getBytes(US_ASCII));
  }

  /** All later requests are those of this user. */
  void logIn(String user, String password) {
    var request = AuthenticateRequest.newBuilder().setName(user).setPassword(password).build();
    useToken(ask(AuthGrpc.getAuthenticateMethod(), request).getToken());
  }

  void useToken(String token) {
    send("token", token);
  }

  private void send(String header, String value) {
    headers.put(Metadata.Key.of(header, Metadata.ASCII_STRING_MARSHALLER), value);
  }

  /** Throws {@link io.grpc.StatusRuntimeException} if it is refused, or not answered in time. */
  <Q, A> A ask(MethodDescriptor<Q, A> method, Q request) {
    CallOptions inTime = CallOptions.DEFAULT.withDeadlineAfter(patience);
    return ClientCalls.blockingUnaryCall(channel(), method, inTime, request);
  }

  /** For a stream without a time limit. It ends with the connection. */
  Channel channel() {
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
