package dev.requorum.fabric8.backup;

import static java.util.Objects.requireNonNullElse;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import dev.requorum.fabric8.objects.Causes;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.Pods;
import dev.requorum.fabric8.spec.BackupPlaces;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.fabric8.task.TaskResult;
import dev.requorum.ports.backup.BackupTry;
import dev.requorum.ports.backup.LogProof;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.BackupReport;
import dev.requorum.ports.task.StoreResult;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads a {@link BackupPod} as a try. */
record BackupPodLook(ClusterReader reader, Pod pod) {

  /** One for each of {@link BackupPod#CONTAINERS}. */
  private static final List<String> STEPS =
      List.of(
          "saving a snapshot, and comparing it with the members",
          "restoring it",
          "starting etcd with it",
          "storing it");

  /** A NetworkPolicy may keep the operator out, and then each look takes so long. */
  private static final Duration LIMIT = Duration.ofMillis(300);

  BackupTry view() {
    ObjectMeta metadata = pod.getMetadata();
    Instant created = Instant.parse(metadata.getCreationTimestamp());
    String requests = metadata.getAnnotations().getOrDefault(BackupPod.REQUESTS, "");
    return new BackupTry(
        metadata.getUid(),
        BackupPlaces.parse(metadata.getAnnotations().getOrDefault(BackupPod.PLACE, "")),
        created,
        created.plusSeconds(requireNonNullElse(pod.getSpec().getActiveDeadlineSeconds(), 0L)),
        Optional.ofNullable(pod.getSpec().getNodeName()),
        Optional.ofNullable(metadata.getDeletionTimestamp()).map(Instant::parse),
        Splitter.on(',').omitEmptyStrings().splitToList(requests),
        progress());
  }

  private BackupTry.Progress progress() {
    TaskResult run = TaskResult.of(pod);
    BackupTry.Progress failed = new BackupTry.Failed(run.failure());
    Optional<String> keySecret =
        Optional.ofNullable(pod.getMetadata().getAnnotations().get(BackupPod.KEY_SECRET));
    return switch (run.state()) {
      case UNDER_WAY -> step();
      case SUCCEEDED -> stored(run.result(), keySecret);
      // It may have been killed while it proved the log.
      case FAILED ->
          stored(run.result(), keySecret) instanceof BackupTry.Stored stored ? stored : failed;
      case STALLED -> failed;
    };
  }

  /** Other containers may be injected. */
  private BackupTry.Progress step() {
    int last =
        TaskResult.started(pod).stream().mapToInt(BackupPod.CONTAINERS::indexOf).max().orElse(-1);
    return last < 0
        ? new BackupTry.Starting(reader.startTrouble(pod))
        : new BackupTry.Running(
            "step %d of %d: %s%s".formatted(last + 1, STEPS.size(), STEPS.get(last), bytes(last)));
  }

  /** Only the first and the last container count them. Empty text if the pod does not answer. */
  private String bytes(int step) {
    if ((step > 0 && step < STEPS.size() - 1) || Pods.status(pod).getPodIP() == null) {
      return "";
    }
    try {
      return inWords(PodReport.of(pod, BackupReport.class, LIMIT));
    } catch (IOException silent) {
      return "";
    }
  }

  private static String inWords(BackupReport report) {
    long done = report.bytes() >> 20;
    long total = report.total() >> 20;
    return switch (report.work()) {
      case SAVING -> total == 0 ? "" : " (%d of %d MiB saved)".formatted(done, total);
      case STORING -> total == 0 ? "" : " (%d of %d MiB stored)".formatted(done, total);
      case PROVING_THE_LOG -> " (stored; proving the log, %d MiB replayed)".formatted(done);
    };
  }

  static BackupTry.Progress stored(String json, Optional<String> keySecret) {
    try {
      StoreResult result = TaskJson.read(json, StoreResult.class);
      BackupDescription file = result.backup();
      var backup =
          new StoredBackup(
              new Backup(file.file(), file.takenAt(), file.revision()),
              Optional.empty(),
              file.etcdVersion(),
              file.fileBytes(),
              OptionalLong.of(file.databaseBytes()),
              new StoredBackup.Comparison(
                  unlessEmpty(file.notCompared()), result.mayBeWrong(), file.corruptMembers()),
              keySecret,
              file.timeline(),
              result
                  .logProof()
                  .map(
                      proof ->
                          new LogProof(
                              proof.result(),
                              proof.after(),
                              proof.at(),
                              proof.why().map(Causes::quote))));
      return new BackupTry.Stored(backup, unlessEmpty(result.notDeleted()));
    } catch (IOException e) {
      return new BackupTry.Failed("the pod does not say what it stored: " + e.getMessage());
    }
  }

  private static Optional<String> unlessEmpty(String text) {
    return Optional.ofNullable(Strings.emptyToNull(text));
  }
}
