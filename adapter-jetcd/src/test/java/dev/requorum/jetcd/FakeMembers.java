package dev.requorum.jetcd;

import dev.requorum.ports.etcd.MemberEndpoint;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Sockets of the test that behave like members in trouble. */
final class FakeMembers implements Closeable {

  private static final int MORE_THAN_ANY_BACKLOG = 8;

  private final Queue<Closeable> sockets = new ConcurrentLinkedQueue<>();

  /** The connection is refused at once. */
  MemberEndpoint refusing(String name) throws IOException {
    Socket reserved = keep(new Socket());
    reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return new MemberEndpoint(name, URI.create("http://127.0.0.1:" + reserved.getLocalPort()));
  }

  /** The connection is made, and stays silent. */
  MemberEndpoint silent(String name) throws IOException {
    return new MemberEndpoint(name, url(listen()));
  }

  /** The first packet of the connection is dropped. */
  MemberEndpoint blackHole(String name) throws IOException {
    ServerSocket server = listen();
    for (int i = 0; i < MORE_THAN_ANY_BACKLOG; i++) {
      SocketChannel filler = keep(SocketChannel.open());
      filler.configureBlocking(false);
      filler.connect(server.getLocalSocketAddress());
    }
    return new MemberEndpoint(name, url(server));
  }

  /** It needs certificates, and the adapter has none. */
  MemberEndpoint overTls(String name) throws IOException {
    return new MemberEndpoint(name, URI.create("https://127.0.0.1:" + listen().getLocalPort()));
  }

  /** Says this on the first connection, and nothing more. */
  URI saying(String words) throws IOException {
    ServerSocket server = listen();
    new Thread(() -> say(server, words)).start();
    return url(server);
  }

  void say(ServerSocket server, String words) {
    try {
      keep(server.accept()).getOutputStream().write(words.getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      // the test has ended without a connection
    }
  }

  ServerSocket listen() throws IOException {
    return keep(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
  }

  static URI url(ServerSocket server) {
    return URI.create("http://127.0.0.1:" + server.getLocalPort());
  }

  private <T extends Closeable> T keep(T socket) {
    sockets.add(socket);
    return socket;
  }

  @Override
  public void close() throws IOException {
    for (Closeable socket : sockets) {
      socket.close();
    }
  }
}
