package dev.requorum.core.sim;

import dev.requorum.core.backup.RestorableBackups;
import dev.requorum.core.backup.Timelines;
import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.TimelineStart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The continuous logs in all buckets, and what the pod of a restore makes of them. */
final class StoredLogs {

  /**
   * One revision. A real one has only the write: the rest is for the checks.
   *
   * @param history stands for all writes up to and including this one
   */
  record Revision(long number, int write, long history, Epoch epoch) {}

  /** The file with a start. For the checks: the life that its pod saw, and its first writes. */
  private record Start(TimelineStart file, Epoch epoch, BitSet writes) {}

  private record Directory(String location, String timeline) {}

  private record Segment(Directory directory, List<Revision> revisions, Instant until) {}

  /** As it is stored in the status. */
  Optional<LogRecord> record = Optional.empty();

  /** Whether requests to store or read a log get no answer. */
  boolean silent;

  /** Whether the container that tops up runs out of memory. */
  boolean topUpsCrash;

  /** Whether a container fails that replays a log onto a backup. */
  boolean replaysFail;

  private final Map<Directory, NavigableMap<Long, Revision>> files = new HashMap<>();
  private final Map<Directory, Set<Long>> everStored = new HashMap<>();
  private final Map<Directory, Start> starts = new LinkedHashMap<>();
  private final List<Segment> segments = new ArrayList<>();
  private final World world;

  StoredLogs(World world) {
    this.world = world;
  }

  Optional<LogRecord.Chain> chain() {
    return record.flatMap(LogRecord::chain);
  }

  /** The revisions that this data has applied since its base, from this one on. */
  static NavigableMap<Long, Revision> revisionsOf(DataDir data, long from) {
    DataDir.Base base = data.base.orElseThrow();
    NavigableMap<Long, Revision> all = new TreeMap<>();
    long history = history(base.writes());
    long number = base.revision();
    for (DataDir.Entry entry : data.log.subList(0, data.commit)) {
      if (entry.write() >= 0) {
        history += mixed(entry.write());
        if (++number >= from) {
          all.put(number, new Revision(number, entry.write(), history, data.epoch));
        }
      }
    }
    return all;
  }

  private static long history(BitSet writes) {
    return writes.stream().mapToLong(StoredLogs::mixed).sum();
  }

  private static long mixed(int write) {
    return new SplittableRandom(write).nextLong();
  }

  /** Returns whether the bucket took them. */
  boolean add(BackupPlace place, String timeline, List<Revision> segment) {
    if (silent || world.buckets.vanished.contains(place)) {
      return false;
    }
    world.report.count("segments");
    Directory directory = new Directory(place.location(), timeline);
    segments.add(new Segment(directory, List.copyOf(segment), world.now()));
    for (Revision one : segment) {
      filesIn(directory).putIfAbsent(one.number(), one);
      everStored.computeIfAbsent(directory, any -> new HashSet<>()).add(one.number());
    }
    return true;
  }

  private NavigableMap<Long, Revision> filesIn(Directory directory) {
    return files.computeIfAbsent(directory, any -> new TreeMap<>());
  }

  /**
   * Stores a start unless it is there, as its pod does. Returns what the bucket has; empty if that
   * fails.
   */
  Optional<TimelineStart> addStart(BackupPlace place, TimelineStart start, DataDir member) {
    if (silent || world.buckets.vanished.contains(place)) {
      return Optional.empty();
    }
    DataDir.Base base = member.base.orElseThrow();
    boolean wrong = start.link().filter(link -> link.raisedTo() != base.revision()).isPresent();
    Start checked = new Start(wrong ? start.withoutLink() : start, member.epoch, base.writes());
    world.report.count(wrong ? "links that a pod refused" : "starts of timelines stored");
    return Optional.of(
        starts
            .computeIfAbsent(new Directory(place.location(), start.timeline()), any -> checked)
            .file());
  }

  List<TimelineStart> startsIn(BackupPlace place) {
    return starts.entrySet().stream()
        .filter(one -> one.getKey().location().equals(place.location()))
        .map(one -> one.getValue().file())
        .toList();
  }

  boolean hasAnyBefore(BackupPlace place, Instant time) {
    return !before(place, time).isEmpty();
  }

  /** Deletes old segments and starts, as the pod of a backup does. */
  void deleteBefore(BackupPlace place, Instant time) {
    for (Segment old : before(place, time)) {
      segments.remove(old);
      old.revisions().forEach(one -> filesIn(old.directory()).remove(one.number()));
    }
    starts
        .entrySet()
        .removeIf(
            one ->
                one.getKey().location().equals(place.location())
                    && one.getValue().file().at().isBefore(time));
  }

  private List<Segment> before(BackupPlace place, Instant time) {
    return segments.stream()
        .filter(
            one ->
                one.directory().location().equals(place.location()) && one.until().isBefore(time))
        .toList();
  }

  void vanish(BackupPlace place) {
    starts.keySet().removeIf(one -> one.location().equals(place.location()));
    files.keySet().removeIf(one -> one.location().equals(place.location()));
  }

  /** Deletes the revision that has so many later ones in the log on record. */
  void lose(int later) {
    lose(chain(), later);
  }

  void lose(Optional<LogRecord.Chain> of, int later) {
    of.map(chain -> filesIn(new Directory(chain.location(), chain.timeline())))
        .ifPresent(log -> log.remove(log.isEmpty() ? 0 : log.lastKey() - later));
  }

