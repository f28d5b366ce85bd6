package dev.requorum.ports.disk;

import java.util.Optional;

/**
 * A request to read a member's data directory.
 *
 * @param volumeUid the claim with its data
 * @param directory empty for the volume's top directory
 * @param node the node that has the volume in use; empty if none has
 * @param thorough whether the whole database is checked, instead of its beginning and end
 * @param stamp names the reading, in lower-case letters and digits. It stands for the state of the
 *     member at the time of the order, and changes when its etcd runs
 */
public record ReadOrder(
    String member,
    String volumeUid,
    Optional<String> directory,
    Optional<String> node,
    boolean thorough,
    String stamp) {}
