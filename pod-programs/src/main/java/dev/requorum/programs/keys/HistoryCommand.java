package dev.requorum.programs.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.requorum.core.backup.SegmentName;
import dev.requorum.core.keys.KeyChanges;
import dev.requorum.core.keys.KeyHistory;
import dev.requorum.jetcd.Revision;
import dev.requorum.jetcd.StoredKey;
import dev.requorum.ports.keys.HistoryOrder;
import dev.requorum.ports.task.TimelineStart;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.compare.SnapshotData;
import dev.requorum.programs.log.PrefixReplay;
import dev.requorum.programs.log.Segment;
import dev.requorum.programs.log.StoredLog;
import dev.requorum.programs.log.StoredStarts;
import dev.requorum.programs.packing.AgeKeys;
import dev.requorum.programs.pod.BackupFailure;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * {@code key-history}: prints when keys changed, by the log of all timelines. It prints no value.
 */
public final class HistoryCommand {
  private static final String ROW = "%-21s %-23s %s%n";

  /**
   * @param oneKey whether the name is a whole key, and no prefix
   */
  public record Question(ByteBuffer name, boolean oneKey, Instant since) {
    /** Takes {@code key} or {@code prefix}, the name in hexadecimal, and a time. */
    public static Question of(List<String> words) {
      try {
        return new Question(
            ByteBuffer.wrap(HexFormat.of().parseHex(words.get(1))),
            words.get(0).equals("key"),
            Instant.parse(words.get(2)));
      } catch (IllegalArgumentException | DateTimeParseException e) {
        throw new BackupFailure(
            "the question must be such as: prefix 2f612f 2026-12-23T09:14:07Z", e);
      }
    }

    boolean matches(ByteBuffer key) {
      return oneKey ? key.equals(name) : PrefixReplay.begins(key, name);
    }
  }

  /** A timeline, with its segments since the time in question. */
  private record Part(StoredLog log, Optional<TimelineStart> start, List<SegmentName> segments) {
    Instant time() {
      return start
          .map(TimelineStart::at)
          .or(() -> segments.stream().findFirst().map(SegmentName::until))
          .orElse(Instant.MIN);
    }
  }

  private final Question question;
  private final PrintStream out;
  private final KeyHistory rows = new KeyHistory();
  private long last;
  private Optional<Instant> from = Optional.empty();
  private Instant until = Instant.MIN;

  public HistoryCommand(Question question, PrintStream out) {
    this.question = question;
    this.out = out;
  }

  public void run(HistoryOrder order) throws IOException {
    try (Bucket bucket = new Bucket(order.destination())) {
      AgeKeys keys = AgeKeys.all(order.keys());
      List<Part> parts =
          bucket.directories(order.timelines()).stream()
              .map(timeline -> new StoredLog(bucket, timeline, keys))
              .map(
                  log ->
                      new Part(
                          log,
                          new StoredStarts(bucket).of(log.timeline()),
                          log.since(question.since())))
              .sorted(Comparator.comparing(Part::time))
              .toList();
      out.printf(ROW, "TIME", "REVISION", "CHANGE");
      for (Part part : parts) {
        part.start()
            .filter(start -> !start.at().isBefore(question.since()))
            .ifPresent(this::printRebuild);
        read(part);
      }
    }
    out.println();
    out.println(
        from.map(
                first -> "This is the log from %s to %s.".formatted(seconds(first), seconds(until)))
            .orElse("No revision since " + question.since() + " was read from the log."));
  }

  private void printRebuild(TimelineStart start) {
    out.printf(
        ROW,
        seconds(start.at()),
        start.link().map(link -> "" + link.raisedTo()).orElse("-"),
        "the cluster was rebuilt"
            + start.link().map(link -> " with the data of revision " + link.revision()).orElse(""));
  }

  /** Goes on after each gap, and says so. */
  private void read(Part part) throws IOException {
    last = 0;
    Optional<String> told = Optional.empty();
    for (SegmentName segment : part.segments()) {
      if (segment.last() > last) {
        Optional<String> gap = part.log().readFrom(Math.max(last, segment.first() - 1), this::add);
        rows.end().forEach(this::print);
        if (gap.isPresent() && !gap.equals(told)) {
          out.printf(ROW, "-", "-", "unknown: " + gap.get());
        }
        told = gap;
      }
    }
  }

  private boolean add(Segment segment) throws IOException {
    for (Revision revision : segment.revisions()) {
      if (revision.number() > last && !revision.receivedAt().isBefore(question.since())) {
        until = revision.receivedAt();
        from = from.or(() -> Optional.of(until));
        changesIn(revision)
            .map(one -> question.oneKey() ? List.of(one) : rows.add(one))
            .orElse(List.of())
            .forEach(this::print);
      }
      last = Math.max(last, revision.number());
    }
    return true;
  }

  private Optional<KeyChanges> changesIn(Revision revision) throws IOException {
    Optional<KeyChanges> sum = Optional.empty();
    for (Revision.Change change : revision.changes()) {
      ByteBuffer key = SnapshotData.keyOf(change.stored());
      if (question.matches(key)) {
        KeyChanges one =
            KeyChanges.of(
                revision.receivedAt(),
                revision.number(),
                ISO_8859_1.decode(key).toString(),
                StoredKey.parse(change.stored()).version());
        sum = Optional.of(sum.map(before -> before.and(one)).orElse(one));
      }
    }
    return sum;
  }

  private void print(KeyChanges row) {
    out.printf(
        ROW,
        seconds(row.at()),
        row.first() + (row.last() > row.first() ? "-" + row.last() : ""),
        row.inWords());
  }

  private static Instant seconds(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS);
  }
}
