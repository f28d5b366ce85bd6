package dev.requorum.programs.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.requorum.core.access.SecretRotation;
import dev.requorum.core.access.UserChanges;
import dev.requorum.core.backup.BackupName;
import dev.requorum.ports.access.Accounts;
import dev.requorum.programs.bolt.BoltFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Removes the logins from before a rotation of the secrets, in a data directory that was just
 * restored from a backup. It adds the requests to the WAL as committed entries, which etcd applies
 * before it serves a client. The operator then adds the users again, with today's passwords.
 */
final class FormerLogins {
  /** The field of etcd's InternalRaftRequest. */
  private static final int DELETE_USER = 1101;

  private FormerLogins() {}

  /** Returns the number of users. A backup whose name has no time counts as old. */
  static int remove(Path directory, String backup, Instant revokedAt) throws IOException {
    Instant takenAt = BackupName.of(backup).map(BackupName::takenAt).orElse(Instant.MIN);
    if (!SecretRotation.hasFormerLogins(takenAt, revokedAt)) {
      return 0;
    }
    Path member = directory.resolve("member");
    List<byte[]> requests =
        UserChanges.withOwnPasswords(accounts(member)).stream()
            .map(user -> RaftRequests.asRoot(DELETE_USER, Message.field(1, user.getBytes(UTF_8))))
            .toList();
    Wal wal = Wal.read(member).orElseThrow(() -> new IOException("there is no WAL"));
    wal.commitAfter(wal.commit(), Wal.REQUEST, requests);
    return requests.size();
  }

  private static Accounts.Overview accounts(Path member) throws IOException {
    try (BoltFile database = BoltFile.open(member.resolve("snap/db"))) {
      return new Accounts.Overview(
          true, names(database, "authUsers"), names(database, "authRoles"));
    }
  }

  private static Set<String> names(BoltFile database, String bucket) throws IOException {
    Set<String> names = new HashSet<>();
    database.forEach(bucket, (name, value) -> names.add(UTF_8.decode(name).toString()));
    return names;
  }
}
