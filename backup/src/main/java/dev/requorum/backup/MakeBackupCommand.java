package dev.requorum.backup;

import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import com.google.common.io.CountingOutputStream;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.MemberContent;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.ports.etcd.MemberEndpoint;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * {@code make-backup}: compares a restored snapshot with the living members, uploads it, and only
 * then writes its description. Then it deletes old backups of the same cluster, unless that has
 * lost its quorum meanwhile. The last container of a backup's pod runs it, beside an etcd that
 * serves the restored snapshot.
 */
record MakeBackupCommand(Workplace place, BackupOrder order) {

  void run() throws IOException {
    Optional<TlsIdentity> identity = place.identity();
    try (Bucket bucket = new Bucket(order.destination());
        EtcdChannels channels = new EtcdChannels(any -> identity)) {
      String directory = Catalog.directory(order.cluster(), order.uid());
      bucket.list(directory); // soon says what is wrong; a large upload may take longer
      List<MemberEndpoint> members = new ArrayList<>();
      order.members().forEach((name, url) -> members.add(endpoint(name, url)));
      String scheme = members.get(0).clientUrl().getScheme();
      URI restored = URI.create(scheme + "://127.0.0.1:" + Workplace.PORT);
      MemberContent content = new MemberContent(channels);
      Proof proof = new Proof(content, endpoint(order.cluster().memberName(0), restored));
      BackupName name = new BackupName(directory, order.takenAt(), proof.revision());
      long hash = proof.commonHash(members, name.revision());
      BackupDescription description = bucket.upload(name.snapshot(), out -> pack(out, name, hash));
      Catalog catalog = new Catalog(bucket);
      catalog.add(name, description);
      String notDeleted = "";
      try {
        if (members.stream().anyMatch(content::hasLeader)) {
          catalog.prune(directory, order.retention(), Instant.now());
        }
      } catch (BackupFailure e) {
        notDeleted = String.valueOf(e.getMessage()); // the new backup counts all the same
      }
      place.say(Json.write(new BackupResult(description, notDeleted)));
    }
  }

  private MemberEndpoint endpoint(String name, URI url) {
    return new MemberEndpoint(name, url, Optional.empty(), Optional.of(order.cluster()));
  }

  private BackupDescription pack(OutputStream out, BackupName name, long hash) throws IOException {
    HashingOutputStream hashed = new HashingOutputStream(Hashing.sha256(), out);
    CountingOutputStream counted = new CountingOutputStream(hashed);
    GZIPOutputStream packed = new FastGzip(counted);
    long databaseBytes = Files.copy(place.snapshot(), packed);
    packed.finish();
    return new BackupDescription(
        BackupDescription.FORMAT,
        order.cluster().namespace(),
        order.cluster().name(),
        order.uid(),
        name.snapshot(),
        order.takenAt(),
        name.revision(),
        order.etcdVersion(),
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
