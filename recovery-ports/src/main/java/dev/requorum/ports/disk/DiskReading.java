package dev.requorum.ports.disk;

import dev.requorum.ports.Fact;
import java.util.Optional;

/**
 * A reading of a member's disk.
 *
 * @param stamp that of its {@link ReadOrder}
 * @param result empty while it is under way; unknown if it failed, or the files were not understood
 */
public record DiskReading(String member, String stamp, Optional<Fact<DiskContent>> result) {}
