package dev.requorum.e2e.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.FutureTask;

/** An HTTP proxy on loopback that remembers its requests. */
final class TinyProxy implements AutoCloseable {

  /** Such as {@code CONNECT 127.0.0.1:7070}. */
  final Set<String> asked = new ConcurrentSkipListSet<>();

  private final ServerSocket socket;

  TinyProxy() throws IOException {
    socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    inBackground(this::serveNext);
  }

  String url() {
    return "http://127.0.0.1:" + socket.getLocalPort();
  }

  private long serveNext() throws IOException {
    try (Socket client = socket.accept()) {
      inBackground(this::serveNext);
      DataInputStream in = new DataInputStream(client.getInputStream());
      String head = "";
      while (!head.endsWith("\r\n\r\n")) {
        head += (char) in.readByte();
      }
      String[] request = head.replaceFirst("http://", "").split("[ :/]"); // method, host, port
      asked.add(request[0] + " " + request[1] + ":" + request[2]);
      try (Socket server = new Socket(socket.getInetAddress(), Integer.parseInt(request[2]))) {
        if (request[0].equals("CONNECT")) {
          client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
        } else {
          server.getOutputStream().write(head.getBytes(UTF_8));
        }
        inBackground(() -> in.transferTo(server.getOutputStream()));
        return server.getInputStream().transferTo(client.getOutputStream());
      }
    }
  }

  /** It ends with an exception when its socket is closed. */
  private static void inBackground(Callable<?> task) {
    new Thread(new FutureTask<>(task)).start();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
