package dev.requorum.programs.ship;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Passes connections on to a server. The first ones whose answer has a certain word stay open, and
 * get nothing more.
 */
final class ForgetfulFirewall implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
  private final AtomicInteger seen = new AtomicInteger();
  private final int drops;
  private final String word;

  ForgetfulFirewall(URI server, String word, int drops) throws IOException {
    this.drops = drops;
    this.word = word;
    var unused = threads.submit(() -> accept(server));
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + listener.getLocalPort());
  }

  boolean hasDropped() {
    return seen.get() > 0;
  }

  /** Whether the word has got through. */
  boolean hasPassed() {
    return seen.get() > drops;
  }

  private Void accept(URI server) throws IOException {
    while (true) {
      Socket near = listener.accept();
      Socket far = new Socket(server.getHost(), server.getPort());
      sockets.addAll(List.of(near, far));
      var unusedRequests =
          threads.submit(() -> near.getInputStream().transferTo(far.getOutputStream()));
      var unusedAnswers =
          threads.submit(() -> answer(far.getInputStream(), near.getOutputStream()));
    }
  }

  private Void answer(InputStream from, OutputStream to) throws IOException {
    byte[] piece = new byte[1 << 16];
    for (int length = from.read(piece); length >= 0; length = from.read(piece)) {
      if (new String(piece, 0, length, StandardCharsets.ISO_8859_1).contains(word)
          && seen.incrementAndGet() <= drops) {
        break;
      }
      to.write(piece, 0, length);
    }
    return null;
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) {
      socket.close();
    }
    threads.shutdownNow();
  }
}
