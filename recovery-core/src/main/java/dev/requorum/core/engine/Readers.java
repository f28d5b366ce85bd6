package dev.requorum.core.engine;

import dev.requorum.core.Observation;
import dev.requorum.core.disk.MemberDisks;
import dev.requorum.core.disk.Readings;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.disk.DiskReader;
import dev.requorum.ports.disk.DiskReading;
import dev.requorum.ports.disk.ReadOrder;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps the readings of a cluster's disks as {@link Readings} wants them. They change no data. */
record Readers(Optional<DiskReader> reader) {
  /** Adds the readings that there are. A cluster that has never been healthy has none. */
  Observation find(Observation seen, RecoveryRecord record) {
    return reader
        .filter(any -> record.lastKnown().bootstrapped())
        .map(disks -> seen.withDisks(disks.find(seen.goal().cluster())))
        .orElse(seen);
  }

  /** Starts and discards readings, and returns the observation with those that are left. */
  Observation update(Observation seen, RecoveryRecord record, Assessment assessment) {
    if (reader.isEmpty()) {
      return seen;
    }
    ClusterRef cluster = seen.goal().cluster();
    Readings readings = new Readings(new MemberDisks(seen, record), assessment);
    List<DiskReading> all = new ArrayList<>(seen.disks().value().orElse(List.of()));
    for (DiskReading outdated : readings.outdated()) {
      if (whyNot(() -> reader.get().discard(cluster, outdated)).isEmpty()) {
        all.remove(outdated);
      }
    }
    for (ReadOrder order : readings.due()) {
      Optional<String> failure = whyNot(() -> reader.get().start(cluster, order));
      all.add(
          new DiskReading(order.member(), order.stamp(), failure.map(Fact::unknown))
              .withStarted(Optional.of(seen.at())));
    }
    return seen.withDisks(seen.disks().map(any -> List.copyOf(all)));
  }

  private static Optional<String> whyNot(Supplier<Outcome> act) {
    try {
      return act.get() instanceof Outcome.Refused refused
          ? Optional.of(refused.why())
          : Optional.empty();
    } catch (PortFailure failure) {
      return Optional.of(failure.getMessage());
    }
  }
}
