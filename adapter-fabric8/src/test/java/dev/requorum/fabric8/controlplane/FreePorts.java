package dev.requorum.fabric8.controlplane;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;

/**
 * Gives out ports for servers that a test starts as processes.
 *
 * <p>A port that the kernel chooses is free only for that moment: before the server binds it, or
 * while the server restarts, the kernel can give it to somebody else. So these ports are below the
 * kernel's range. Each JVM takes a block of them, and keeps other JVMs out of that block by
 * listening on its first port.
 */
public final class FreePorts {

  private static final int FIRST = 20_000;
  private static final int END = 30_000;
  private static final int BLOCK = 250;

  private static ServerSocket block;
  private static int given;

  private FreePorts() {}

  /** Nobody listens on it, and it is not given out again before all others of the block were. */
  public static synchronized int next() throws IOException {
    if (block == null) {
      block = takeBlock();
    }
    for (int tries = 1; tries < BLOCK; tries++) {
      int port = block.getLocalPort() + 1 + given++ % (BLOCK - 1);
      Optional<ServerSocket> free = listen(port);
      if (free.isPresent()) {
        free.get().close();
        return port;
      }
    }
    throw new BindException("all ports after " + block.getLocalPort() + " are in use");
  }

  private static ServerSocket takeBlock() throws IOException {
    for (int first = FIRST; first < END; first += BLOCK) {
      Optional<ServerSocket> taken = listen(first);
      if (taken.isPresent()) {
        return taken.get();
      }
    }
    throw new BindException("no block of ports is free from %d to %d".formatted(FIRST, END));
  }

  private static Optional<ServerSocket> listen(int port) throws IOException {
    try {
      return Optional.of(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
    } catch (BindException inUse) {
      return Optional.empty();
    }
  }
}
