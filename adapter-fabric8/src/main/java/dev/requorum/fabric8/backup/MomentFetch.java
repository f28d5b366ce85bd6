package dev.requorum.fabric8.backup;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.task.KnownStarts;
import dev.requorum.ports.task.Moment;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Lets a pod fetch the data of an earlier moment from where a cluster's backups are stored now. The
 * check of a requested restore and the restore itself read the same way.
 */
record MomentFetch(
    ApiServer api,
    String image,
    ClusterRef cluster,
    BackupPodSettings settings,
    BackupRecord record,
    KnownStarts starts) {

  /** With the last backup before that moment. */
  PodSpec of(Moment moment, PodSpec pod) {
    return withRoom(fetch(moment, pod).ofOwnBackup(settings.destination(), cluster, starts));
  }

  PodSpec ofFile(String file, long revision, PodSpec pod) {
    return withRoom(
        fetch(new Moment(Optional.empty(), OptionalLong.of(revision)), pod)
            .ofFile(settings.destination(), file, starts));
  }

  private SnapshotFetch fetch(Moment moment, PodSpec pod) {
    List<String> keys = settings.files().keySecretsOf(record);
    return new SnapshotFetch(image, pod, Optional.empty(), keys, Optional.of(moment));
  }

  /** A replay writes a second file. */
  private PodSpec withRoom(PodSpec pod) {
    return new ScratchSpace(api, cluster, settings.scratch(), settings.metadata())
        .provide(pod, settings.scratch().largestDatabase() * (settings.files().logged() ? 2 : 1));
  }
}
