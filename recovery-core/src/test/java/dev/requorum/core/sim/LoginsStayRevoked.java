package dev.requorum.core.sim;

import dev.requorum.ports.kubernetes.RestoreOrder;

record LoginsStayRevoked(World world) implements Invariant {
  static final String PROMISE = "No restore brings back a login that was revoked since the backup";

  /** Checks the order of a directory that the cluster is about to use. */
  void adopts(RestoreOrder order) {
    if (order.backup().filter(world.buckets::hasRevokedLogins).isPresent()) {
      world.report.count("restores of backups with revoked logins");
      forbid(
          !order.loginsRevokedAt().equals(world.kube.loginsRevokedAt),
          "a restore brings revoked logins back");
    }
  }
}
