package dev.requorum.jetcd;

import dev.requorum.ports.Fact;
import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Gets one page from a server that is not ours, with limits for its size and for the whole time.
 */
@SuppressWarnings("FutureReturnValueIgnored") // each failure ends in the answer, or in its timeout
final class HttpPage extends SimpleChannelInboundHandler<ByteBuf> {
  private static final int MOST_CHARACTERS = 1 << 20;

  private final URI url;
  private final Optional<Function<ByteBufAllocator, SslHandler>> tls;
  private final Predicate<CharSequence> isEnough;
  private final CompletableFuture<Fact<String>> answer = new CompletableFuture<>();
  private final StringBuilder text = new StringBuilder();

  HttpPage(
      URI url,
      Optional<Function<ByteBufAllocator, SslHandler>> tls,
      Predicate<CharSequence> isEnough) {
    this.isEnough = isEnough;
    this.url = url;
    this.tls = tls;
  }

  /** Returns status line, headers and body, or as much of them as is enough. */
  Fact<String> get(EventLoopGroup io, TimeLimit limit) {
    if (url.getHost() == null || url.getPort() < 1) {
      return Fact.unknown(url + " has no host or no port");
    }
    Bootstrap client = new Bootstrap().group(io).channel(NioSocketChannel.class).handler(this);
    ChannelFuture connected = client.connect(new InetSocketAddress(url.getHost(), url.getPort()));
    connected.addListener(done -> Optional.ofNullable(done.cause()).ifPresent(this::fail));
    try {
      return limit.answer(answer);
    } finally {
      connected.channel().close();
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    tls.map(one -> one.apply(context.alloc())).ifPresent(context.pipeline()::addFirst);
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    String request =
        "GET %s HTTP/1.0\r\nHost: %s\r\n\r\n".formatted(url.getRawPath(), url.getHost());
    context.writeAndFlush(Unpooled.copiedBuffer(request, StandardCharsets.US_ASCII));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf part) {
    if (text.append(part.toString(StandardCharsets.US_ASCII)).length() > MOST_CHARACTERS
        || isEnough.test(text)) {
      context.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    answer.complete(
        text.isEmpty() ? Fact.unknown("it closed the connection") : Fact.known(text.toString()));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    fail(failure);
  }

  private void fail(Throwable failure) {
    answer.complete(
        Fact.unknown(EtcdErrors.tlsFailure(failure).orElse(String.valueOf(failure.getMessage()))));
  }
}
