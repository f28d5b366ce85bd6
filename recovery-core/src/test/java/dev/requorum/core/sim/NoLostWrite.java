package dev.requorum.core.sim;

import java.util.BitSet;

record NoLostWrite(World world) implements Invariant {
  static final String PROMISE =
      "Outside of a rebuild, the operator loses no write: each leader has all that was acknowledged since the last rebuild, and all that this rebuild has kept";

  void leads(Etcd leader) {
    Epoch epoch = leader.data.epoch;
    BitSet missing = (BitSet) epoch.required.clone();
    missing.andNot(leader.data.writes);
    int first = missing.nextSetBit(0);
    forbid(first >= 0, "%s leads %s without acknowledged write %d", leader.name, epoch, first);
  }
}
