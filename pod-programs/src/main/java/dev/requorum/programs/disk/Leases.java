package dev.requorum.programs.disk;

import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.bolt.DamagedFile;
import dev.requorum.programs.bolt.NotUnderstood;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Revokes leases in a data directory on which no etcd runs. It adds the requests to the log, as
 * committed entries. etcd applies those before it serves a client.
 */
final class Leases {

  // fields of etcd's InternalRaftRequest
  private static final int GRANT = 8;
  private static final int REVOKE = 9;

  /** A lease is granted, or revoked if there is no TTL. */
  private record Change(long id, OptionalLong ttl) {}

  private Leases() {}

  /**
   * Revokes those with a TTL of up to so many seconds, and returns their number. Entries that are
   * not committed give way, as they would with {@code --force-new-cluster}.
   */
  static int revokeUpTo(Path directory, long seconds) throws IOException {
    Path member = directory.resolve("member");
    Wal wal = Wal.read(member).orElseThrow(() -> new IOException("there is no log"));
    if (wal.damage().isPresent()) {
      throw new DamagedFile(wal.damage().get());
    }
    long applied =
        StoredDatabase.read(member, false)
            .orElseThrow(() -> new IOException("there is no database"))
            .content()
            .applied()
            .index();
    long committed = Math.max(applied, wal.commit());
    Map<Long, Long> ttls = stored(member);
    for (Change change : logged(member).subMap(applied, false, committed, true).values()) {
      change
          .ttl()
          .ifPresentOrElse(
              ttl -> ttls.putIfAbsent(change.id(), ttl), () -> ttls.remove(change.id()));
    }
    List<byte[]> requests =
        ttls.entrySet().stream()
            .filter(lease -> lease.getValue() <= seconds)
            .map(lease -> revocation(lease.getKey()))
            .toList();
    wal.commitAfter(committed, Wal.REQUEST, requests);
    return requests.size();
  }

  private static byte[] revocation(long id) {
    return RaftRequests.asRoot(REVOKE, Message.encode(List.of(id), new byte[0]));
  }

  /** The TTLs by the ids of the leases. */
  private static Map<Long, Long> stored(Path member) throws IOException {
    Map<Long, Long> ttls = new TreeMap<>();
    try (BoltFile database = BoltFile.open(member.resolve("snap/db"))) {
      database.forEach(
          "lease",
          (id, value) -> {
            Message lease =
                Message.parse(value)
                    .orElseThrow(
                        () -> new NotUnderstood("the database has an unknown kind of lease"));
            ttls.put(lease.number(1), lease.number(2));
          });
    }
    return ttls;
  }

  /**
   * By their indexes. An entry takes the place of all that were written with its index or a later
   * one.
   */
  private static NavigableMap<Long, Change> logged(Path member) throws IOException {
    NavigableMap<Long, Change> changes = new TreeMap<>();
    WalRecords.read(
        Wal.files(member),
        (type, data) -> {
          if (type == WalRecords.ENTRY) {
            Message entry = Message.parse(data).orElseThrow();
            changes.tailMap(entry.number(3)).clear();
            if (entry.number(1) == Wal.REQUEST) {
              Message.parse(entry.bytes(4))
                  .flatMap(Leases::change)
                  .ifPresent(one -> changes.put(entry.number(3), one));
            }
          }
        });
    return changes;
  }

  private static Optional<Change> change(Message request) {
    return Message.parse(request.bytes(GRANT))
        .map(grant -> new Change(grant.number(2), OptionalLong.of(grant.number(1))))
        .filter(one -> one.id() != 0)
        .or(
            () ->
                Message.parse(request.bytes(REVOKE))
                    .map(revoke -> new Change(revoke.number(1), OptionalLong.empty())))
        .filter(one -> one.id() != 0);
  }
}
