package dev.requorum.core.sim;

import java.util.List;

record UpkeepKeepsQuorum(World world) implements Invariant {
  static final String PROMISE =
      "Upkeep takes no quorum away: one member is defragmented at a time, and all members trust each other while the CA is replaced";

  void defragments(Etcd member) {
    world.report.count("defragmentations");
    for (Etcd other : world.etcd.running) {
      forbid(
          other != member && other.defragmenting > 0,
          "%s and %s are defragmented at once",
          other.name,
          member.name);
    }
  }

  void replacesCa(List<Etcd> members) {
    for (Etcd one : members) {
      for (Etcd other : members) {
        forbid(
            !world.certificates.isTrustedBy(other, one),
            "%s does not trust the certificate of %s",
            one.name,
            other.name);
      }
    }
  }
}
