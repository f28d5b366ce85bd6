package dev.requorum.operator.volumes;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The member list in etcd's database, read without etcd. The database is a file of <a
 * href="https://github.com/etcd-io/bbolt">bbolt</a>: a tree of pages in which the bucket {@code
 * members} has each member as JSON.
 */
record StoredMembers(ByteSource file, int pageSize) {

  private static final int HEADER = 16;
  private static final int ELEMENT = 16;
  private static final int BRANCH = 1;
  private static final int META_BYTES = 64;
  private static final int MAGIC = 0xED0CDAED;
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * The peer URLs of all members.
   *
   * @throws IOException if the file cannot be read or is no such database
   */
  static List<URI> peerUrls(Path database) throws IOException {
    try {
      ByteSource file = MoreFiles.asByteSource(database);
      return new StoredMembers(file, read(file, HEADER, META_BYTES).getInt(8)).peerUrls();
    } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
      throw new IOException("it is not a database of etcd: " + e.getMessage(), e);
    }
  }

  private List<URI> peerUrls() throws IOException {
    ByteBuffer bucket = entries(page(root())).get("members");
    List<URI> urls = new ArrayList<>();
    if (bucket != null) {
      for (ByteBuffer member : entries(content(bucket)).values()) {
        var listed = JSON.readTree(text(member, 0, member.limit())).path("peerURLs");
        listed.forEach(url -> urls.add(URI.create(url.asText())));
      }
    }
    return urls;
  }

  /** The root page by the last transaction. A write that was cut off is not among them. */
  private long root() throws IOException {
    return Stream.of(read(file, HEADER, META_BYTES), read(file, pageSize + HEADER, META_BYTES))
        .filter(meta -> meta.getInt(0) == MAGIC && meta.getLong(56) == checksum(meta))
        .max(Comparator.comparing(meta -> meta.getLong(48)))
        .orElseThrow(() -> new IOException("it is not a database of etcd"))
        .getLong(16);
  }

  /** FNV-1a. */
  private static long checksum(ByteBuffer meta) {
    long hash = 0xcbf29ce484222325L;
    for (int i = 0; i < 56; i++) {
      hash = (hash ^ (meta.get(i) & 0xff)) * 0x100000001b3L;
    }
    return hash;
  }

  /** A small bucket is where its page number would be. */
  private ByteBuffer content(ByteBuffer bucket) throws IOException {
    long root = bucket.getLong(0);
    return root == 0 ? part(bucket, HEADER, bucket.limit() - HEADER) : page(root);
  }

  private ByteBuffer page(long number) throws IOException {
    long start = Math.multiplyExact(number, pageSize);
    int more = read(file, start, HEADER).getInt(12);
    return read(file, start, Math.multiplyExact(pageSize, more + 1));
  }

  /** All keys and values from this page on. */
  private Map<String, ByteBuffer> entries(ByteBuffer page) throws IOException {
    Map<String, ByteBuffer> entries = new LinkedHashMap<>();
    boolean branch = page.getShort(8) == BRANCH;
    int count = Short.toUnsignedInt(page.getShort(10));
    for (int i = 0; i < count; i++) {
      int element = HEADER + i * ELEMENT;
      if (branch) {
        entries.putAll(entries(page(page.getLong(element + 8))));
      } else {
        int key = element + page.getInt(element + 4);
        int size = page.getInt(element + 8);
        entries.put(text(page, key, size), part(page, key + size, page.getInt(element + 12)));
      }
    }
    return entries;
  }

  private static String text(ByteBuffer bytes, int start, int length) {
    return StandardCharsets.UTF_8.decode(part(bytes, start, length)).toString();
  }

  private static ByteBuffer part(ByteBuffer bytes, int start, int length) {
    return bytes.slice(start, length).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static ByteBuffer read(ByteSource file, long start, int length) throws IOException {
    byte[] bytes = file.slice(start, length).read();
    if (bytes.length < length) {
      throw new IOException("it ends too early");
    }
    return part(ByteBuffer.wrap(bytes), 0, length);
  }
}
