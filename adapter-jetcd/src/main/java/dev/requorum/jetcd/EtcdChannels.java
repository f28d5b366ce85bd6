package dev.requorum.jetcd;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.cache.RemovalCause;
import com.google.common.cache.RemovalNotification;
import com.google.common.net.InetAddresses;
import com.google.protobuf.ByteString;
import dev.requorum.ports.Fact;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.MemberEndpoint;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Holds all connections to etcd members, and the threads that serve them.
 *
 * <p>A channel leads to one member and serves one look or one act at a time. It is kept for the
 * next one only if the member answered every call, or is about to greet us. A channel that once
 * failed would wait for its back-off (up to two minutes) and go on saying "unavailable" of a member
 * that is back. All channels share two threads for input and output, and up to {@value
 * #NAME_THREADS} for names that have to be resolved.
 *
 * <p>Safe for use by many threads. To be closed once, after everything that uses it.
 */
public final class EtcdChannels implements AutoCloseable {

  private static final int IO_THREADS = 2;
  private static final int NAME_THREADS = 16;
  private static final int IDLE_NAME_THREAD_SECONDS = 10;
  private static final int CLOSE_SECONDS_MAX = 5;
  private static final Set<ConnectivityState> USABLE =
      EnumSet.of(ConnectivityState.READY, ConnectivityState.CONNECTING);
  private static final Duration KEPT_MAX = Duration.ofMinutes(1);

  private final EventLoopGroup io =
      new NioEventLoopGroup(IO_THREADS, new DefaultThreadFactory("etcd-io", true));
  private final ThreadPoolExecutor names =
      new ThreadPoolExecutor(
          NAME_THREADS,
          NAME_THREADS,
          IDLE_NAME_THREAD_SECONDS,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          new DefaultThreadFactory("etcd-names", true));
  final Set<MemberChannel> inUse = ConcurrentHashMap.newKeySet();
  private final Cache<URI, ManagedChannel> kept =
      CacheBuilder.newBuilder()
          .expireAfterWrite(KEPT_MAX)
          .removalListener(EtcdChannels::endUnlessTaken)
          .build();
  private final TlsIdentities identities;
  private final Tokens tokens;
  private final GatedCalls gate;
  private final LoadingCache<URI, Login.Accepted> accepted =
      CacheBuilder.newBuilder()
          .expireAfterAccess(KEPT_MAX)
          .build(CacheLoader.from(url -> new Login.Accepted("http".equals(url.getScheme()))));
  private volatile boolean closed;

  /** For members in plain text. */
  public EtcdChannels() {
    this(TlsIdentities.none());
  }

  /** For members whose URL is https, too. */
  public EtcdChannels(TlsIdentities identities) {
    this(identities, Tokens.none());
  }

  /** For members whose authentication is on, and that ask for no certificate, too. */
  public EtcdChannels(TlsIdentities identities, Tokens tokens) {
    this(identities, tokens, call -> true);
  }

  /**
   * For a process that may lose the right to act, such as a leader.
   *
   * @param gate whether the call of this name may be sent. It is asked when the call has its
   *     connection, and must not block. A call that it refuses fails as unavailable
   */
  public EtcdChannels(TlsIdentities identities, Tokens tokens, Predicate<String> gate) {
    this.gate = new GatedCalls(gate);
    this.identities = identities;
    this.tokens = tokens;
    names.allowCoreThreadTimeOut(true);
  }

  /**
   * A channel to this member alone: a kept one, or a new one, which connects at the first call.
   *
   * @throws PortFailure where the URL cannot be used, or after {@link #close}
   */
  MemberChannel open(MemberEndpoint endpoint) {
    if (closed) {
      throw new PortFailure("reach " + endpoint.name(), "the etcd channels are closed");
    }
    URI url = endpoint.clientUrl();
    ManagedChannel before = kept.asMap().remove(url);
    if (before != null && !USABLE.contains(before.getState(false))) {
      before.shutdownNow();
      before = null;
    }
    ManagedChannel grpc = before == null ? build(endpoint) : before;
    Login login =
        new Login(
            () -> endpoint.cluster().map(tokens::all).orElse(List.of()),
            tokens.user(),
            () -> endpoint.cluster().flatMap(tokens::rootPassword),
            accepted.getUnchecked(url));
    var channel =
        new MemberChannel(endpoint, grpc, before != null, login, used -> release(url, used));
    inUse.add(channel);
    return channel;
  }

  /** A clock for limits on the calls of these channels. */
  ListeningClock newClock() {
    return new ListeningClock(io);
  }

  /** Asks one question, and waits for the answer. */
  <Q, R> Fact<R> ask(
      MemberEndpoint member, MethodDescriptor<Q, R> method, Q request, Duration bound) {
    TimeLimit limit = TimeLimit.of(bound);
    try (MemberChannel channel = open(member)) {
      return limit.answer(channel.ask(method, request, limit));
    }
  }

  /** Starts a call that needs a leader, with the login that the member accepted last. */
  StreamedCall stream(
      MemberEndpoint member, MethodDescriptor<?, ?> method, ByteString request, InstantSource clock)
      throws IOException {
    try (MemberChannel channel = open(member)) {
      Metadata headers = channel.login().headers();
      headers.put(MemberChannel.HAS_LEADER, "true");
      URI url = member.clientUrl();
      return StreamedCall.start(
          io,
          url,
          MemberTls.of(identities, member, url),
          new StreamedCall.Request(method, headers, request),
          clock);
    }
  }

  private void release(URI url, MemberChannel channel) {
    if (!inUse.remove(channel)) {
      return;
    }
    if (channel.isSound() && !closed) {
      kept.put(url, channel.channel());
    } else {
      channel.channel().shutdownNow();
    }
  }

  private static void endUnlessTaken(RemovalNotification<URI, ManagedChannel> removed) {
    if (removed.getCause() != RemovalCause.EXPLICIT && removed.getValue() != null) {
      removed.getValue().shutdownNow();
    }
  }

  /** The cluster that a member names at its peer port; empty where it does not in time. */
  CompletableFuture<PeerPort.Answer> askPeerPort(MemberEndpoint endpoint, TimeLimit limit) {
    return endpoint
        .peerUrl()
        .filter(url -> !hasAutomaticTls(endpoint, url))
        .map(url -> new PeerPort(url, MemberTls.of(identities, endpoint, url)).ask(io, limit))
        .orElseGet(() -> CompletableFuture.completedFuture(PeerPort.Answer.NONE));
  }

  /** Gets a page without a login. */
  Fact<String> page(
      MemberEndpoint member, URI url, Predicate<CharSequence> isEnough, TimeLimit limit) {
    Optional<Function<ByteBufAllocator, SslHandler>> tls =
        hasAutomaticTls(member, url)
            ? Optional.of(MemberTls::newUnverifiedHandler)
            : MemberTls.of(identities, member, url)
                .map(known -> buffers -> known.newHandler(buffers, url.getPort()));
    return new HttpPage(url, tls, isEnough).get(io, limit);
  }

  /** A member that serves clients in plain text has no CA that we know. */
  private static boolean hasAutomaticTls(MemberEndpoint member, URI url) {
    return "http".equals(member.clientUrl().getScheme()) && "https".equals(url.getScheme());
  }

  private ManagedChannel build(MemberEndpoint endpoint) {
    URI url = endpoint.clientUrl();
    if (url.getHost() == null || url.getPort() < 1) {
      throw new PortFailure(
          "reach " + endpoint.name(),
          url + " is not a client URL such as http://10.0.0.1:2379, with a host and a port");
    }
    Optional<MemberTls> secure = MemberTls.of(identities, endpoint, url);
    NettyChannelBuilder builder = builder(url);
    secure.ifPresentOrElse(
        member -> builder.overrideAuthority(member.host()).sslContext(member.contexts().grpc()),
        builder::usePlaintext);
    ManagedChannel channel =
        builder
            .eventLoopGroup(io)
            .channelType(NioSocketChannel.class)
            .directExecutor()
            .offloadExecutor(names)
            .disableRetry()
            .intercept(gate)
            .build();
    endWhenLeft(channel, ConnectivityState.IDLE, url);
    return channel;
  }

  /**
   * Closes a connection that is kept as soon as its member says that it stops. The member would
   * wait for it for a second.
   */
  private void endWhenLeft(ManagedChannel channel, ConnectivityState now, URI url) {
    channel.notifyWhenStateChanged(
        now,
        () -> {
          ConnectivityState next = channel.getState(false);
          if (now != ConnectivityState.READY && next != ConnectivityState.SHUTDOWN) {
            endWhenLeft(channel, next, url);
          } else if (kept.asMap().remove(url, channel)) {
            channel.shutdownNow();
          }
        });
  }

  /** A literal address is taken as it is, so that it costs no thread and no look-up. */
  private static NettyChannelBuilder builder(URI url) {
    String host = url.getHost();
    return InetAddresses.isUriInetAddress(host)
        ? NettyChannelBuilder.forAddress(
            new InetSocketAddress(InetAddresses.forUriString(host), url.getPort()))
        : NettyChannelBuilder.forTarget("dns:///" + host + ":" + url.getPort());
  }

  /**
   * Ends every channel and every thread; waits for them for at most {@value #CLOSE_SECONDS_MAX} s.
   * Calls that are under way fail.
   */
  @Override
  public void close() {
    closed = true;
    inUse.forEach(MemberChannel::close);
    kept.asMap().values().forEach(ManagedChannel::shutdownNow);
    io.shutdownGracefully(0, CLOSE_SECONDS_MAX, TimeUnit.SECONDS)
        .awaitUninterruptibly(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
    names.shutdownNow();
  }
}
