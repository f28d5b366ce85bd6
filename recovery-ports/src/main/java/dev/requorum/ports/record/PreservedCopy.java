package dev.requorum.ports.record;

import java.time.Instant;

/**
 * A copy of the survivor's database from before {@code --force-new-cluster} changed the original.
 * Only records of format 1 have one: later releases leave the original unchanged.
 *
 * @param location where that release of the operator wrote it
 * @param sha256 of the whole file, in hexadecimal
 */
public record PreservedCopy(String location, long bytes, String sha256, Instant madeAt) {}
