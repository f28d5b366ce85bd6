package dev.requorum.core.sim;

record RevisionsNeverRepeat(World world) implements Invariant {
  static final String PROMISE =
      "A restored cluster begins above each revision that a client has seen";

  void begins(Epoch epoch, long revision) {
    boolean seen = world.lives.all().stream().anyMatch(other -> other.committed >= revision);
    forbid(seen, "%s begins at a revision that clients have seen", epoch);
  }
}
