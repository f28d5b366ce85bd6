package dev.requorum.programs.log;

import static dev.requorum.jetcd.ChangeCollector.OVERHEAD;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.requorum.core.backup.SegmentName;
import dev.requorum.jetcd.ChangeCollector;
import dev.requorum.jetcd.Revision;
import dev.requorum.ports.task.SnapshotFormat;
import dev.requorum.programs.packing.SnapshotFile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Revisions that follow each other, as a file of the log has them before it is compressed.
 * docs/continuous-log.md describes it.
 *
 * @param timeline a segment that was copied to another one is not taken for a part of that
 * @param leases the TTLs in seconds of leases by their ids: all that its changes name, new ones
 *     without keys, and those that have ended since an earlier segment. 0 for one that has ended
 * @param revisions at least one
 */
public record Segment(String timeline, SortedMap<Long, Long> leases, List<Revision> revisions) {
  /** The most that a segment may take of the heap when it is read. */
  private static final int MOST_BYTES = 48 << 20;

  private static final byte[] FORMAT = "requorum-log/1\n".getBytes(US_ASCII);

  public long first() {
    return revisions.get(0).number();
  }

  public Revision last() {
    return revisions.get(revisions.size() - 1);
  }

  public static long weight(Revision revision) {
    return revision.bytes() + (long) OVERHEAD * revision.changes().size();
  }

  public SegmentName name(SnapshotFormat format) {
    return new SegmentName(timeline, first(), last().number(), last().receivedAt(), format);
  }

  /** Writes it as a bucket has it, and closes the file. */
  public void pack(SnapshotFile packing, OutputStream file) throws IOException {
    try (OutputStream out = packing.packing(file)) {
      writeTo(out);
    }
  }

  public void writeTo(OutputStream file) throws IOException {
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(file, 1 << 16));
    var channel = Channels.newChannel(out);
    out.write(FORMAT);
    out.writeUTF(timeline);
    out.writeInt(leases.size());
    for (var lease : leases.entrySet()) {
      out.writeLong(lease.getKey());
      out.writeLong(lease.getValue());
    }
    out.writeLong(first());
    out.writeInt(revisions.size());
    for (Revision revision : revisions) {
      out.writeLong(revision.receivedAt().toEpochMilli());
      out.writeInt(revision.changes().size());
      for (Revision.Change change : revision.changes()) {
        out.writeBoolean(change.deletes());
        out.writeLong(change.lease());
        out.writeInt(change.stored().remaining());
        channel.write(change.stored());
      }
    }
    out.flush();
  }

  /**
   * Reads the file to its end, where its compression has a checksum.
   *
   * @throws IOException if it is anything but a whole segment
   */
  public static Segment read(InputStream file) throws IOException {
    return new Reading(new DataInputStream(new BufferedInputStream(file, 1 << 16))).segment();
  }

  private static final class Reading {
    private final DataInputStream in;
    private long room = MOST_BYTES;

    Reading(DataInputStream in) {
      this.in = in;
    }

    Segment segment() throws IOException {
      if (!Arrays.equals(in.readNBytes(FORMAT.length), FORMAT)) {
        throw new IOException("it is no segment of a format that this release knows");
      }
      String timeline = in.readUTF();
      SortedMap<Long, Long> leases = new TreeMap<>();
      for (int left = count(0, OVERHEAD); left > 0; left--) {
        leases.put(in.readLong(), in.readLong());
      }
      long number = in.readLong();
      List<Revision> revisions = new ArrayList<>();
      for (int left = count(1, 0); left > 0; left--) {
        revisions.add(revision(number++));
      }
      if (in.read() >= 0) {
        throw new IOException("it goes on after its end");
      }
      return new Segment(timeline, leases, revisions);
    }

    private Revision revision(long number) throws IOException {
      Instant receivedAt = Instant.ofEpochMilli(in.readLong());
      long before = room;
      try (ChangeCollector changes = new ChangeCollector()) {
        for (int left = count(1, 0); left > 0; left--) {
          boolean deletes = in.readBoolean();
          long lease = in.readLong();
          byte[] stored = new byte[count(1, 1)];
          in.readFully(stored);
          changes.add(new Revision.Change(deletes, ByteBuffer.wrap(stored), lease));
          room = Math.max(room - OVERHEAD, before - ChangeCollector.MOST_IN_HEAP);
        }
        return new Revision(number, receivedAt, changes.toList());
      }
    }

    /** Reads a number of things, each of which takes so many bytes of the room that is left. */
    private int count(int least, int bytesEach) throws IOException {
      int count = in.readInt();
      room -= (long) count * bytesEach;
      if (count < least || room < 0) {
        throw new IOException("it has a wrong length");
      }
      return count;
    }
  }
}
