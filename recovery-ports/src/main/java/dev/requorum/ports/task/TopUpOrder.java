package dev.requorum.ports.task;

import java.util.List;
import java.util.Optional;

/**
 * Orders that a stopped member's data gets the later revisions of its continuous log.
 *
 * @param keys the Secrets that may have the key of encrypted segments. They need not exist
 * @param database the member's own, on its volume. It has only what was committed
 * @param drained a copy of it with all entries of the member's WAL; empty if there is none
 */
public record TopUpOrder(
    Destination destination,
    String timeline,
    List<Destination.MountedSecret> keys,
    String database,
    Optional<String> drained) {

  public TopUpOrder {
    keys = List.copyOf(keys);
  }
}
