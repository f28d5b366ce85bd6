package dev.requorum.jetcd;

import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * One change that a member is asked for.
 *
 * @param what the change in words
 * @param members as a quorum confirmed them just before
 */
record Order(String what, MemberChannel channel, List<Member> members, Limit limit)
    implements AutoCloseable {

  private static final Duration PAUSE = Duration.ofMillis(200);

  /** What is left of the limit when a change is sent for the last time. */
  private static final Duration TIME_TO_ANSWER = Duration.ofSeconds(1);

  Optional<Member> listed(MemberId id) {
    return members.stream().filter(member -> member.id().equals(id)).findFirst();
  }

  Outcome refused(String why) {
    return Outcome.refused(what + ": " + why);
  }

  /** Sends it, and again as long as etcd refuses what it will accept in a moment. */
  <Q> Outcome send(MethodDescriptor<Q, ?> method, Q request) {
    while (true) {
      CompletableFuture<?> reply = channel.order(method, request, limit);
      limit.await(reply);
      if (!reply.isDone()) {
        throw new PortFailure(what, limit.passed());
      }
      try {
        reply.join();
        return Outcome.done();
      } catch (CompletionException e) {
        Status status = Status.fromThrowable(e);
        if (!EtcdErrors.isRefusal(status)) {
          throw new PortFailure(what, channel.why(e, limit));
        }
        if (!EtcdErrors.isTooEarly(status) || !limit.leaves(TIME_TO_ANSWER.plus(PAUSE))) {
          return refused(channel.why(e, limit));
        }
        limit.await(Limit.timer(PAUSE));
      }
    }
  }

  @Override
  public void close() {
    channel.close();
  }
}
