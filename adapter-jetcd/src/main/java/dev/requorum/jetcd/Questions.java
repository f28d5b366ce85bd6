package dev.requorum.jetcd;

import com.google.protobuf.UnknownFieldSet;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Asks a member about itself and the membership, and reads the answers into the types of the ports.
 */
final class Questions {

  /** Sets {@code bool linearizable = 1} by its number, because jetcd 0.8.7 lacks the field. */
  private static final MemberListRequest LINEARIZABLE =
      MemberListRequest.newBuilder()
          .setUnknownFields(
              UnknownFieldSet.newBuilder()
                  .addField(1, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                  .build())
          .build();

  private static final Duration ASK_AGAIN = Duration.ofMillis(500);

  private Questions() {}

  static CompletableFuture<Fact<MemberStatus>> status(MemberChannel channel, Limit limit) {
    StatusRequest request = StatusRequest.getDefaultInstance();
    return channel.ask(MaintenanceGrpc.getStatusMethod(), request, limit, Questions::readStatus);
  }

  /** The members as this one knows them, with or without a quorum. */
  static CompletableFuture<Fact<List<Member>>> members(MemberChannel channel, Limit limit) {
    MemberListRequest request = MemberListRequest.getDefaultInstance();
    return channel.ask(ClusterGrpc.getMemberListMethod(), request, limit, Questions::readMembers);
  }

  /**
   * The members as a quorum confirms them. A member that loses its leader while it is asked says so
   * only after 7 s, but at once if it is asked again.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // a future of a Fact never fails
  static CompletableFuture<Fact<List<Member>>> confirmed(MemberChannel channel, Limit limit) {
    var reply = channel.order(ClusterGrpc.getMemberListMethod(), LINEARIZABLE, limit);
    var list = channel.fact(reply.thenApply(Questions::readMembers), limit);
    Limit.timer(ASK_AGAIN)
        .thenCompose(now -> list.isDone() ? list : confirmed(channel, limit))
        .thenAccept(list::complete);
    return list;
  }

  private static MemberStatus readStatus(StatusResponse response) {
    return new MemberStatus(
        new MemberId(response.getHeader().getMemberId()),
        new ClusterId(response.getHeader().getClusterId()),
        Optional.of(response.getLeader()).filter(id -> id != 0).map(MemberId::new),
        response.getRaftTerm(),
        response.getRaftIndex(),
        response.getRaftAppliedIndex(),
        response.getHeader().getRevision(),
        response.getIsLearner(),
        response.getVersion(),
        response.getDbSize(),
        response.getErrorsList(),
        response.getDbSizeInUse());
  }

  private static List<Member> readMembers(MemberListResponse response) {
    return response.getMembersList().stream().map(Questions::readMember).sorted().toList();
  }

  private static Member readMember(io.etcd.jetcd.api.Member member) {
    List<URI> urls = member.getPeerURLsList().stream().map(URI::create).toList();
    return new Member(new MemberId(member.getID()), member.getName(), urls, member.getIsLearner());
  }
}
