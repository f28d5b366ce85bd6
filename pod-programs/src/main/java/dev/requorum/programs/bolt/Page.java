package dev.requorum.programs.bolt;

import static dev.requorum.programs.bolt.BoltFile.BRANCH;
import static dev.requorum.programs.bolt.BoltFile.ELEMENT;
import static dev.requorum.programs.bolt.BoltFile.HEADER;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.stream.IntStream;

/**
 * A page of a tree: a header, an element for each entry, and then the keys and values. The entries
 * of a branch name pages instead of values.
 *
 * @param start where it is in the file
 */
record Page(long start, ByteBuffer bytes) {
  private static final int IS_BUCKET = 1;

  /** The value of an entry in the list of buckets. A small bucket has its only page in it. */
  record Bucket(long start, ByteBuffer bytes) {
    /** The root of its tree; 0 if it is small. */
    long root() throws DamagedFile {
      return new Page(start, bytes).part(0, HEADER).getLong(0);
    }

    Page inside() throws DamagedFile {
      return new Page(
          start + HEADER,
          new Page(start, bytes).part(HEADER, Math.max(HEADER, bytes.limit() - HEADER)));
    }
  }

  long number() {
    return bytes.getLong(0);
  }

  int kind() {
    return bytes.getShort(8);
  }

  int count() {
    return Short.toUnsignedInt(bytes.getShort(10));
  }

  /** How many of the pages after it belong to it. */
  long overflow() {
    return unsigned(12);
  }

  /** Where its last entry ends. If it has not all of its elements, where those end. */
  long end() {
    long end = element(count());
    if (end <= bytes.limit()) {
      for (int i = 0; i < count(); i++) {
        end = Math.max(end, keyStart(i) + keySize(i) + (kind() == BRANCH ? 0 : valueSize(i)));
      }
    }
    return end;
  }

  /** Whether it has all of its elements and keys, so that only a value can end after it. */
  boolean hasAllKeys() {
    return element(count()) <= bytes.limit()
        && IntStream.range(0, count()).allMatch(i -> keyStart(i) + keySize(i) <= bytes.limit());
  }

  ByteBuffer key(int i) throws DamagedFile {
    part(element(i), ELEMENT);
    return part(keyStart(i), keySize(i));
  }

  ByteBuffer value(int i) throws DamagedFile {
    part(element(i), ELEMENT);
    return part(keyStart(i) + keySize(i), valueSize(i));
  }

  Bucket bucket(int i) throws DamagedFile {
    ByteBuffer value = value(i);
    return new Bucket(start + keyStart(i) + keySize(i), value);
  }

  boolean isBucket(int i) throws DamagedFile {
    return (part(element(i), ELEMENT).getInt(0) & IS_BUCKET) != 0;
  }

  long child(int i) throws DamagedFile {
    return part(element(i), ELEMENT).getLong(8);
  }

  void forEach(BoltFile.Entries entries) throws IOException {
    for (int i = 0; i < count(); i++) {
      entries.accept(key(i), value(i));
    }
  }

  private long keyStart(int i) {
    return element(i) + unsigned(element(i) + (kind() == BRANCH ? 0 : 4));
  }

  private long keySize(int i) {
    return unsigned(element(i) + (kind() == BRANCH ? 4 : 8));
  }

  private long valueSize(int i) {
    return unsigned(element(i) + 12);
  }

  private static int element(int i) {
    return HEADER + i * ELEMENT;
  }

  private long unsigned(int at) {
    return Integer.toUnsignedLong(bytes.getInt(at));
  }

  private ByteBuffer part(long from, long length) throws DamagedFile {
    if (from + length > bytes.limit()) {
      throw new DamagedFile("an entry lies outside of its page");
    }
    return bytes.slice((int) from, (int) length).order(ByteOrder.LITTLE_ENDIAN);
  }
}
