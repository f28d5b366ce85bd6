package dev.requorum.ports.etcd;

/**
 * What a member's database consists of.
 *
 * @param keys how many keys it has
 * @param revisions how many revisions it keeps, since the last compaction
 */
public record History(long keys, long revisions) {

  /** Whether most of the values that it keeps are former ones. Each revision has at least one. */
  public boolean isMostOfData() {
    return revisions > 2 * keys;
  }
}
