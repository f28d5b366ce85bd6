package dev.requorum.jetcd;

import com.google.protobuf.ByteString;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.MemberEndpoint;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;

/** Asks a member up to which revision its history is compacted. */
public record MemberCompaction(EtcdChannels channels, MemberEndpoint member) {
  private static final int BOUND_SECONDS = 3;

  /**
   * etcd names the revision when it refuses a watch, which costs it no reading. The member must
   * have just answered {@link MemberRevisions#confirmed}.
   *
   * @throws PortFailure if it does not answer, or was never compacted
   */
  public long revision() {
    String what = "ask %s for its last compaction".formatted(member.name());
    var watch =
        WatchCreateRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("requorum"))
            .setStartRevision(1);
    MemberChannel channel = channels.open(member);
    try {
      Iterator<WatchResponse> answers =
          ClientCalls.blockingServerStreamingCall(
              ClientInterceptors.intercept(
                  channel.channel(),
                  MetadataUtils.newAttachHeadersInterceptor(channel.login().headers())),
              WatchGrpc.getWatchMethod(),
              CallOptions.DEFAULT.withDeadlineAfter(BOUND_SECONDS, TimeUnit.SECONDS),
              WatchRequest.newBuilder().setCreateRequest(watch).build());
      while (answers.hasNext()) {
        WatchResponse answer = answers.next();
        if (answer.getCompactRevision() > 0) {
          return answer.getCompactRevision();
        }
        if (answer.getCanceled()) {
          throw new PortFailure(what, answer.getCancelReason());
        }
      }
      throw new PortFailure(what, "it ended the watch");
    } catch (StatusRuntimeException e) {
      throw new PortFailure(what, String.valueOf(e.getMessage()));
    } finally {
      channel.close();
    }
  }
}
