package dev.requorum.programs.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.bolt.DamagedFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.util.function.BiPredicate;

/**
 * Checks the keys, leases, users, roles and alarms in a database. etcd parses them at its start.
 */
final class StoredEntries {
  private static final int REVISION_BYTES = 17;

  private ByteBuffer lastRevision = ByteBuffer.allocate(0);

  /** Receives the entries of this bucket in their order, and throws {@link DamagedFile}. */
  BoltFile.Entries of(String bucket) {
    return switch (bucket) {
      case "key" -> each("change of a key", (key, value) -> isNext(key) && has(value, "bnnnbn"));
      case "lease" -> each("lease", (key, value) -> has(value, "nnn"));
      case "alarm" -> each("alarm", (key, value) -> has(key, "nn"));
      case "authUsers" -> each("user", (key, value) -> isUser(value));
      case "authRoles" -> each("role", (key, value) -> isRole(value));
      case "auth" ->
          each(
              "revision of the users",
              (key, value) ->
                  !key.equals(UTF_8.encode("authRevision")) || value.limit() >= Long.BYTES);
      default -> (key, value) -> {};
    };
  }

  private static BoltFile.Entries each(String what, BiPredicate<ByteBuffer, ByteBuffer> isRight) {
    return (key, value) -> {
      if (!isRight.test(key, value)) {
        throw new DamagedFile("it has an entry that is no " + what);
      }
    };
  }

  /** Two numbers with an underscore between them. A deletion has a {@code t} after them. */
  static boolean isRevision(ByteBuffer key) {
    ByteBuffer bytes = key.duplicate().order(ByteOrder.BIG_ENDIAN);
    return (bytes.limit() == REVISION_BYTES
            || (bytes.limit() == REVISION_BYTES + 1 && bytes.get(REVISION_BYTES) == 't'))
        && bytes.get(Long.BYTES) == '_'
        && bytes.getLong(0) >= 0
        && bytes.getLong(Long.BYTES + 1) >= 0;
  }

  private boolean isNext(ByteBuffer key) {
    if (!isRevision(key) || key.slice(0, REVISION_BYTES).equals(lastRevision)) {
      return false;
    }
    lastRevision = key.slice(0, REVISION_BYTES);
    return true;
  }

  private static boolean isUser(ByteBuffer value) {
    return Message.parse(value)
        .filter(user -> user.has("bbbb") && has(user.bytes(4), "n"))
        .filter(user -> user.allBytes(3).stream().allMatch(StoredEntries::isText))
        .isPresent();
  }

  private static boolean isRole(ByteBuffer value) {
    return Message.parse(value)
        .filter(role -> role.has("bb"))
        .filter(role -> role.allBytes(2).stream().allMatch(permission -> has(permission, "nbb")))
        .isPresent();
  }

  private static boolean has(ByteBuffer message, String kinds) {
    return Message.parse(message).filter(one -> one.has(kinds)).isPresent();
  }

  private static boolean isText(ByteBuffer bytes) {
    try {
      UTF_8.newDecoder().decode(bytes);
      return true;
    } catch (CharacterCodingException e) {
      return false;
    }
  }
}
