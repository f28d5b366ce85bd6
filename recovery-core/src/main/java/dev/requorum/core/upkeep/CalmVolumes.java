package dev.requorum.core.upkeep;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.KnownMember;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The claims of a calm cluster: it has a quorum, no incident is open, and the record and {@code
 * <name>-state} name the same data directory. Only then does the operator touch data on them.
 *
 * @param inUse the directory that the members use; empty for the top directory
 */
public record CalmVolumes(Turn turn, List<VolumeView> volumes, Optional<String> inUse) {

  /**
   * A directory that a rebuild left on a member's claim until a human acknowledges the loss.
   *
   * @param name empty for the top directory of the volume
   */
  public record FormerDirectory(VolumeView volume, Optional<String> name) {
    /** The marks of its claim without it. */
    public VolumeMark forgotten() {
      return volume.keeping(kept -> !kept.directory().equals(name));
    }

    @Override
    public String toString() {
      return name.map("directory "::concat).orElse("the former data")
          + " on claim "
          + volume.claim();
    }
  }

  public CalmVolumes {
    volumes =
        volumes.stream()
            .filter(volume -> !volume.terminating())
            .sorted(Comparator.comparing(VolumeView::claim))
            .toList();
  }

  /** Empty if the cluster was not calm in this turn. */
  public static Optional<CalmVolumes> of(Turn turn) {
    WorkloadView seen = turn.observation().workload();
    Optional<String> inUse = turn.record().lastKnown().dataDirectory();
    var storage = seen.statefulSet().value().flatMap(found -> found).map(StatefulSetView::storage);
    boolean calm =
        turn.assessment().verdict() == Verdict.QUORATE
            && turn.record().lastKnown().bootstrapped()
            && turn.record().ongoing().isEmpty()
            && storage.equals(Optional.of(Storage.CLAIM_PER_MEMBER))
            && seen.told().filter(told -> told.directory().equals(inUse)).isPresent();
    return calm
        ? seen.volumes().value().map(all -> new CalmVolumes(turn, all, inUse))
        : Optional.empty();
  }

  /**
   * The missing and wrong annotations. They name the cluster that the data of a member belongs to,
   * and its directory. They outlive the EtcdCluster, so claims made after a restore need them too.
   */
  public List<VolumeMark> dueMarks(String clusterUid) {
    Optional<String> cluster = Optional.of(clusterUid);
    List<VolumeMark> due = new ArrayList<>();
    for (KnownMember member : turn.record().lastKnown().members()) {
      for (VolumeView volume : volumes) {
        VolumeMarks marks = volume.marks();
        boolean hasData =
            volume.member().equals(member.name())
                && member.volumeUid().filter(volume::isOf).isPresent();
        boolean moved = !marks.directory().equals(inUse);
        // A human has to correct unreadable annotations first.
        boolean unowned = !marks.cluster().equals(cluster) && marks.isReadable();
        if (hasData && (moved || unowned)) {
          Optional<MemberId> id = moved ? Optional.of(member.id()) : marks.member();
          VolumeMarks next = new VolumeMarks(inUse, id, marks.kept(), cluster);
          due.add(new VolumeMark(volume.member(), volume.uid(), next));
        }
      }
    }
    return due;
  }

  /**
   * The directories that need not be kept, because all their incidents are acknowledged. The one in
   * use may be among them, but none that only its claim names as in use.
   */
  public Stream<FormerDirectory> givenUp() {
    return volumes.stream()
        .filter(volume -> !turn.record().volumesToKeep().contains(volume.uid()))
        .flatMap(this::givenUp);
  }

  /** Whether the members use it again. It is then only forgotten, and never removed. */
  public boolean isInUse(FormerDirectory former) {
    return former.name().equals(inUse);
  }

  private Stream<FormerDirectory> givenUp(VolumeView volume) {
    VolumeMarks marks = volume.marks();
    Optional<String> acknowledged = turn.observation().goal().acknowledgedIncident();
    List<Optional<String>> needed =
        marks.kept().stream()
            .filter(entry -> !turn.record().isAcknowledged(entry.incident(), acknowledged))
            .map(KeptDirectory::directory)
            .toList();
    return marks.kept().stream()
        .map(KeptDirectory::directory)
        .filter(name -> !needed.contains(name))
        .filter(name -> name.isEmpty() || name.equals(inUse) || !name.equals(marks.directory()))
        .map(name -> new FormerDirectory(volume, name));
  }
}
