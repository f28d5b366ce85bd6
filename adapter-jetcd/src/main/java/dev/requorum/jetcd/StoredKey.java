package dev.requorum.jetcd;

import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A key as etcd has it, or its deletion. Do not change the positions of the buffers.
 *
 * @param revision of its last change
 * @param version 1 for a new key, and 0 for a deletion
 */
public record StoredKey(
    ByteBuffer name, ByteBuffer value, long revision, long version, boolean leased) {

  /** Reads {@link Revision.Change#stored}. */
  public static StoredKey parse(ByteBuffer stored) throws IOException {
    return of(KeyValue.parseFrom(stored.duplicate()));
  }

  static StoredKey of(KeyValue key) {
    return new StoredKey(
        key.getKey().asReadOnlyByteBuffer(),
        key.getValue().asReadOnlyByteBuffer(),
        key.getModRevision(),
        key.getVersion(),
        key.getLease() != 0);
  }

  /** Empty for a deletion. */
  public Optional<ByteBuffer> content() {
    return version == 0 ? Optional.empty() : Optional.of(value);
  }
}
