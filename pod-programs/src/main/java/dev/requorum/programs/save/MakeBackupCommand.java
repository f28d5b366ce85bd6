package dev.requorum.programs.save;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import com.google.common.io.CountingOutputStream;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.core.backup.BackupName;
import dev.requorum.core.backup.Retention;
import dev.requorum.core.backup.SegmentName;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.MemberContent;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.BackupReport.Work;
import dev.requorum.ports.task.StoreOrder;
import dev.requorum.ports.task.StoreResult;
import dev.requorum.ports.task.TaskPaths;
import dev.requorum.ports.task.TimelineStart;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.bucket.Catalog;
import dev.requorum.programs.compare.Proof;
import dev.requorum.programs.compare.Voters;
import dev.requorum.programs.log.StoredLog;
import dev.requorum.programs.log.StoredStarts;
import dev.requorum.programs.packing.AgeKeys;
import dev.requorum.programs.packing.SnapshotFile;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code make-backup}: waits until an etcd serves the restored snapshot, uploads the snapshot, and
 * only then writes its description. Then it deletes old backups of the same cluster, unless that
 * has lost its quorum meanwhile, or the snapshot may be wrong. Last, it proves the log. The last
 * container of a backup's pod runs it.
 *
 * <p>If no {@link SaveSnapshotCommand} has compared the snapshot, it does that first.
 */
public record MakeBackupCommand(StoreOrder order) {

  private static final Duration START = Duration.ofMinutes(10);
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final int PIECE = 1 << 18;

  public void run(PodFiles place) throws IOException {
    try (var progress = new BackupProgress(Work.STORING, place)) {
      StoreResult stored = store(place, progress);
      if (order.proof().isPresent()) {
        var prover =
            new LogProver(
                order.proof().get(), order.destination(), stored.backup(), place, progress);
        place.say(Json.write(stored.with(prover.notProven("its pod was killed during the proof"))));
        stored = stored.with(prover.prove());
      }
      place.say(Json.write(stored));
    }
  }

  private StoreResult store(PodFiles place, BackupProgress progress) throws IOException {
    Instant savedBy =
        Files.exists(place.snapshot())
            ? Files.getLastModifiedTime(place.snapshot()).toInstant()
            : order.takenAt();

    try (Bucket bucket = new Bucket(order.destination());
        EtcdChannels channels = place.channels()) {
      AgeKeys keys = AgeKeys.currentIfAny(order.key());
      String directory = Catalog.directory(order.cluster(), order.uid());
      bucket.list(directory); // soon says what is wrong; a large upload may take longer
      var voters =
          new Voters(
              new MemberContent(channels),
              order.members().keySet(),
              Voters.endpoints(order.cluster(), order.members()));
      Proof proof =
          Files.exists(place.proof())
              ? Json.read(Files.readString(place.proof()), Proof.class)
              : Proof.of(place.snapshot(), order.members().keySet(), voters);
      awaitRestored(voters);
      BackupName name = new BackupName(directory, order.takenAt(), proof.hash().revision());
      var backup =
          bucket.upload(
              name.snapshot(order.format()),
              out ->
                  describe(
                      pack(place.snapshot(), out, keys, progress), keys, name, proof, savedBy));
      Catalog catalog = new Catalog(bucket);
      catalog.add(name, backup);
      String notDeleted = "";
      try {
        if (proof.mayBeWrong()) {
          notDeleted = "the new backup may have wrong data";
        } else if (voters.haveLeader()) {
          prune(bucket, name);
        }
      } catch (BackupFailure | PortFailure e) {
        notDeleted = String.valueOf(e.getMessage()); // the new backup still counts
      }
      return new StoreResult(backup, notDeleted, proof.mayBeWrong());
    }
  }

  private void prune(Bucket bucket, BackupName stored) {
    String timelines = SegmentName.timelines(order.cluster(), order.uid());
    StoredStarts files = new StoredStarts(bucket);
    List<TimelineStart> starts = order.timeline().isPresent() ? files.in(timelines) : List.of();
    new Catalog(bucket).prune(stored, order.retention(), starts);
    order
        .timeline()
        .flatMap(any -> Retention.logNeededFrom(bucket.list(stored.directory())))
        .ifPresent(
            from -> {
              StoredLog.deleteBefore(from, bucket, timelines);
              starts.stream().filter(one -> one.at().isBefore(from)).forEach(files::delete);
            });
  }

  /** Waits until the etcd beside this container serves the restored snapshot. */
  private void awaitRestored(Voters voters) {
    String scheme = voters.running().get(0).clientUrl().getScheme();
    URI url = URI.create(scheme + "://127.0.0.1:" + TaskPaths.RESTORED_PORT);
    MemberEndpoint restored =
        Voters.endpoints(order.cluster(), Map.of(order.cluster().memberName(0), url)).get(0);
    Instant end = Instant.now().plus(START);
    while (true) {
      try {
        voters.content().requireServing(restored);
        return;
      } catch (PortFailure e) {
        if (Instant.now().isAfter(end)) {
          throw new BackupFailure("etcd does not start with the snapshot: " + e.getMessage());
        }
        Uninterruptibles.sleepUninterruptibly(PAUSE);
      }
    }
  }

  private record Packed(long databaseBytes, long bytes, String sha256) {}

  private Packed pack(Path snapshot, OutputStream out, AgeKeys keys, BackupProgress progress)
      throws IOException {
    HashingOutputStream hashed = new HashingOutputStream(Hashing.sha256(), out);
    CountingOutputStream counted = new CountingOutputStream(hashed);
    long size = Files.size(snapshot);
    try (InputStream in = Files.newInputStream(snapshot);
        OutputStream behind = new WriteBehind(counted);
        OutputStream packed = new SnapshotFile(order.format(), keys).packing(behind)) {
      byte[] piece = new byte[PIECE];
      long done = 0;
      for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
        packed.write(piece, 0, length);
        done += length;
        progress.at(Work.STORING, done, size);
      }
    }
    return new Packed(size, counted.getCount(), hashed.hash().toString());
  }

  private BackupDescription describe(
      Packed file, AgeKeys keys, BackupName name, Proof proof, Instant savedBy) {
    return new BackupDescription(
        BackupDescription.formatOf(order.format()),
        order.cluster().namespace(),
        order.cluster().name(),
        order.uid(),
        name.snapshot(order.format()),
        order.takenAt(),
        name.revision(),
        order.etcdVersion(),
        file.databaseBytes(),
        file.bytes(),
        file.sha256(),
        proof.hash().value(),
        proof.notCompared(),
        proof.voters().corrupt(),
        keys.recipients(),
        order.timeline(),
        Optional.of(savedBy));
  }
}
