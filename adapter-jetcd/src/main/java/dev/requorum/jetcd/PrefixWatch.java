package dev.requorum.jetcd;

import com.google.common.io.ByteStreams;
import com.google.protobuf.ByteString;
import dev.requorum.ports.PortFailure;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The changes of one prefix after a revision, as one member sends them. Its memory does not depend
 * on the size of an answer.
 */
public final class PrefixWatch implements AutoCloseable {
  /**
   * etcd does not say how far a watch is while that is behind, and serves such watches every 100
   * ms.
   */
  private static final Duration ASK_AGAIN = Duration.ofMillis(250);

  private static final ByteString HOW_FAR =
      WatchRequest.newBuilder()
          .setProgressRequest(WatchProgressRequest.getDefaultInstance())
          .build()
          .toByteString();

  private final StreamedCall call;
  private final String what;
  private long revision;
  private boolean accepted;
  private boolean caughtUp;

  /**
   * The member must have just answered {@link MemberPrefix#confirmed}, which logs in.
   *
   * @throws PortFailure if it cannot be reached
   */
  public PrefixWatch(MemberPrefix keys, long after) {
    what = "watch " + keys.member().name();
    revision = after;
    // One revision early, because etcd may leave out the deletions in the revision of a compaction.
    var range =
        WatchCreateRequest.newBuilder()
            .setKey(keys.start())
            .setRangeEnd(keys.end())
            .setStartRevision(after);
    try {
      call =
          keys.channels().stream(
              keys.member(),
              WatchGrpc.getWatchMethod(),
              WatchRequest.newBuilder().setCreateRequest(range).build().toByteString(),
              InstantSource.system());
    } catch (IOException e) {
      throw new PortFailure(what, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Passes on all changes up to this revision, and perhaps later ones.
   *
   * @throws PortFailure if the watch has ended, or is silent
   */
  public void readUpTo(long wanted, MemberPrefix.Receiver each) throws MemberPrefix.Compacted {
    try {
      if (caughtUp && revision < wanted) {
        call.send(HOW_FAR);
      }
      TimeLimit silence = TimeLimit.of(MemberPrefix.BOUND);
      while (revision < wanted) {
        if (call.await(ASK_AGAIN).isPresent()) {
          read(new WatchAnswer(ByteStreams.limit(call, call.readLength())), each);
          silence = TimeLimit.of(MemberPrefix.BOUND);
        } else if (!silence.leaves(Duration.ZERO)) {
          throw new PortFailure(what, silence.passed());
        } else if (accepted) {
          call.send(HOW_FAR);
        }
      }
    } catch (IOException e) {
      throw new PortFailure(what, String.valueOf(e.getMessage()));
    }
  }

  private void read(WatchAnswer answer, MemberPrefix.Receiver each)
      throws IOException, MemberPrefix.Compacted {
    WatchResponse said = answer.withoutEvents();
    if (said.getCompactRevision() > 0) {
      throw new MemberPrefix.Compacted();
    }
    if (said.getCanceled()) {
      throw new PortFailure(what, said.getCancelReason());
    }
    accepted = true;
    long last = revision;
    for (Optional<Event> event = answer.nextEvent();
        event.isPresent();
        event = answer.nextEvent()) {
      last = event.get().getKv().getModRevision();
      if (last > revision) {
        each.accept(StoredKey.of(event.get().getKv()));
      }
    }
    boolean saysHowFar = said.getWatchId() < 0;
    caughtUp |= saysHowFar;
    revision = Math.max(revision, saysHowFar ? said.getHeader().getRevision() : last);
  }

  @Override
  public void close() {
    call.close();
  }
}
