package dev.requorum.jetcd;

import com.google.common.io.ByteStreams;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.MemberEndpoint;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The revisions of all keys, as one member sends them. It reads ahead by little, so etcd holds back
 * what a slow reader cannot take. Its memory does not depend on the size of an answer or a
 * revision: see {@link ChangeCollector}.
 */
public final class RevisionStream implements AutoCloseable {
  private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

  /** {@code bool fragment}, by its number, because jetcd 0.8.7 lacks the field. */
  private static final UnknownFieldSet FRAGMENTS =
      UnknownFieldSet.newBuilder()
          .addField(8, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
          .build();

  /** How etcd sends what it has for a watch, which is up to {@link #REVISIONS_AT_ONCE}. */
  public enum Answers {
    /** In one answer, however large. */
    WHOLE,
    /**
     * In answers of the size of its largest request. For each of them, its work grows with the
     * square of the number of changes: a minute for 2 MiB of small keys.
     */
    IN_FRAGMENTS
  }

  /** The most revisions that etcd sends at once to a watch that is behind. */
  public static final int REVISIONS_AT_ONCE = 1000;

  /**
   * Asking in the same way again does not help: etcd has compacted the revision, or it is too
   * large.
   */
  public static class Unavailable extends Exception {
    private static final long serialVersionUID = 1L;

    Unavailable(String why) {
      super(why);
    }
  }

  /** A whole answer is too large. Its revisions may be had in fragments. */
  public static final class NeedsFragments extends Unavailable {
    private static final long serialVersionUID = 1L;

    NeedsFragments(String why) {
      super(why);
    }
  }

  /** An answer that may have more events. */
  private record Begun(WatchAnswer answer, Instant at) {}

  private final StreamedCall call;
  private final String what;
  private final int largest;
  private final long from;
  private final Answers answers;
  private ChangeCollector unfinished = new ChangeCollector();
  private boolean accepted;
  private long bytesRead;
  private long unfinishedNumber;
  private long unfinishedBytes;
  private Optional<Begun> begun = Optional.empty();

  /** Asks for fragments. */
  public RevisionStream(
      EtcdChannels channels, MemberEndpoint member, long from, int largest, InstantSource clock) {
    this(channels, member, from, largest, Answers.IN_FRAGMENTS, clock);
  }

  /**
   * Begins with this revision. If that is the one of a compaction, or is too large, some of its
   * changes may be missing. The member must have just answered {@link MemberRevisions#confirmed},
   * which finds out whether it takes a token.
   *
   * @param largest the most bytes that a revision or an answer may have
   * @throws PortFailure if the member cannot be reached
   */
  public RevisionStream(
      EtcdChannels channels,
      MemberEndpoint member,
      long from,
      int largest,
      Answers answers,
      InstantSource clock) {
    this.from = from;
    this.answers = answers;
    what = "watch " + member.name();
    this.largest = largest;
    var all = WatchCreateRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).setStartRevision(from);
    if (answers == Answers.IN_FRAGMENTS) {
      all.setUnknownFields(FRAGMENTS);
    }
    ByteString request = WatchRequest.newBuilder().setCreateRequest(all).build().toByteString();
    try {
      call = channels.stream(member, WatchGrpc.getWatchMethod(), request, clock);
    } catch (IOException e) {
      throw new PortFailure(what, String.valueOf(e.getMessage()));
    }
  }

  /** Whether {@link #next} has found that the member works on it. */
  public boolean isAccepted() {
    return accepted;
  }

  /**
   * The next revisions, each of them whole; none if no answer begins within this time.
   *
   * @throws PortFailure if the watch has ended. Another member may go on
   */
  public List<Revision> next(Duration limit) throws Unavailable, InterruptedException {
    try {
      if (begun.isEmpty()) {
        Optional<Instant> at = call.await(limit);
        if (at.isEmpty()) {
          return List.of();
        }
        begun = Optional.of(new Begun(open(), at.get()));
      }
      return read(begun.get().answer(), begun.get().at());
    } catch (InterruptedIOException e) {
      throw new InterruptedException();
    } catch (IOException | UncheckedIOException e) {
      String why = String.valueOf(e.getMessage());
      // etcd's own gRPC sends up to 2 GiB.
      if (why.contains("larger than max") || why.contains("message too large")) {
        throw tooLarge();
      }
      throw new PortFailure(what, why);
    }
  }

  /** The same, and then those that have arrived already, until they have about so many bytes. */
  public List<Revision> next(Duration limit, int bytes) throws Unavailable, InterruptedException {
    List<Revision> batch = new ArrayList<>();
    long until = bytesRead + bytes;
    do {
      batch.addAll(next(limit));
    } while (bytesRead < until && (begun.isPresent() || call.available() > 0));
    return batch;
  }

  private WatchAnswer open() throws Unavailable, IOException {
    long length = call.readLength();
    if (length > largest) {
      throw tooLarge();
    }
    WatchAnswer answer = new WatchAnswer(ByteStreams.limit(call, length));
    WatchResponse said = answer.withoutEvents();
    if (said.getCompactRevision() > 0) {
      throw new Unavailable(
          "etcd has compacted its history up to revision " + said.getCompactRevision());
    }
    if (said.getCanceled()) {
      throw new PortFailure(what, said.getCancelReason());
    }
    accepted = true;
    return answer;
  }

  private Unavailable tooLarge() {
    String why = "etcd has more than %d MiB to send at once".formatted(largest >> 20);
    return answers == Answers.WHOLE ? new NeedsFragments(why) : new Unavailable(why);
  }

  /** Up to the end of one revision, so that the reader decides how many are in the heap. */
  private List<Revision> read(WatchAnswer answer, Instant at) throws Unavailable, IOException {
    List<Revision> whole = new ArrayList<>();
    while (whole.isEmpty()) {
      Optional<Event> event = answer.nextEvent();
      boolean ends =
          event.map(one -> number(one) != unfinishedNumber).orElse(!answer.isContinued());
      if (ends && unfinishedBytes > 0) {
        whole.add(new Revision(unfinishedNumber, at, unfinished.toList()));
        unfinished.close();
        unfinished = new ChangeCollector();
        unfinishedBytes = 0;
      }
      if (event.isEmpty()) {
        begun = Optional.empty();
        break;
      }
      add(event.get());
    }
    return whole;
  }

  private void add(Event event) throws Unavailable {
    unfinishedNumber = number(event);
    unfinishedBytes += event.getSerializedSize();
    bytesRead += event.getSerializedSize() + ChangeCollector.OVERHEAD;
    if (unfinishedBytes <= largest) {
      unfinished.add(change(event));
    } else if (unfinishedNumber != from) {
      throw new Unavailable(
          "revision %d has more than %d MiB".formatted(unfinishedNumber, largest >> 20));
    }
  }

  private static Revision.Change change(Event event) {
    boolean deletes = event.getType() == Event.EventType.DELETE;
    KeyValue stored =
        deletes ? KeyValue.newBuilder().setKey(event.getKv().getKey()).build() : event.getKv();
    return new Revision.Change(deletes, ByteBuffer.wrap(stored.toByteArray()), stored.getLease());
  }

  private static long number(Event event) {
    return event.getKv().getModRevision();
  }

  @Override
  public void close() {
    call.close();
    unfinished.close();
  }
}
