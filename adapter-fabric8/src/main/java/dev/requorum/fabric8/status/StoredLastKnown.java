package dev.requorum.fabric8.status;

import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.record.AdmittedPod;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RemovedMember;
import java.util.List;
import java.util.Optional;

/**
 * {@link LastKnown} with its additions as fields. {@code diverged} is stored only if it is true.
 */
record StoredLastKnown(
    boolean bootstrapped,
    Optional<ClusterId> clusterId,
    List<KnownMember> members,
    Optional<String> directory,
    Optional<Boolean> diverged,
    List<RemovedMember> removed,
    List<AdmittedPod> admitted,
    Optional<Long> raftIndex) {

  static StoredLastKnown of(LastKnown known) {
    return new StoredLastKnown(
        known.bootstrapped(),
        known.clusterId(),
        known.members(),
        known.dataDirectory(),
        known.diverged() ? Optional.of(true) : Optional.empty(),
        known.removed(),
        known.admitted(),
        known.raftIndex());
  }

  LastKnown read() {
    return new LastKnown(bootstrapped, clusterId, members, directory, diverged.orElse(false))
        .withRemoved(removed)
        .withAdmitted(admitted)
        .withRaftIndex(raftIndex);
  }
}
