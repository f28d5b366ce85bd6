package dev.requorum.ports.record;

import dev.requorum.ports.etcd.MemberId;
import java.time.Instant;
import java.util.Optional;

/**
 * A member's last observed state before the loss.
 *
 * @param revision 0 if it was never seen
 * @param volume the PersistentVolume with its data; empty if that no longer exists
 */
public record LastSeen(
    MemberId id, String name, long revision, Optional<Instant> at, Optional<String> volume) {

  /** Creates an entry without a volume. */
  public LastSeen(MemberId id, String name, long revision, Optional<Instant> at) {
    this(id, name, revision, at, Optional.empty());
  }
}
