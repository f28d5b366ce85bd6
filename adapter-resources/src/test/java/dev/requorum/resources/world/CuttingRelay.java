package dev.requorum.resources.world;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Passes connections on to an API server, and can cut them like a node that loses its power. */
public final class CuttingRelay implements AutoCloseable {

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Set<Socket> cut = ConcurrentHashMap.newKeySet();
  private final Config target;
  private volatile boolean silent;
  private volatile boolean full;

  public CuttingRelay(Config target) throws IOException {
    this.target = target;
    threads.execute(() -> accept(URI.create(target.getMasterUrl())));
  }

  /** For a client that connects through this relay. */
  public Config config() {
    String url = "https://127.0.0.1:" + server.getLocalPort();
    return new ConfigBuilder(target).withMasterUrl(url).build();
  }

  private void accept(URI url) {
    try {
      while (true) {
        Socket near = server.accept();
        Socket far = new Socket(url.getHost(), url.getPort());
        if (full) {
          cut.add(near);
        }
        threads.execute(() -> pass(near, far));
        threads.execute(() -> pass(far, near));
      }
    } catch (IOException closed) {
      // by close()
    }
  }

  private void pass(Socket from, Socket to) {
    sockets.add(from);
    byte[] some = new byte[8192];
    try (to;
        var in = from.getInputStream()) {
      for (int read = in.read(some); read >= 0; read = in.read(some)) {
        if (!silent && !cut.contains(from)) {
          to.getOutputStream().write(some, 0, read);
        }
      }
    } catch (IOException closed) {
      // both sockets are closed then
    }
  }

  /** Existing connections stay open, but nothing arrives any more. New ones work. */
  public void cut() {
    cut.addAll(sockets);
  }

  /** Existing connections work, but new ones get no answer. */
  public void takeNoMore() {
    full = true;
  }

  /** Nothing arrives any more, on new connections either. */
  public void silence() {
    silent = true;
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
    threads.shutdownNow();
  }
}
