package dev.requorum.core.engine;

import dev.requorum.core.pace.RebuildPlaces;
import dev.requorum.ports.Additions;
import dev.requorum.ports.Announcer;
import dev.requorum.ports.disk.DiskReader;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.record.RecoveryRecords;
import dev.requorum.ports.record.UptimeClock;
import java.time.InstantSource;
import java.util.Optional;

/**
 * All ports that the engine uses.
 *
 * @param disks without it, no member is found damaged, only members that run are ranked, and a
 *     rebuild keeps only the survivor's database
 * @param additions holds {@link #uptimeClock}, {@link #rebuildPlaces} and {@link #podBookmarks}
 */
public record Ports(
    Workload workload,
    MemberProbe probe,
    Membership membership,
    Restoration restoration,
    RecoveryRecords records,
    Announcer announcer,
    InstantSource clock,
    Optional<DiskReader> disks,
    Additions additions) {

  private static final Additions.Key<UptimeClock> UPTIME_CLOCK =
      new Additions.Key<>("uptimeClock", UptimeClock.class);
  private static final Additions.Key<RebuildPlaces> REBUILD_PLACES =
      new Additions.Key<>("rebuildPlaces", RebuildPlaces.class);
  private static final Additions.Key<PodBookmarks> POD_BOOKMARKS =
      new Additions.Key<>("podBookmarks", PodBookmarks.class);

  /** Creates ports without additions. */
  public Ports(
      Workload workload,
      MemberProbe probe,
      Membership membership,
      Restoration restoration,
      RecoveryRecords records,
      Announcer announcer,
      InstantSource clock,
      Optional<DiskReader> disks) {
    this(
        workload,
        probe,
        membership,
        restoration,
        records,
        announcer,
        clock,
        disks,
        Additions.none());
  }

  /** Creates the ports of an engine that reads no disks. */
  public Ports(
      Workload workload,
      MemberProbe probe,
      Membership membership,
      Restoration restoration,
      RecoveryRecords records,
      Announcer announcer,
      InstantSource clock) {
    this(workload, probe, membership, restoration, records, announcer, clock, Optional.empty());
  }

  public Ports reading(DiskReader reader) {
    return new Ports(
        workload,
        probe,
        membership,
        restoration,
        records,
        announcer,
        clock,
        Optional.of(reader),
        additions);
  }

  /** Without it, only {@link #clock} tells how long ago the last look was. */
  public Optional<UptimeClock> uptimeClock() {
    return additions.get(UPTIME_CLOCK);
  }

  public Ports timedBy(UptimeClock uptime) {
    return with(additions.with(UPTIME_CLOCK, Optional.of(uptime)));
  }

  /** Without them, no rebuild waits for that of another cluster. */
  public Optional<RebuildPlaces> rebuildPlaces() {
    return additions.get(REBUILD_PLACES);
  }

  public Ports pacedBy(RebuildPlaces places) {
    return with(additions.with(REBUILD_PLACES, Optional.of(places)));
  }

  /** Without them, a long gap between two looks can begin a grace period again for no reason. */
  public Optional<PodBookmarks> podBookmarks() {
    return additions.get(POD_BOOKMARKS);
  }

  /** The bookmarks are of use only together with {@link #timedBy}. */
  public Ports remembering(PodBookmarks bookmarks) {
    return with(additions.with(POD_BOOKMARKS, Optional.of(bookmarks)));
  }

  private Ports with(Additions next) {
    return new Ports(
        workload, probe, membership, restoration, records, announcer, clock, disks, next);
  }
}
