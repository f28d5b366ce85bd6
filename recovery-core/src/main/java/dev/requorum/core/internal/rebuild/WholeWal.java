package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.RestoreTry;
import java.util.Optional;

/**
 * Checks a new directory against the disks as they are while no member can run, and says what it is
 * certain to have. Earlier readings only chose the survivor: a quorum may have come and gone since.
 * But only they could see on which disks etcd crashes, so a proof needs both.
 */
record WholeWal(RebuildContext context, RestoreView pod, RestoreTry tried) {
  /** Has the try repeated if it left entries of the WAL behind that can be kept. */
  Optional<Decision> check() {
    boolean untried = !tried.drains() && tried.whyNotDrained().isEmpty();
    return untried && disk().filter(DiskContent::hasUnappliedEntries).isPresent()
        ? new NewDirectory(context)
            .repeat(pod, tried.draining(), "the WAL of the survivor has later entries")
        : Optional.empty();
  }

  /** Adds what the directory is certain to have, or why it lacks the WAL. */
  RestoreTry result() {
    Optional<DiskContent> disk = disk();
    if (disk.filter(own -> own.state() == DiskContent.State.WAL_DAMAGED).isPresent()
        && !pod.drains()) {
      return tried.notDraining("it is damaged");
    }
    if (tried.drains() && !pod.drains()) {
      return tried.notDraining("no pod could be made that applies it");
    }
    // An operator that stood still may have created the pod after another one ordered less.
    RestoreTry made = pod.drains() ? tried.draining() : tried;
    return made.keeping(
        disk.filter(own -> own.state() == DiskContent.State.WHOLE)
            .filter(own -> pod.drains() || !own.hasUnappliedEntries())
            .map(
                own ->
                    context.plan.complete()
                            && context.now.disks().hasAllAcknowledged(context.survivor.id())
                        ? Kept.ALL_ACKNOWLEDGED
                        : Kept.ALL_OF_ITS_DISK));
  }

  private Optional<DiskContent> disk() {
    return context.now.disks().of(context.survivor.id());
  }
}
