package dev.requorum.backup;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import com.google.common.io.CountingOutputStream;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.MemberContent;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.MemberEndpoint;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * {@code make-backup}: compares a restored snapshot with the living members, uploads it, and only
 * then writes its description. Then it deletes old backups of the same cluster, unless that has
 * lost its quorum meanwhile. The last container of a backup's pod runs it, beside an etcd that
 * serves the restored snapshot.
 *
 * @param uid of the EtcdCluster
 * @param takenAt a time before the snapshot was taken
 * @param etcdVersion the version that restored it
 * @param retention how long backups are kept
 * @param members the client URLs of the members that it is compared with, by their names
 */
public record MakeBackupCommand(
    ClusterRef cluster,
    String uid,
    Instant takenAt,
    String etcdVersion,
    Duration retention,
    Map<String, URI> members,
    Destination destination) {

  /**
   * What the command says when it has succeeded.
   *
   * @param notDeleted why old backups could not be deleted; empty text if they were
   */
  public record Result(BackupDescription backup, String notDeleted) {
    public Result {
      Objects.requireNonNull(backup, "backup");
      Objects.requireNonNull(notDeleted, "notDeleted");
    }
  }

  void run(PodFiles place) throws IOException {
    Optional<TlsIdentity> identity = place.identity();
    try (Bucket bucket = new Bucket(destination);
        EtcdChannels channels = new EtcdChannels(any -> identity)) {
      String directory = Catalog.directory(cluster, uid);
      bucket.list(directory); // soon says what is wrong; a large upload may take longer
      List<MemberEndpoint> living =
          members.entrySet().stream().map(one -> endpoint(one.getKey(), one.getValue())).toList();
      String scheme = living.get(0).clientUrl().getScheme();
      URI restored = URI.create(scheme + "://127.0.0.1:" + PodFiles.PORT);
      MemberContent content = new MemberContent(channels);
      Proof proof = new Proof(content, endpoint(cluster.memberName(0), restored));
      BackupName name = new BackupName(directory, takenAt, proof.revision());
      long hash = proof.commonHash(living, name.revision());
      var backup = bucket.upload(name.snapshot(), out -> pack(place.snapshot(), out, name, hash));
      Catalog catalog = new Catalog(bucket);
      catalog.add(name, backup);
      String notDeleted = "";
      try {
        if (living.stream().anyMatch(content::hasLeader)) {
          catalog.prune(directory, retention, Instant.now());
        }
      } catch (BackupFailure | PortFailure e) {
        notDeleted = String.valueOf(e.getMessage()); // the new backup counts all the same
      }
      place.say(Json.write(new Result(backup, notDeleted)));
    }
  }

  private MemberEndpoint endpoint(String name, URI url) {
    return new MemberEndpoint(name, url, Optional.empty(), Optional.of(cluster));
  }

  private BackupDescription pack(Path snapshot, OutputStream out, BackupName name, long hash)
      throws IOException {
    HashingOutputStream hashed = new HashingOutputStream(Hashing.sha256(), out);
    CountingOutputStream counted = new CountingOutputStream(hashed);
    GZIPOutputStream packed = new FastGzip(counted);
    long databaseBytes = Files.copy(snapshot, packed);
    packed.finish();
    return new BackupDescription(
        BackupDescription.FORMAT,
        cluster.namespace(),
        cluster.name(),
        uid,
        name.snapshot(),
        takenAt,
        name.revision(),
        etcdVersion,
        databaseBytes,
        counted.getCount(),
        hashed.hash().toString(),
        hash);
  }

  /** Four times faster than the default, and the file is a fifth larger. */
  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(OutputStream out) throws IOException {
      super(out, 1 << 16);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
