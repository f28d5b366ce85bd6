package dev.requorum.jetcd;

import com.google.common.net.InetAddresses;
import dev.requorum.ports.etcd.ClusterId;
import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Asks a member at its peer port to which cluster it belongs. etcd answers there from the moment it
 * runs, with a header of {@code /members}. Only literal addresses are asked.
 */
@SuppressWarnings("FutureReturnValueIgnored") // each failure ends in the answer, or in its timeout
final class PeerPort extends SimpleChannelInboundHandler<ByteBuf> {

  /** The cluster that was named in time, or why the TLS handshake failed, or neither. */
  record Answer(Optional<ClusterId> cluster, Optional<String> tlsFailure) {
    static final Answer NONE = new Answer(Optional.empty(), Optional.empty());
  }

  private static final String REQUEST = "GET /members HTTP/1.0\r\n\r\n";
  private static final Pattern HEAD =
      Pattern.compile("(?is)^HTTP/1\\.[01] 200 .*?\r\nX-Etcd-Cluster-ID: ([0-9a-f]{1,16})\r\n");
  private static final String END_OF_HEAD = "\r\n\r\n";
  private static final int HEAD_CHARACTERS_MAX = 4096;

  private final URI url;
  private final Optional<MemberTls> tls;
  private final CompletableFuture<Answer> answer = new CompletableFuture<>();
  private final StringBuilder head = new StringBuilder();

  PeerPort(URI url, Optional<MemberTls> tls) {
    this.url = url;
    this.tls = tls;
  }

  /** The future never fails, and is done within the limit. To stop asking, complete it. */
  CompletableFuture<Answer> ask(EventLoopGroup io, TimeLimit limit) {
    String host = String.valueOf(url.getHost());
    if (!InetAddresses.isUriInetAddress(host) || url.getPort() < 1) {
      return CompletableFuture.completedFuture(Answer.NONE);
    }
    Bootstrap client = new Bootstrap().group(io).channel(NioSocketChannel.class).handler(this);
    ChannelFuture connected = client.connect(InetAddresses.forUriString(host), url.getPort());
    answer.thenRun(connected.channel()::close);
    limit.timers().apply(limit.total()).thenRun(() -> answer.complete(Answer.NONE));
    return answer;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    tls.map(one -> one.newHandler(context.alloc(), url.getPort()))
        .ifPresent(context.pipeline()::addFirst);
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    context.writeAndFlush(Unpooled.copiedBuffer(REQUEST, StandardCharsets.US_ASCII));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf part) {
    int end = head.append(part.toString(StandardCharsets.US_ASCII)).indexOf(END_OF_HEAD);
    if (end >= 0) {
      answer.complete(
          new Answer(clusterIn(head.substring(0, end + END_OF_HEAD.length())), Optional.empty()));
    } else if (head.length() > HEAD_CHARACTERS_MAX) {
      answer.complete(Answer.NONE);
    }
  }

  static Optional<ClusterId> clusterIn(CharSequence response) {
    return HEAD.matcher(response).results().findFirst().map(id -> ClusterId.parse(id.group(1)));
  }

  /** Netty reports a failed handshake here before it closes the connection. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
      exceptionCaught(context, handshake.cause());
    }
  }

  /** The connection has ended, or could not be made. */
  @Override
  public void channelUnregistered(ChannelHandlerContext context) {
    answer.complete(Answer.NONE);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    answer.complete(new Answer(Optional.empty(), EtcdErrors.tlsFailure(failure)));
  }
}
