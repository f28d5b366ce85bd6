package dev.requorum.ports.record;

import java.time.Instant;

/**
 * A former member whose process may not have ended.
 *
 * @param name the name of its pod, which another member may have by now
 * @param node where it last ran
 * @param since when a quorum first did not list it, or when its claim was replaced before that
 */
public record RemovedMember(String name, String node, Instant since) {}
