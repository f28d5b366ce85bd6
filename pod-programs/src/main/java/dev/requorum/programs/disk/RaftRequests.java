package dev.requorum.programs.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import java.util.List;

/** Encodes etcd's InternalRaftRequest, for the entries that are added to a WAL. */
final class RaftRequests {
  private static final int HEADER = 100;

  private RaftRequests() {}

  /** If authentication is on, the user root exists and may do everything. */
  static byte[] asRoot(int field, byte[] request) {
    return Bytes.concat(
        Message.field(field, request),
        Message.field(HEADER, Message.encode(List.of(0L), "root".getBytes(UTF_8))));
  }
}
