package dev.requorum.jetcd;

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
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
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

/**
 * The revisions of all keys, as one member sends them. It takes the next answer only when the last
 * one was read, so etcd holds back what a slow reader cannot take.
 */
public final class RevisionStream implements AutoCloseable {
  private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

  /**
   * {@code bool fragment} of request and answer, by their numbers, because jetcd 0.8.7 lacks the
   * fields.
   */
  private static final UnknownFieldSet FRAGMENTS =
      UnknownFieldSet.newBuilder()
          .addField(8, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
          .build();

  private static final int MORE_FRAGMENTS = 7;

  /** Asking again does not help: etcd has compacted the revision, or it is too large. */
  public static final class Unavailable extends Exception {
    private static final long serialVersionUID = 1L;

    Unavailable(String why) {
      super(why);
    }
  }

  /** An answer, or the end of the call. */
  private record Received(Optional<WatchResponse> answer, Instant at, Status end) {}

  private final MemberChannel channel;
  private final ClientCall<WatchRequest, WatchResponse> call;
  private final BlockingQueue<Received> received = new LinkedBlockingQueue<>();
  private final String what;
  private final int largest;
  private final List<Event> unfinished = new ArrayList<>();
  private long unfinishedBytes;

  /**
   * Begins with this revision. If that is the one of a compaction, some of its changes may be
   * missing. The member must have just answered {@link MemberRevisions#confirmed}, which finds out
   * whether it takes a token.
   *
   * @param largest the most bytes that a revision may have
   */
  public RevisionStream(
      EtcdChannels channels, MemberEndpoint member, long from, int largest, InstantSource clock) {
    what = "watch " + member.name();
    this.largest = largest;
    channel = channels.open(member);
    call =
        channel
            .channel()
            .newCall(
                WatchGrpc.getWatchMethod(), CallOptions.DEFAULT.withMaxInboundMessageSize(largest));
    Metadata headers = channel.login().headers();
    headers.put(MemberChannel.HAS_LEADER, "true");
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(WatchResponse answer) {
            received.add(new Received(Optional.of(answer), clock.instant(), Status.OK));
          }

          @Override
          public void onClose(Status end, Metadata trailers) {
            received.add(new Received(Optional.empty(), clock.instant(), end));
          }
        },
        headers);
    // Without fragments, a reader that is behind gets up to 1,000 revisions in one answer.
    var all =
        WatchCreateRequest.newBuilder()
            .setKey(ALL)
            .setRangeEnd(ALL)
            .setStartRevision(from)
            .setUnknownFields(FRAGMENTS);
    call.sendMessage(WatchRequest.newBuilder().setCreateRequest(all).build());
    call.request(1);
  }

  /**
   * The next revisions, each of them whole; none if there are none within this time.
   *
   * @throws PortFailure if the watch has ended. Another member may go on
   */
  public List<Revision> next(Duration limit) throws Unavailable, InterruptedException {
    Received next = received.poll(limit.toNanos(), TimeUnit.NANOSECONDS);
    if (next == null) {
      return List.of();
    }
    if (isTooLarge(next.end())) {
      throw new Unavailable("etcd has sent more than %d MiB at once".formatted(largest >> 20));
    }
    WatchResponse answer =
        next.answer().orElseThrow(() -> new PortFailure(what, next.end().toString()));
    if (answer.getCompactRevision() > 0) {
      throw new Unavailable(
          "etcd has compacted its history up to revision " + answer.getCompactRevision());
    }
    if (answer.getCanceled()) {
      throw new PortFailure(what, answer.getCancelReason());
    }
    call.request(1);
    List<Revision> whole = new ArrayList<>();
    for (Event event : answer.getEventsList()) {
      if (!unfinished.isEmpty() && number(unfinished.get(0)) != number(event)) {
        whole.add(finish(next.at()));
      }
      unfinished.add(event);
      unfinishedBytes += event.getSerializedSize();
      if (unfinishedBytes > largest) {
        throw new Unavailable(
            "revision %d has more than %d MiB".formatted(number(event), largest >> 20));
      }
    }
    if (!answer.getUnknownFields().hasField(MORE_FRAGMENTS) && !unfinished.isEmpty()) {
      whole.add(finish(next.at()));
    }
    return whole;
  }

  /** etcd does not split a change, and its fragments are as large as its largest request. */
  private static boolean isTooLarge(Status end) {
    return end.getCode() == Status.Code.RESOURCE_EXHAUSTED
        && String.valueOf(end.getDescription()).contains("exceeds maximum size");
  }

  private Revision finish(Instant at) {
    Revision revision =
        new Revision(
            number(unfinished.get(0)),
            at,
            unfinished.stream().map(RevisionStream::change).toList());
    unfinished.clear();
    unfinishedBytes = 0;
    return revision;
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
