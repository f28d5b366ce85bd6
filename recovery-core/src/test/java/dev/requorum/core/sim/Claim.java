package dev.requorum.core.sim;

import dev.requorum.ports.kubernetes.VolumeMarks;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A PersistentVolumeClaim, with the data directories on its volume. */
final class Claim {

  final String uid;

  /** By their names. The original data has an empty name. */
  final Map<String, DataDir> directories = new TreeMap<>();

  /** Directories in which a restore was killed. */
  final Set<String> inPieces = new HashSet<>();

  /** Directories that were made of a database while its etcd ran. */
  final Set<String> torn = new HashSet<>();

  final Instant made;

  Volume volume;
  VolumeMarks marks = VolumeMarks.none();
  boolean terminating;
  private long timesMarked;

  /** The owner of the cluster wants another volume. */
  boolean unwanted;

  /** The node where it was mounted last. */
  Optional<String> lastNode = Optional.empty();

  Claim(String uid, Volume.Kind kind, Instant made) {
    this.made = made;
    this.uid = uid;
    this.volume = new Volume(kind, uid);
  }

  void mark(VolumeMarks next) {
    marks = next;
    timesMarked++;
  }

  String version() {
    return Long.toString(timesMarked);
  }

  Optional<DataDir> data(Optional<String> directory) {
    return Optional.ofNullable(directories.get(directory.orElse("")));
  }

  /** Whether it has no marks, and its volume was provisioned for it. */
  boolean seemsEmpty() {
    return marks.equals(VolumeMarks.none()) && volume.name.equals("pvc-" + uid);
  }

  /** Whether a member or a restore has written to its volume. */
  boolean wasUsed() {
    return volume.hadMember || volume.lostFiles || !directories.isEmpty();
  }

  boolean holds(Predicate<DataDir> wanted) {
    return directories.values().stream().anyMatch(wanted);
  }
}
