package dev.requorum.ports.task;

import java.time.Duration;
import java.util.List;

/**
 * Orders that the log is replayed onto a former backup, and compared with the new one.
 *
 * @param former the path of its file
 * @param after its revision
 * @param stored a log that ends before this revision has lost segments
 * @param delay for so long after the snapshot, the log may lack its last revisions
 * @param limit how long the proof may take
 * @param keys the Secrets that may have the keys of that backup and the log. They need not exist
 */
public record ProofOrder(
    String former,
    long after,
    long stored,
    Duration delay,
    Duration limit,
    List<Destination.MountedSecret> keys) {}
