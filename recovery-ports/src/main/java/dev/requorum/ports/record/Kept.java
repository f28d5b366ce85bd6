package dev.requorum.ports.record;

import dev.requorum.ports.Worded;

/** What a rebuild is certain to have kept, by the disks as they were when no member could run. */
public enum Kept implements Worded {
  /** Everything that the survivor's disk held. */
  ALL_OF_ITS_DISK,
  /** Every acknowledged write: the survivor had the latest log of a majority of the voters. */
  ALL_ACKNOWLEDGED
}
