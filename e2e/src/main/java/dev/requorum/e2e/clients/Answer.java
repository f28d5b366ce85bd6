package dev.requorum.e2e.clients;

import java.util.Optional;

/**
 * What a member answered to a request.
 *
 * @param clusterId hexadecimal, as all ids
 * @param revision of the store when it answered; of a write, its own
 * @param written whether the value was written
 * @param found the key as it was read; empty after a write, and if there is no such key
 */
public record Answer(
    String clusterId, String memberId, long revision, boolean written, Optional<Entry> found) {

  /**
   * A key as it is stored.
   *
   * @param revision the one that wrote it last
   */
  public record Entry(String key, String value, long revision) {}

  /** The revision that wrote the key last, or 0 if there is no such key. */
  long revisionOfKey() {
    return written ? revision : found.map(Entry::revision).orElse(0L);
  }

  @Override
  public String toString() {
    String what = written ? "acknowledged" : "found " + found.map(Entry::value).orElse("nothing");
    return "%s at revision %d of cluster %s".formatted(what, revision, clusterId);
  }
}
