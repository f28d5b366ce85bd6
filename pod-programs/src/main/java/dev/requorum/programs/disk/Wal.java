package dev.requorum.programs.disk;

import com.google.common.collect.Streams;
import com.google.common.io.MoreFiles;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.programs.bolt.DamagedFile;
import dev.requorum.programs.bolt.NotUnderstood;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a member's WAL says as a whole. Of the entries, it keeps only changes of the membership. */
final class Wal {
  static final long REQUEST = 0;
  static final long CHANGE_OF_MEMBERSHIP = 1;

  private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}-([0-7][0-9a-f]{15})\\.wal");

  /** The kinds of the fields in each type of record. No checksum covers the type. */
  private static final Map<Long, String> FIELDS =
      Map.of(
          WalRecords.IDS, "nn",
          WalRecords.ENTRY, "nnnb",
          WalRecords.HARD_STATE, "nnn",
          WalRecords.SNAPSHOT, "nnb");

  private static final LogPosition START = new LogPosition(0, 0);

  private final List<Path> files;
  private final Map<LogPosition, ByteBuffer> configurations = new LinkedHashMap<>();
  private final NavigableMap<Long, Membership.Change> changes = new TreeMap<>();
  private List<SnapshotFile> snapshotFiles = List.of();
  private Optional<DiskContent.Owner> owner = Optional.empty();
  private Optional<WalRecords.End> end = Optional.empty();
  private Optional<String> damage = Optional.empty();
  private LogPosition last = START;
  private Optional<LogPosition> uncommittedSnapshot = Optional.empty();
  private long term;
  private long vote;
  private long commit;
  private long lastChangeOfMembership;
  private long reachesBackTo;

  private Wal(List<Path> files) {
    this.files = files;
  }

  /** The files in this member's directory, in their order. */
  static List<Path> files(Path member) throws IOException {
    try (Stream<Path> all = Files.list(member.resolve("wal"))) {
      return all.filter(file -> NAME.matcher(file.getFileName().toString()).matches())
          .sorted()
          .toList();
    } catch (NoSuchFileException none) {
      return List.of();
    }
  }

  /**
   * Reads the WAL in this member's directory; empty if it has none.
   *
   * @throws IOException if it cannot be read, or is not understood. Damage is a result
   */
  static Optional<Wal> read(Path member) throws IOException {
    List<Path> files = files(member);
    if (files.isEmpty()) {
      return Optional.empty();
    }
    Wal wal = new Wal(files);
    wal.reachesBackTo = firstIndex(files.get(0));
    try {
      wal.end = Optional.of(WalRecords.read(files, wal::accept));
      wal.damage = wal.contradiction();
    } catch (DamagedFile e) {
      wal.damage = Optional.of(String.valueOf(e.getMessage()));
    }
    wal.snapshotFiles = SnapshotFile.readAll(member.resolve("snap"));
    return Optional.of(wal);
  }

  private static long firstIndex(Path file) {
    return Long.parseLong(NAME.matcher(file.getFileName().toString()).replaceFirst("$1"), 16);
  }

  /** Leaves out the files before the last snapshot. etcd keeps some, but does not need them. */
  List<Path> neededFiles() {
    long start = Math.min(start(true), start(false));
    int first = files.size() - 1;
    while (first > 0 && firstIndex(files.get(first)) > start) {
      first--;
    }
    return files.subList(first, files.size());
  }

  private Optional<String> contradiction() {
    if (owner.isEmpty()) {
      return Optional.of("it has no records");
    }
    return commit > last.index()
        ? Optional.of("it ends at index %d, but %d was committed".formatted(last.index(), commit))
        : Optional.empty();
  }

  private void accept(long type, ByteBuffer data) throws IOException {
    Message message =
        Message.parse(data)
            .filter(one -> FIELDS.containsKey(type) && one.has(FIELDS.getOrDefault(type, "")))
            .orElseThrow(() -> new NotUnderstood("the WAL has an unknown record of type " + type));
    if (type == WalRecords.IDS) {
      owner(
          new DiskContent.Owner(new ClusterId(message.number(2)), new MemberId(message.number(1))));
    } else if (type == WalRecords.ENTRY) {
      entry(
          message.number(1),
          new LogPosition(message.number(2), message.number(3)),
          message.bytes(4));
    } else if (type == WalRecords.HARD_STATE) {
      term = message.number(1);
      vote = message.number(2);
      commit = message.number(3);
    } else {
      LogPosition snapshot = new LogPosition(message.number(2), message.number(1));
      uncommittedSnapshot = Optional.of(snapshot);
      configurations.put(snapshot, message.bytes(3));
    }
    uncommittedSnapshot.filter(snapshot -> snapshot.index() <= commit).ifPresent(this::committed);
  }

  private void owner(DiskContent.Owner named) throws NotUnderstood {
    if (!owner.orElse(named).equals(named)) {
      throw new NotUnderstood("the WAL names two owners");
    }
    owner = Optional.of(named);
  }

  /** The last one that was written counts: a new leader overwrites the end of a log. */
  private void entry(long type, LogPosition position, ByteBuffer data) throws NotUnderstood {
    if (type != REQUEST && type != CHANGE_OF_MEMBERSHIP) {
      throw new NotUnderstood("the WAL has an unknown entry of type " + type);
    }
    if (position.index() > last.index() + 1) {
      reachesBackTo = Math.max(reachesBackTo, position.index() - 1);
    }
    changes.tailMap(position.index()).clear();
    if (type == CHANGE_OF_MEMBERSHIP) {
      lastChangeOfMembership = position.index();
      changes.put(position.index(), Membership.Change.parse(data));
    }
    last = position;
  }

  /** A snapshot from the leader takes the place of all entries before it. */
  private void committed(LogPosition snapshot) {
    uncommittedSnapshot = Optional.empty();
    if (snapshot.index() > last.index() || snapshot.term() > last.term()) {
      last = snapshot;
      changes.clear();
      reachesBackTo = Math.max(reachesBackTo, snapshot.index());
    }
  }

  Optional<DiskContent.Owner> owner() {
    return owner;
  }

  /** Empty if its records are right. */
  Optional<String> damage() {
    return damage;
  }

  LogPosition last() {
    return last;
  }

  boolean changesMembershipAfter(long index) {
    return lastChangeOfMembership > index;
  }

  /**
   * The index after which etcd reads the log. Before 3.7 it takes only snapshots that have a whole
   * file.
   */
  long start(boolean needsSnapshotFile) {
    Optional<LogPosition> snapshot =
        needsSnapshotFile
            ? snapshotFiles.stream()
                .map(SnapshotFile::position)
                .filter(committedSnapshots()::contains)
                .findFirst()
            : Streams.findLast(committedSnapshots().stream());
    return snapshot.orElse(START).index();
  }

  private List<LogPosition> committedSnapshots() {
    return configurations.keySet().stream().filter(one -> one.index() <= commit).toList();
  }

  /** The voters as raft knows them once it has applied this index; empty if that is unknown. */
  Optional<List<MemberId>> votersAt(long index) {
    LogPosition from =
        committedSnapshots().stream()
            .filter(snapshot -> snapshot.index() <= index)
            .max(Comparator.comparingLong(LogPosition::index))
            .orElse(START);
    if (!reachesBackTo(from.index())) {
      return Optional.empty();
    }
    Membership membership =
        Membership.of(
            configurations.getOrDefault(from, ByteBuffer.allocate(0)),
            snapshotFiles.stream().filter(file -> file.position().equals(from)).findFirst());
    changes.subMap(from.index(), false, index, true).values().forEach(membership::apply);
    return membership.voters();
  }

  /** Whether it has every entry after this index. */
  boolean reachesBackTo(long index) {
    return reachesBackTo <= index;
  }

  long term() {
    return Math.max(term, last.term());
  }

  /** The index up to which its entries are marked as committed. */
  long commit() {
    return commit;
  }

  /** Copies a whole WAL into another member's directory. Later entries are added to that copy. */
  void continueIn(Path member) throws IOException {
    WalRecords.End at = end.orElseThrow();
    Path directory = Files.createDirectories(member.resolve("wal"));
    for (Path file : neededFiles()) {
      Path copy = directory.resolve(file.getFileName());
      if (file.equals(at.file())) {
        // etcd allocates 64 MB in advance
        MoreFiles.asByteSource(file).slice(0, at.offset()).copyTo(MoreFiles.asByteSink(copy));
      } else {
        Files.copy(file, copy);
      }
    }
    end =
        Optional.of(
            new WalRecords.End(
                directory.resolve(at.file().getFileName()), at.offset(), at.checksum()));
  }

  /** Adds entries of this type to a whole WAL, and marks all entries as committed. */
  void commitAll(long type, List<byte[]> entries) throws IOException {
    commitAfter(last.index(), type, entries);
  }

  /** The same, in place of the entries after this index. */
  void commitAfter(long kept, long type, List<byte[]> entries) throws IOException {
    long latestTerm = term();
    long index = kept;
    List<byte[]> records = new ArrayList<>();
    for (byte[] entry : entries) {
      records.add(Message.encode(List.of(type, latestTerm, ++index), entry));
    }
    WalRecords.End at = WalRecords.append(end.orElseThrow(), WalRecords.ENTRY, records);
    WalRecords.append(
        at,
        WalRecords.HARD_STATE,
        List.of(Message.encode(List.of(latestTerm, vote, index), new byte[0])));
  }
}
