package dev.requorum.core.sim;

import java.util.BitSet;
import java.util.Optional;

/**
 * One life of the cluster: the first, or the result of a rebuild. Only the newest may take writes.
 */
final class Epoch {

  /** The rebuild that began it. {@code retained} is the revision of the survivor's data before. */
  record Origin(Epoch parent, String incident, String survivor, long retained) {}

  final int number;
  final Optional<Origin> origin;

  /** The acknowledged writes that each leader of this life must have. */
  final BitSet required = new BitSet();

  /** How many acknowledged writes of former lives it began without. */
  int lostWrites;

  /** By how much restores have raised its revisions in all. */
  long raised;

  /** True once a leader was elected in it. */
  boolean established;

  /** True once it has died out, and a former life has gone on. */
  boolean givenUp;

  /** The highest revision that was ever committed in it. */
  long committed;

  /** What former lives had committed when this one began, as if no restore had raised it. */
  long committedBefore;

  Epoch(int number, Optional<Origin> origin) {
    this.number = number;
    this.origin = origin;
  }

  boolean isOf(String incident) {
    return origin.filter(from -> from.incident.equals(incident)).isPresent();
  }

  /** The acknowledged writes of the life before it that it lacks. */
  BitSet lost() {
    BitSet lost = (BitSet) origin.orElseThrow().parent.required.clone();
    lost.andNot(required);
    return lost;
  }

  boolean isOrDescendsFrom(Epoch other) {
    return this == other || origin.filter(from -> from.parent.isOrDescendsFrom(other)).isPresent();
  }

  @Override
  public String toString() {
    return "life "
        + number
        + origin.map(from -> " (rebuilt from " + from.survivor + ")").orElse("");
  }
}
