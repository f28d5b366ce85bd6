package dev.requorum.jetcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.MemberEndpoint;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The revisions of all keys, as one member sends them. It takes the next answer only when the last
 * one was read, so etcd holds back what a slow reader cannot take.
 */
public final class RevisionStream implements AutoCloseable {
  private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

  /** {@code bool fragment}, by its number, because jetcd 0.8.7 lacks the field. */
  private static final UnknownFieldSet FRAGMENTS =
      UnknownFieldSet.newBuilder()
          .addField(8, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
          .build();

  /** A revision with more is unavailable: each takes over 100 bytes of the heap. */
  private static final int MOST_CHANGES = 200_000;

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

  /** An answer, or the end of the call. */
  private record Received(Optional<ByteString> answer, Instant at, Status end) {}

  /** An answer that may have more events. */
  private record Begun(WatchAnswer answer, Instant at) {}

  private final MemberChannel channel;
  private final ClientCall<WatchRequest, ByteString> call;
  private final BlockingQueue<Received> received = new LinkedBlockingQueue<>();
  private final String what;
  private final int largest;
  private final long from;
  private final Answers answers;
  private final List<Revision.Change> unfinished = new ArrayList<>();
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
    channel = channels.open(member);
    call =
        channel
            .channel()
            .newCall(WatchAnswer.WATCH, CallOptions.DEFAULT.withMaxInboundMessageSize(largest));
    Metadata headers = channel.login().headers();
    headers.put(MemberChannel.HAS_LEADER, "true");
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(ByteString answer) {
            received.add(new Received(Optional.of(answer), clock.instant(), Status.OK));
          }

          @Override
          public void onClose(Status end, Metadata trailers) {
            received.add(new Received(Optional.empty(), clock.instant(), end));
          }
        },
        headers);
    var all = WatchCreateRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).setStartRevision(from);
    if (answers == Answers.IN_FRAGMENTS) {
      all.setUnknownFields(FRAGMENTS);
    }
    call.sendMessage(WatchRequest.newBuilder().setCreateRequest(all).build());
    call.request(1);
  }

  /**
   * The next revisions, each of them whole; none if there are none within this time.
   *
   * @throws PortFailure if the watch has ended. Another member may go on
   */
  public List<Revision> next(Duration limit) throws Unavailable, InterruptedException {
    try {
      if (begun.isEmpty()) {
        Received next = received.poll(limit.toNanos(), TimeUnit.NANOSECONDS);
        if (next == null) {
          return List.of();
        }
        begun = Optional.of(new Begun(open(next), next.at()));
      }
      return read(begun.get().answer(), begun.get().at());
    } catch (IOException e) {
      throw new PortFailure(what, "its answer is not understood: " + e.getMessage());
    }
  }

  private WatchAnswer open(Received next) throws Unavailable, IOException {
    if (isTooLarge(next.end())) {
      String why = "etcd has sent more than %d MiB at once".formatted(largest >> 20);
      throw answers == Answers.WHOLE ? new NeedsFragments(why) : new Unavailable(why);
    }
    WatchAnswer answer =
        new WatchAnswer(
            next.answer().orElseThrow(() -> new PortFailure(what, next.end().toString())));
    WatchResponse said = answer.withoutEvents();
    if (said.getCompactRevision() > 0) {
      throw new Unavailable(
          "etcd has compacted its history up to revision " + said.getCompactRevision());
    }
    if (said.getCanceled()) {
      throw new PortFailure(what, said.getCancelReason());
    }
    return answer;
  }

  /** By the limit of this stream, or by the 2 GiB of etcd's own gRPC. */
  private static boolean isTooLarge(Status end) {
    String why = String.valueOf(end.getDescription());
    return end.getCode() == Status.Code.RESOURCE_EXHAUSTED
        && Stream.of("exceeds maximum size", "larger than max", "message too large")
            .anyMatch(why::contains);
  }

  /** Up to the end of one revision, so that the reader decides how many are in the heap. */
  private List<Revision> read(WatchAnswer answer, Instant at) throws Unavailable, IOException {
    List<Revision> whole = new ArrayList<>();
    while (whole.isEmpty()) {
      Optional<Event> event = answer.nextEvent();
      boolean ends =
          event.map(one -> number(one) != unfinishedNumber).orElse(!answer.isContinued());
      if (ends && !unfinished.isEmpty()) {
        whole.add(new Revision(unfinishedNumber, at, unfinished));
        unfinished.clear();
        unfinishedBytes = 0;
      }
      if (event.isEmpty()) {
        begun = Optional.empty();
        call.request(1);
        break;
      }
      add(event.get());
    }
    return whole;
  }

  private void add(Event event) throws Unavailable {
    unfinishedNumber = number(event);
    unfinishedBytes += event.getSerializedSize();
    if (unfinishedBytes <= largest && unfinished.size() < MOST_CHANGES) {
      unfinished.add(change(event));
    } else if (unfinishedNumber != from) {
      throw new Unavailable(
          unfinishedBytes > largest
              ? "revision %d has more than %d MiB".formatted(unfinishedNumber, largest >> 20)
              : "revision %d has too many changes".formatted(unfinishedNumber));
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
    call.cancel("the stream was closed", null);
    channel.close();
  }
}
