package dev.requorum.e2e.world;


/** The one world of the tests' JVM, started at its first use. It ends with the JVM. */
public final class SharedWorld {

  private SharedWorld() {}

  /**
   * The world: three nodes, back-off from 1 s to 4 s. Tests keep apart by using a Kubernetes
   * namespace each.
   */
  public static World get() {
    return World.shared();
  }
}
