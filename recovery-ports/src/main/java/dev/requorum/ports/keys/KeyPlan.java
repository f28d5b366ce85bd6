package dev.requorum.ports.keys;

import java.time.Instant;
import java.util.Optional;

/**
 * What a restore of keys writes. The backup and the two revisions determine each write, so another
 * pod finds the same ones.
 *
 * @param file the backup onto which the log is replayed
 * @param revision whose keys come back
 * @param time when the log got that revision, or when the backup was taken
 * @param whyNoLater why the data may end before the time that was asked for
 * @param clusterId of the cluster that they were compared with, in hexadecimal
 * @param comparedAt its revision then
 * @param bytes of the keys and values that are written
 */
public record KeyPlan(
    String file,
    long revision,
    Instant time,
    Optional<String> whyNoLater,
    String clusterId,
    long comparedAt,
    Counts keys,
    long bytes) {

  /**
   * Numbers of keys. Each key counts once, apart from {@code stored}.
   *
   * @param stored those that the prefix had
   * @param same have the value that they had
   * @param kept were written since, and the mode leaves them
   * @param leased had or have a lease
   * @param tooLarge for a transaction
   */
  public record Counts(
      long stored,
      long create,
      long reset,
      long delete,
      long same,
      long kept,
      long leased,
      long tooLarge) {
    public long writes() {
      return create + reset + delete;
    }
  }
}
