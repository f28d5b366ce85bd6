package dev.requorum.programs.log;

import dev.requorum.core.backup.Timelines;
import dev.requorum.jetcd.Revision;
import dev.requorum.ports.task.TimelineStart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The log from a backup through the rebuilds of a route. Each rebuild appears as the empty change
 * with which etcdutl has raised the revision.
 *
 * @param own the log of the backup's timeline
 * @param logs by their timelines
 */
public record LinkedLog(Segments own, Timelines.Route route, Function<String, Segments> logs)
    implements Segments {
  @Override
  public Optional<String> readFrom(long revision, StoredLog.Reader reader) throws IOException {
    Segments log = own;
    long from = revision;
    for (TimelineStart start : route.through()) {
      Part part = new Part(from, start, reader);
      Optional<String> stoppedBy = part.read(log);
      if (stoppedBy.isPresent() || !part.wanted) {
        return stoppedBy;
      }
      from = start.link().orElseThrow().raisedTo();
      var raise =
          new Revision(
              from, start.at(), List.of(new Revision.Change(false, ByteBuffer.allocate(0), 0)));
      if (!reader.accept(new Segment(start.timeline(), new TreeMap<>(), List.of(raise)))) {
        return Optional.empty();
      }
      log = logs.apply(start.timeline());
    }
    return route.end().isPresent()
        ? new Part(from, route.end().get(), reader).read(log)
        : log.readFrom(from, reader);
  }

  /** Passes on the revisions of one timeline that the next one has kept. */
  private static final class Part implements StoredLog.Reader {
    private final StoredLog.Reader reader;
    private final long last;
    private long has;
    private boolean wanted = true;

    Part(long from, TimelineStart next, StoredLog.Reader reader) {
      this.reader = reader;
      has = from;
      last = next.link().orElseThrow().revision();
    }

    /** Returns why the reader did not get all that it wanted. */
    Optional<String> read(Segments log) throws IOException {
      Optional<String> stoppedBy = has < last ? log.readFrom(has, this) : Optional.empty();
      return has == last || !wanted
          ? Optional.empty()
          : stoppedBy.or(StoredLog.missing(has + 1, last));
    }

    @Override
    public boolean accept(Segment segment) throws IOException {
      List<Revision> kept =
          segment.revisions().stream().takeWhile(one -> one.number() <= last).toList();
      has = Math.min(last, segment.last().number());
      wanted = reader.accept(new Segment(segment.timeline(), segment.leases(), kept));
      return wanted && has < last;
    }
  }
}