  /** Puts back what was deleted of the segments that retention has left. */
  void repair() {
    segments.forEach(
        segment ->
            segment
                .revisions()
                .forEach(one -> filesIn(segment.directory()).putIfAbsent(one.number(), one)));
  }

  /** An operator stores the record. */
  void store(Optional<LogRecord> next) {
    Optional<LogRecord.Chain> before = chain();
    record = next;
    for (LogRecord.Chain chain :
        chain().filter(one -> !before.equals(Optional.of(one))).stream().toList()) {
      Set<Long> stored =
          everStored.getOrDefault(new Directory(chain.location(), chain.timeline()), Set.of());
      world.checks.backups.recordsLog(chain, stored);
    }
  }

  /**
   * Replays the log of a backup onto a copy of it, through all rebuilds; empty if there is none.
   */
  Optional<Replayed> replay(
      DataDir copy, BackupPlace place, String backup, Optional<String> own, long upTo) {
    Timelines.Route route =
        new Timelines(
                startsIn(place),
                RestorableBackups.starts(
                    World.CLUSTER, "uid", world.buckets.record, world.record()))
            .route(backup, new Moment(Optional.empty(), OptionalLong.of(upTo)));
    if (own.isEmpty() && route.through().isEmpty()) {
      return Optional.empty();
    }
    long began = copy.revision;
    Iterator<Long> ends =
        Stream.concat(route.links().stream().map(TimelineStart.Link::revision), Stream.of(upTo))
            .iterator();
    Optional<String> stoppedBy = replay(copy, place, own.orElse(""), ends.next()).stoppedBy();
    for (TimelineStart next : route.through()) {
      TimelineStart.Link link = next.link().orElseThrow();
      if (copy.revision != link.revision()) {
        stoppedBy = Optional.of("revisions are missing");
        break;
      }
      Start start = starts.get(new Directory(place.location(), next.timeline()));
      world.report.count("links followed");
      world.checks.history.followsLink(copy, start.writes(), start.epoch());
      copy.raiseTo(link.raisedTo(), start.epoch());
      stoppedBy = replay(copy, place, next.timeline(), ends.next()).stoppedBy();
    }
    return Optional.of(
        new Replayed(
            copy.revision,
            Optional.of(world.now()).filter(any -> copy.revision > began),
            stoppedBy));
  }

  private Replayed replay(DataDir copy, BackupPlace place, String timeline, long upTo) {
    NavigableMap<Long, Revision> log =
        filesIn(new Directory(place.location(), timeline)).headMap(upTo, true);
    return firstDifference(copy, log, copy.revision).isPresent()
        ? new Replayed(copy.revision, Optional.empty(), Optional.of("log and backup differ"))
        : append(copy, log, OptionalLong.empty());
  }

  /**
   * Tops up a copy of a member's data, as the command of that name does.
   *
   * @param own the original, whose database has only what was committed
   */
  Replayed topUp(DataDir copy, DataDir own, String location, String timeline) {
    NavigableMap<Long, Revision> log = filesIn(new Directory(location, timeline));
    world.checks.history.topsUp(own, log.values().stream().map(Revision::epoch));
    long end = own.flushedRevision;
    while (log.containsKey(end + 1)) {
      end++;
    }
    copy.cutTo(copy.flushed);
    OptionalLong differsAt = firstDifference(copy, log.headMap(end, true), own.flushedRevision);
    if (silent || differsAt.equals(OptionalLong.of(own.flushedRevision))) {
      return new Replayed(
          0,
          Optional.empty(),
          Optional.of(silent ? "the bucket is silent" : "log and member differ"));
    }
    if (differsAt.isPresent()) {
      world.report.count("ends of deposed leaders replaced by the log");
      copy.cutTo(own.flushed);
    } else if (end <= copy.revision) {
      boolean same = !log.isEmpty() && log.lastKey() == end && end == copy.revision;
      return new Replayed(same ? end : 0, Optional.empty(), gapAfter(end, log));
    }
    world.report.count("survivors topped up");
    return append(copy, log, differsAt);
  }

  private static OptionalLong firstDifference(DataDir data, Map<Long, Revision> log, long from) {
    return revisionsOf(data, from).values().stream()
        .filter(own -> log.getOrDefault(own.number(), own).write() != own.write())
        .mapToLong(Revision::number)
        .findFirst();
  }

  private Replayed append(
      DataDir data, NavigableMap<Long, Revision> log, OptionalLong replacedFrom) {
    data.cutTo(data.flushed);
    long began = data.revision;
    long history = history(data.flushedWrites());
    while (log.containsKey(data.revision + 1)) {
      Revision next = log.get(data.revision + 1);
      history += mixed(next.write());
      world.checks.history.replays(next.number(), next.epoch(), next.history() == history, data);
      data.write(next.write());
      data.commitTo(data.log.size());
    }
    data.flush();
    world.report.count("revisions replayed", data.revision - began);
    return new Replayed(
        data.revision,
        Optional.of(world.now()).filter(any -> data.revision > began),
        gapAfter(data.revision, log),
        replacedFrom);
  }

  private static Optional<String> gapAfter(long revision, NavigableMap<Long, Revision> log) {
    return Optional.ofNullable(log.higherKey(revision)).map(any -> "revisions are missing");
  }
}
