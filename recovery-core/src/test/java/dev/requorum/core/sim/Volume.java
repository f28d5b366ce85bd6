package dev.requorum.core.sim;

import java.util.Optional;

/** The volume behind a claim. */
final class Volume {

  /** Which nodes can have a volume. */
  enum Kind {
    /** It is a disk of one node. */
    LOCAL,
    /** It can be attached to any node of its zone, one at a time. */
    ZONAL,
    /** It can be attached to any node, one at a time. */
    NETWORK
  }

  final Kind kind;

  /** Of the PersistentVolume, as provisioners choose it. */
  final String name;

  /** The claim that it is bound to, or was last. */
  String claimUid;

  /** The node that has it; empty for a new volume, and for one that was detached. */
  Optional<String> node = Optional.empty();

  /** Where it is; empty until its first pod is scheduled, and where that makes no difference. */
  Optional<Integer> zone = Optional.empty();

  /** What was on it is gone, and nothing can be mounted. */
  boolean destroyed;

  /** An etcd was started on it. */
  boolean hadMember;

  /** That member was not of another cluster. */
  boolean hadOwnMember;

  /** Somebody has deleted a data directory on it. */
  boolean lostFiles;

  /** The PersistentVolume outlives its claim. */
  boolean kept;

  Volume(Kind kind, String claimUid) {
    this.kind = kind;
    this.name = "pvc-" + claimUid;
    this.claimUid = claimUid;
  }

  boolean isAttachable() {
    return kind != Kind.LOCAL;
  }

  /** It is made where its first pod is to run. */
  void provision(Machine machine) {
    switch (kind) {
      case LOCAL -> node = node.or(() -> Optional.of(machine.node));
      case ZONAL -> zone = zone.or(() -> Optional.of(machine.zone));
      case NETWORK -> {}
    }
  }

  boolean canBeOn(Machine machine) {
    return switch (kind) {
      case LOCAL -> node.isEmpty() || isOn(machine);
      case ZONAL -> zone.isEmpty() || zone.get() == machine.zone;
      case NETWORK -> true;
    };
  }

  boolean isOn(Machine machine) {
    return node.filter(machine.node::equals).isPresent();
  }
}
