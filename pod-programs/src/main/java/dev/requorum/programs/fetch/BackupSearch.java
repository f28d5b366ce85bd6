package dev.requorum.programs.fetch;

import dev.requorum.core.backup.BackupName;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.bucket.Catalog;
import dev.requorum.programs.pod.BackupFailure;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Finds the backup of a cluster that a {@link FetchOrder} asks for. */
record BackupSearch(FetchOrder order, Catalog catalog) {
  /** The newest one that has nothing after the moment in the order. */
  BackupDescription newest() {
    ClusterRef of = order.cluster().orElseThrow();
    String none = "the %s has no backup of %s".formatted(order.destination().name(), of);
    List<BackupName> all = catalog.of(of);
    if (all.isEmpty()) {
      throw catalog.hasNothingOf(of)
          ? new BackupFailure(TaskCommands.NEVER_BACKED_UP, none)
          : new BackupFailure(TaskCommands.DAMAGED, none + ", only files without a description");
    }
    Moment upTo = order.upTo().orElse(Moment.LATEST);
    if (upTo.isInFuture(Instant.now())) {
      throw new BackupFailure(TaskCommands.MISSING, upTo.at().orElseThrow() + " is in the future");
    }
    Optional<Instant> latest = order.before().or(upTo::at);
    return BackupName.newest(all, latest.orElse(Instant.MAX), upTo, catalog::describe)
        .orElseThrow(
            () ->
                new BackupFailure(
                    TaskCommands.MISSING,
                    none
                        + " from before "
                        + latest
                            .map(Instant::toString)
                            .orElseGet(() -> "revision " + upTo.revision().orElseThrow())));
  }
}
