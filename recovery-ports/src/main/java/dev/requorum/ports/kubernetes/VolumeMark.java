package dev.requorum.ports.kubernetes;

/**
 * Marks for one member's claim.
 *
 * @param uid of the claim
 */
public record VolumeMark(String member, String uid, VolumeMarks marks) {}
