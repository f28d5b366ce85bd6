package dev.requorum.core.sim;

import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the operator does beside its engine: it removes the directories of acknowledged losses. */
record Upkeep(World world) {

  void second() {
    RecoveryRecord record = world.record();
    boolean atPeace = record.lastKnown().bootstrapped() && record.ongoing().isEmpty();
    boolean agreed = world.directory().equals(record.lastKnown().dataDirectory());
    if (atPeace && agreed && !world.kube.marks.isEmpty() && !world.leaders().isEmpty()) {
      List<String> acknowledged =
          record
              .incidents()
              .filter(one -> one.acknowledgedAt().isPresent())
              .map(Incident::id)
              .toList();
      world.kube.claims.values().stream()
          .filter(claim -> !claim.terminating() && !record.volumesToKeep().contains(claim.uid()))
          .forEach(claim -> remove(claim.uid(), acknowledged));
    }
  }

  private void remove(String claim, List<String> acknowledged) {
    VolumeMarks marks = world.kube.marksOf(claim);
    Set<Optional<String>> unneeded = new HashSet<>();
    marks.kept().forEach(kept -> unneeded.add(kept.directory()));
    marks.kept().stream()
        .filter(kept -> !acknowledged.contains(kept.incident()))
        .forEach(kept -> unneeded.remove(kept.directory()));
    if (!unneeded.isEmpty()) {
      world.report.count("former directories removed");
      var still = marks.kept().stream().filter(one -> !unneeded.contains(one.directory())).toList();
      world.kube.marks.put(claim, new VolumeMarks(marks.directory(), marks.member(), still));
      unneeded.remove(world.directory());
      unneeded.forEach(directory -> world.disks.remove(claim, directory));
    }
  }
}
