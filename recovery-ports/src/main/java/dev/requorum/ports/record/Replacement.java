package dev.requorum.ports.record;

import dev.requorum.ports.etcd.MemberId;
import java.time.Instant;

/**
 * A member that was given up for its data, while the cluster had a quorum. It is recorded before
 * its volume is set aside.
 *
 * @param volumeUid the claim that held its data
 * @param message why, and which PersistentVolume is kept
 */
public record Replacement(MemberId id, String name, String volumeUid, Instant at, String message) {}
