package dev.requorum.core.disk;

import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.KnownMember;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The volume of a member that does not run, without room for the next file of its WAL.
 *
 * @param needed the size that lets it work for a while, in bytes: half as much again, and at least
 *     256 MiB more
 */
public record FullVolume(VolumeView volume, long needed) {
  private static final long WAL_FILE = 64_000_000;
  private static final long MIB = 1 << 20;
  private static final long LEAST_GROWTH = 256 * MIB;

  public static List<FullVolume> among(MemberDisks disks) {
    WorkloadView workload = disks.seen().workload();
    List<FullVolume> full = new ArrayList<>();
    for (KnownMember member : disks.record().lastKnown().members()) {
      boolean stopped = workload.pod(member.name()).filter(pod -> !pod.running()).isPresent();
      disks
          .of(member.id())
          .map(DiskContent::space)
          .filter(space -> stopped && space.hasLessThan(WAL_FILE))
          .ifPresent(space -> full.add(of(workload.volume(member.name()).orElseThrow(), space)));
    }
    return full;
  }

  /** A claim grows before its file system does, and several claims may share one file system. */
  private static FullVolume of(VolumeView volume, DiskContent.Space space) {
    long size = Math.min(space.total(), volume.capacity().orElse(Long.MAX_VALUE));
    return new FullVolume(volume, (size + Math.max(size / 2, LEAST_GROWTH)) / MIB * MIB);
  }

  /** The size to ask for within the owner's limit; empty if the limit allows no growth. */
  public OptionalLong growthWithin(OptionalLong limit) {
    return limit.stream()
        .filter(most -> most > volume.capacity().orElse(Long.MAX_VALUE))
        .map(most -> Math.min(most, needed))
        .findAny();
  }
}
