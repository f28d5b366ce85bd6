package dev.requorum.ports.keys;

/**
 * What has become of the writes of a {@link KeyPlan}.
 *
 * @param written also counts a key in which an application has made the very same change
 * @param changedMeanwhile left out, because an application has changed the key after the plan
 * @param revisionBefore has none of the writes
 */
public record KeyProgress(long written, long changedMeanwhile, long revisionBefore) {}
