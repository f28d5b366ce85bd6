package dev.requorum.programs.disk;

import dev.requorum.programs.bolt.DamagedFile;
import dev.requorum.programs.bolt.NotUnderstood;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * The records of etcd's WAL, across its files. Each is 8 bytes of length, a message with its type,
 * a checksum and its data, and padding to 8 bytes. The checksum covers the data of all records so
 * far. Only one record is in memory at a time.
 */
final class WalRecords {
  static final long IDS = 1;
  static final long ENTRY = 2;
  static final long HARD_STATE = 3;
  static final long CHECKSUM = 4;
  static final long SNAPSHOT = 5;

  private static final int SECTOR = 512;
  private static final int LARGEST = 32 << 20;
  private static final long PADDED = 0x80;
  private static final int LENGTH_BITS = 56;
  private static final int CASTAGNOLI = 0x82F63B78;

  /** Receives each record whose checksum is right. */
  interface Receiver {
    void accept(long type, ByteBuffer data) throws IOException;
  }

  /** Where the last whole record ends, and the checksum up to there. */
  record End(Path file, long offset, int checksum) {}

  private final Receiver receiver;
  private CRC32C running = new CRC32C();
  private int checksum;
  private long offset;

  private WalRecords(Receiver receiver) {
    this.receiver = receiver;
  }

  /**
   * Reads the files in this order. A last record that a power cut has torn is left out, as etcd
   * does.
   *
   * @throws DamagedFile if any other record is wrong
   */
  static End read(List<Path> files, Receiver receiver) throws IOException {
    WalRecords records = new WalRecords(receiver);
    Path last = files.get(files.size() - 1);
    for (Path file : files) {
      try (InputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
        records.read(in, file, file.equals(last));
      }
    }
    return new End(last, records.offset, records.checksum);
  }

  private void read(InputStream in, Path file, boolean isLast) throws IOException {
    long size = Files.size(file);
    offset = 0;
    for (long frame = frame(in); frame != 0; frame = frame(in)) {
      long length = frame & ((1L << LENGTH_BITS) - 1);
      long padded = length + (frame < 0 ? frame >>> LENGTH_BITS & 7 : 0);
      boolean cutOff = padded > size - offset - Long.BYTES;
      if (!cutOff && padded > LARGEST) {
        throw new NotUnderstood(
            "%s has a record of %d bytes".formatted(file.getFileName(), length));
      }
      byte[] bytes = new byte[cutOff ? 0 : (int) padded];
      boolean incomplete = in.readNBytes(bytes, 0, bytes.length) < padded;
      if (incomplete || !accept(ByteBuffer.wrap(bytes, 0, (int) length))) {
        if (isLast && (incomplete || hasEmptySector(bytes))) {
          return;
        }
        throw new DamagedFile("%s is wrong from byte %d on".formatted(file.getFileName(), offset));
      }
      offset += Long.BYTES + padded;
    }
  }

  /** 0 at the end of the records. */
  private static long frame(InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(Long.BYTES);
    return bytes.length < Long.BYTES
        ? 0
        : ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong();
  }

  /** Returns whether the record is right. */
  private boolean accept(ByteBuffer bytes) throws IOException {
    Optional<Message> parsed = Message.parse(bytes);
    Message record = parsed.filter(one -> one.has("nnb")).orElse(null);
    if (record == null) {
      if (parsed.isPresent() && offset == 0 && checksum == 0) {
        throw new NotUnderstood(
            "the first record of the WAL has an unknown field, which etcd 3.7 skips");
      }
      return false;
    }
    int stored = (int) record.number(2);
    if (record.number(1) == CHECKSUM) {
      // Each file begins with one. Those before the first file that is left were purged.
      if (checksum != 0 && checksum != stored) {
        return false;
      }
      running = continuing(stored);
    } else {
      running.update(record.bytes(3));
      if ((int) running.getValue() != stored) {
        return false;
      }
      receiver.accept(record.number(1), record.bytes(3));
    }
    checksum = stored;
    return true;
  }

  /** The file was allocated in advance, so a sector that was never written has only zeros. */
  private boolean hasEmptySector(byte[] record) {
    int from = 0;
    while (from < record.length) {
      int to = (int) Math.min(record.length, from + SECTOR - (offset + Long.BYTES + from) % SECTOR);
      if (IntStream.range(from, to).allMatch(i -> record[i] == 0)) {
        return true;
      }
      from = to;
    }
    return false;
  }

  /** Cuts the file off at this end, and adds records of one type. Returns the new end. */
  static End append(End end, long type, List<byte[]> records) throws IOException {
    CRC32C next = continuing(end.checksum());
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] data : records) {
      next.update(data);
      all.writeBytes(framed(Message.encode(List.of(type, next.getValue()), data)));
    }
    try (RandomAccessFile file = new RandomAccessFile(end.file().toFile(), "rw")) {
      file.setLength(end.offset());
      file.seek(end.offset());
      file.write(all.toByteArray());
      file.getFD().sync();
    }
    return new End(end.file(), end.offset() + all.size(), (int) next.getValue());
  }

  private static byte[] framed(byte[] record) {
    int padding = -record.length & 7;
    return ByteBuffer.allocate(Long.BYTES + record.length + padding)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(record.length | (padding == 0 ? 0 : (PADDED | padding) << LENGTH_BITS))
        .put(record)
        .array();
  }

  /**
   * {@link CRC32C} takes no value to start with. So it gets the four bytes that have this checksum.
   */
  private static CRC32C continuing(int checksum) {
    int state = ~checksum;
    for (int bit = 0; bit < Integer.SIZE; bit++) {
      state = state < 0 ? (state ^ CASTAGNOLI) << 1 | 1 : state << 1;
    }
    CRC32C crc = new CRC32C();
    crc.update(
        ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(~state).array());
    return crc;
  }
}
