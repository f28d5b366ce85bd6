package dev.requorum.jetcd;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Int64Value;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberEndpoint;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Asks a member for what a {@link RevisionStream} does not tell. Each method throws {@link
 * PortFailure} if it does not answer.
 */
public record MemberRevisions(EtcdChannels channels, MemberEndpoint member) {
  /** For each answer. */
  public static final Duration BOUND = Duration.ofSeconds(3);

  private static final int LEASES_AT_ONCE = 32;

  /** Its answer has {@code bool enabled = 2} and {@code uint64 authRevision = 3}. */
  private static final MethodDescriptor<Empty, Empty> AUTH_STATUS = lacking("Auth/AuthStatus");

  /** Its answer has {@code repeated LeaseStatus leases = 2}, each with {@code int64 ID = 1}. */
  private static final MethodDescriptor<Empty, Empty> LEASES = lacking("Lease/LeaseLeases");

  /** No write that was acknowledged before the question has a later revision. */
  public record Confirmed(ClusterId cluster, long revision) {}

  /** What a member has confirmed, and whether it is the leader. */
  public record Standing(Confirmed confirmed, boolean leads) {}

  /**
   * Makes a linearizable read, which fails without a quorum. It reads no key, because etcd refuses
   * that to a token that does not name the last change of its users.
   */
  public Confirmed confirmed() {
    return standing().confirmed();
  }

  /** Asks as {@link #confirmed} does. */
  public Standing standing() {
    var unused = ask(ClusterGrpc.getMemberListMethod(), MemberChannel.LINEARIZABLE);
    StatusResponse status =
        ask(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
    ResponseHeader header = status.getHeader();
    return new Standing(
        new Confirmed(new ClusterId(header.getClusterId()), header.getRevision()),
        status.getLeader() == header.getMemberId());
  }

  /**
   * Whether it runs and knows a leader. It says so even while it applies a large request. False if
   * it does not answer.
   */
  public boolean hasLeader() {
    TimeLimit limit = TimeLimit.of(BOUND.dividedBy(2));
    try (MemberChannel channel = channels.open(member)) {
      var answered =
          channel
              .order(
                  ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance(), limit)
              .handle((any, failure) -> failure == null);
      limit.await(answered);
      return answered.getNow(false);
    }
  }

  /** The TTL in seconds with which a lease was granted; 0 if it has ended. */
  public long grantedTtl(long lease) {
    return grantedTtls(Set.of(lease)).getOrDefault(lease, 0L);
  }

  /** The same for many, by their ids. It asks for several at once. */
  public Map<Long, Long> grantedTtls(Set<Long> leases) {
    Map<Long, Long> ttls = new HashMap<>();
    for (List<Long> some : Iterables.partition(leases, LEASES_AT_ONCE)) {
      TimeLimit limit = TimeLimit.of(BOUND);
      try (MemberChannel channel = channels.open(member)) {
        Maps.toMap(
                some,
                id ->
                    channel.ask(
                        LeaseGrpc.getLeaseTimeToLiveMethod(),
                        LeaseTimeToLiveRequest.newBuilder().setID(id).build(),
                        limit))
            .forEach(
                (id, asked) ->
                    ttls.put(
                        id,
                        EtcdErrors.orFail("ask " + member.name(), limit.answer(asked))
                            .getGrantedTTL()));
      }
    }
    return ttls;
  }

  /** The ids of all leases that this member has. */
  public Set<Long> leases() {
    Set<Long> ids = new HashSet<>();
    try {
      for (ByteString lease :
          ask(LEASES, Empty.getDefaultInstance())
              .getUnknownFields()
              .getField(2)
              .getLengthDelimitedList()) {
        ids.add(Int64Value.parseFrom(lease).getValue());
      }
    } catch (InvalidProtocolBufferException e) {
      throw new PortFailure("ask " + member.name(), "its list of leases is not understood");
    }
    return ids;
  }

  /**
   * A number that each change of a user or a role raises, and turning authentication on or off.
   * etcd does not count turning it on. Asking for it adds an entry to the raft log.
   */
  public long revisionOfUsers() {
    Empty status = ask(AUTH_STATUS, Empty.getDefaultInstance());
    return 2 * number(status, 3) + number(status, 2);
  }

  private static long number(Empty answer, int field) {
    return answer.getUnknownFields().getField(field).getVarintList().stream()
        .findFirst()
        .orElse(0L);
  }

  private <Q, R> R ask(MethodDescriptor<Q, R> method, Q request) {
    return EtcdErrors.orFail("ask " + member.name(), channels.ask(member, method, request, BOUND));
  }

  /** A call without arguments that jetcd 0.8.7 lacks. All fields of its answer are unknown ones. */
  private static MethodDescriptor<Empty, Empty> lacking(String name) {
    var empty = ProtoUtils.marshaller(Empty.getDefaultInstance());
    return MethodDescriptor.newBuilder(empty, empty)
        .setType(MethodDescriptor.MethodType.UNARY)
        .setFullMethodName("etcdserverpb." + name)
        .build();
  }
}
