package dev.requorum.jetcd;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.MemberEndpoint;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/** TLS to one member: dials its address, and accepts only a certificate for {@code host}. */
record MemberTls(String host, Contexts contexts) {

  /** They cost milliseconds to make, and serve all members of a cluster. */
  record Contexts(SslContext grpc, SslContext http) {}

  private static final Cache<TlsIdentity, Contexts> IN_USE =
      CacheBuilder.newBuilder().weakKeys().build();

  /**
   * Empty for plain text. Only the URL decides that. A member in no pod of its cluster needs a
   * certificate for the host of that URL.
   *
   * @throws PortFailure if there are no certificates for the member's cluster, or useless ones
   */
  static Optional<MemberTls> of(TlsIdentities identities, MemberEndpoint endpoint, URI url) {
    if ("http".equals(url.getScheme())) {
      return Optional.empty();
    }
    Optional<TlsIdentity> identity = endpoint.cluster().flatMap(identities::find);
    if (identity.isEmpty()) {
      throw failure(endpoint, "no certificates are known for its cluster");
    }
    Contexts contexts = IN_USE.asMap().computeIfAbsent(identity.get(), one -> load(one, endpoint));
    return endpoint
        .cluster()
        .map(
            ref ->
                new MemberTls(
                    ref.ordinalOf(endpoint.name()).isPresent()
                        ? ref.hostOf(endpoint.name())
                        : url.getHost(),
                    contexts));
  }

  /**
   * Accepts any certificate, as etcd's automatic peer TLS has no CA. Do not send secrets through
   * it.
   */
  static SslHandler newUnverifiedHandler(ByteBufAllocator buffers) {
    try {
      return SslContextBuilder.forClient()
          .sslProvider(SslProvider.JDK)
          .trustManager(InsecureTrustManagerFactory.INSTANCE)
          .build()
          .newHandler(buffers);
    } catch (SSLException e) {
      throw new PortFailure("prepare TLS", e);
    }
  }

  /** For a connection that is not gRPC's, which checks the name by itself. */
  SslHandler newHandler(ByteBufAllocator buffers, int port) {
    return checkingName(contexts.http().newHandler(buffers, host, port));
  }

  /** The same for a {@link StreamedCall}. */
  SslHandler newGrpcHandler(ByteBufAllocator buffers, int port) {
    return checkingName(contexts.grpc().newHandler(buffers, host, port));
  }

  private static SslHandler checkingName(SslHandler handler) {
    SSLParameters parameters = handler.engine().getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    handler.engine().setSSLParameters(parameters);
    return handler;
  }

  private static Contexts load(TlsIdentity identity, MemberEndpoint endpoint) {
    try {
      SslContextBuilder builder =
          SslContextBuilder.forClient()
              .sslProvider(SslProvider.JDK)
              // the default type encrypts the key in memory, which takes a hundred times longer
              .keyStoreType("JKS")
              .trustManager(stream(identity.trusted()));
      if (!identity.certificate().isEmpty()) {
        builder.keyManager(stream(identity.certificate()), stream(identity.key()));
      }
      SslContext http = builder.build();
      return new Contexts(GrpcSslContexts.configure(builder, SslProvider.JDK).build(), http);
    } catch (SSLException | IllegalArgumentException e) {
      throw failure(endpoint, "the certificates are useless: " + e.getMessage());
    }
  }

  private static InputStream stream(String pem) {
    return new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII));
  }

  private static PortFailure failure(MemberEndpoint endpoint, String why) {
    return new PortFailure(
        "reach " + endpoint.name(), "%s needs TLS, and %s".formatted(endpoint.clientUrl(), why));
  }
}
