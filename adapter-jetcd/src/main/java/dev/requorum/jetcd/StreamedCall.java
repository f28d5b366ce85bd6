package dev.requorum.jetcd;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2DataFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameStream;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2HeadersFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ResetFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Settings;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A call of gRPC on a connection of its own, whose answers are read as they arrive. grpc-java keeps
 * an answer in memory until it is whole, and that of a watch can have any size. Here, the member
 * may send only {@value #WINDOW} bytes more than were read.
 *
 * <p>The bytes never end with -1, so a part of an answer is not taken for the whole.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write fails only with the connection
final class StreamedCall extends InputStream {
  private static final int WINDOW = 2 << 20;
  private static final int CONNECT_MILLIS = 3000;

  /** The member has encoded an answer before it sends the first byte. */
  private static final Duration WITHIN_ANSWER = Duration.ofSeconds(10);

  /** Some bytes, or why the call has ended. */
  private record Piece(ByteBuffer bytes, Instant at, Optional<String> end) {}

  private final BlockingQueue<Piece> pieces = new LinkedBlockingQueue<>();
  private final InstantSource clock;
  private final Channel connection;
  private final Http2FrameStream stream;
  private Piece piece = new Piece(ByteBuffer.allocate(0), Instant.EPOCH, Optional.empty());
  private int taken;

  private StreamedCall(Channel connection, InstantSource clock) {
    this.connection = connection;
    this.clock = clock;
    Frames frames = new Frames();
    var settings = Http2Settings.defaultSettings().initialWindowSize(WINDOW).pushEnabled(false);
    connection
        .pipeline()
        .addLast(
            Http2FrameCodecBuilder.forClient()
                .initialSettings(settings)
                .gracefulShutdownTimeoutMillis(0)
                .build(),
            frames);
    stream = frames.newStream();
  }

  /** The first request of a call. */
  record Request(MethodDescriptor<?, ?> method, Metadata headers, ByteString message) {}

  static StreamedCall start(
      EventLoopGroup io, URI url, Optional<MemberTls> tls, Request request, InstantSource clock)
      throws IOException {
    Channel connection = connect(io, url);
    Http2Headers headers =
        new DefaultHttp2Headers()
            .method("POST")
            .scheme(url.getScheme())
            .authority(tls.map(MemberTls::host).orElse(url.getAuthority()))
            .path("/" + request.method().getFullMethodName())
            .add("content-type", "application/grpc")
            .add("te", "trailers");
    for (String name : request.headers().keys()) {
      headers.add(
          name, request.headers().get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER)));
    }
    return CompletableFuture.supplyAsync(
            () -> {
              tls.ifPresent(
                  one ->
                      connection
                          .pipeline()
                          .addLast(one.newGrpcHandler(connection.alloc(), url.getPort())));
              StreamedCall call = new StreamedCall(connection, clock);
              connection.write(new DefaultHttp2HeadersFrame(headers).stream(call.stream));
              call.send(request.message());
              connection.config().setAutoRead(true);
              return call;
            },
            connection.eventLoop())
        .join();
  }

  private static Channel connect(EventLoopGroup io, URI url) throws IOException {
    IOException failure = new UnknownHostException(url.getHost());
    for (InetAddress address : InetAddress.getAllByName(url.getHost())) {
      ChannelFuture tried =
          new Bootstrap()
              .group(io)
              .channel(NioSocketChannel.class)
              .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
              .option(ChannelOption.AUTO_READ, false)
              .handler(new ChannelInboundHandlerAdapter())
              .connect(address, url.getPort())
              .awaitUninterruptibly();
      if (tried.isSuccess()) {
        return tried.channel();
      }
      failure = new IOException(tried.cause().getMessage(), tried.cause());
    }
    throw failure;
  }

  /** Sends one more request. */
  void send(ByteString message) {
    ByteBuf framed =
        Unpooled.buffer()
            .writeBoolean(false)
            .writeInt(message.size())
            .writeBytes(message.toByteArray());
    connection.writeAndFlush(new DefaultHttp2DataFrame(framed).stream(stream));
  }

  /**
   * When the next byte arrived; empty if none does within this time.
   *
   * @throws IOException if the call has ended
   */
  Optional<Instant> await(Duration limit) throws IOException {
    while (!piece.bytes().hasRemaining()) {
      if (piece.end().isPresent()) {
        throw new IOException(piece.end().get());
      }
      try {
        Piece next = pieces.poll(limit.toNanos(), TimeUnit.NANOSECONDS);
        if (next == null) {
          return Optional.empty();
        }
        piece = next;
      } catch (InterruptedException e) {
        throw new InterruptedIOException();
      }
      taken += piece.bytes().remaining();
      if (taken >= WINDOW / 8) {
        allow(taken);
        taken = 0;
      }
    }
    return Optional.of(piece.at());
  }

  private void allow(int bytes) {
    connection.writeAndFlush(new DefaultHttp2WindowUpdateFrame(bytes).stream(stream));
  }

  /** Reads what gRPC puts before an answer, and returns the length of the answer. */
  long readLength() throws IOException {
    DataInputStream in = new DataInputStream(this);
    if (in.readBoolean()) {
      throw new IOException("its answer is compressed");
    }
    return Integer.toUnsignedLong(in.readInt());
  }

  @Override
  public int read() throws IOException {
    return Byte.toUnsignedInt(unread().get());
  }

  @Override
  public int read(byte[] target, int offset, int most) throws IOException {
    int length = most == 0 ? 0 : Math.min(most, unread().remaining());
    piece.bytes().get(target, offset, length);
    return length;
  }

  @Override
  public int available() {
    Piece next = pieces.peek();
    return piece.bytes().remaining() + (next == null ? 0 : next.bytes().remaining());
  }

  private ByteBuffer unread() throws IOException {
    if (await(WITHIN_ANSWER).isEmpty()) {
      throw new IOException("it stopped in the middle of an answer");
    }
    return piece.bytes();
  }

  @Override
  public void close() {
    connection.close();
  }

  private final class Frames extends Http2ChannelDuplexHandler {
    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
      if (frame instanceof Http2DataFrame data) {
        pieces.add(
            new Piece(
                ByteBuffer.wrap(ByteBufUtil.getBytes(data.content())),
                clock.instant(),
                Optional.empty()));
        if (data.padding() > 0) {
          allow(data.padding());
        }
      } else if (frame instanceof Http2HeadersFrame last && last.isEndStream()) {
        end(
            "it ended with status %s: %s"
                .formatted(
                    last.headers().get("grpc-status"), last.headers().get("grpc-message", "")));
      } else if (frame instanceof Http2ResetFrame) {
        end("the member has reset it");
      }
      ReferenceCountUtil.release(frame);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      end("its connection was closed");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      end(Throwables.getRootCause(failure).toString());
      context.close();
    }

    private void end(String why) {
      pieces.add(new Piece(ByteBuffer.allocate(0), clock.instant(), Optional.of(why)));
    }
  }
}
