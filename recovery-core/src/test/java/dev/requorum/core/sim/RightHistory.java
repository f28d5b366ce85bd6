package dev.requorum.core.sim;

import dev.requorum.ports.record.Incident;
import java.util.BitSet;
import java.util.stream.Stream;

record RightHistory(World world) implements Invariant {
  static final String PROMISE =
      "A restore replays only the log of its own timeline, goes back to exactly the revision that was asked for, and does not by itself bring back writes that a human has discarded";

  void followsLink(DataDir copy, BitSet writesAtStart, Epoch into) {
    forbid(
        !copy.flushedWrites().equals(writesAtStart),
        "followed a link into %s, which began with other data",
        into);
  }

  /** The comparison would often hide it. Swapped files show only in the reading beside this pod. */
  void topsUp(DataDir own, Stream<Epoch> ofLog) {
    boolean former = !own.foreign && ofLog.anyMatch(life -> !life.isOrDescendsFrom(own.epoch));
    forbid(former, "a survivor of %s was given the log of another timeline", own.epoch);
  }

  /** After ForceNewCluster a pod can go on in its timeline, if the survivor had all of that. */
  void replays(long revision, Epoch of, boolean followsSameWrites, DataDir onto) {
    forbid(
        !of.isOrDescendsFrom(onto.epoch) || !followsSameWrites,
        "replayed a log onto another timeline: revision %d of %s onto %s",
        revision,
        of,
        onto.epoch);
  }

  void beginsFromBackup(Epoch life, DataDir data, BitSet discarded) {
    world.report.count("losses of all disks after going back");
    forbid(data.writes.intersects(discarded), "%s has writes that a human had discarded", life);
  }

  void wentBack(Incident incident, Epoch life) {
    world.report.count("requested restores done");
    long asked = world.restores.revisionOf(incident.request().orElseThrow());
    long began = life.origin.orElseThrow().retained();
    forbid(began != asked, "went back to revision %d instead of %d", began, asked);
  }
}
