package dev.requorum.jetcd;

import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.DowngradeStatus;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.etcd.Membership;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.MemberUpdateRequest;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * {@link Membership} through the first member that confirms the membership with a quorum. That list
 * decides whether anything is left to do. Without a quorum each act is a {@link PortFailure}, and
 * nothing is sent.
 */
public final class JetcdMembership implements Membership {

  private final EtcdChannels channels;
  private final Duration bound;

  /** With a bound of 3 s: a quorum answers within milliseconds. */
  public JetcdMembership(EtcdChannels channels) {
    this(channels, Duration.ofSeconds(3));
  }

  /** With a bound for each call as a whole: finding a quorum and changing the membership. */
  public JetcdMembership(EtcdChannels channels, Duration bound) {
    this.channels = channels;
    this.bound = bound;
  }

  @Override
  public Outcome addLearner(List<MemberEndpoint> endpoints, URI peerUrl) {
    var request = MemberAddRequest.newBuilder().addPeerURLs(peerUrl.toString()).setIsLearner(true);
    try (Order order = throughQuorum(endpoints, "add a learner at " + peerUrl)) {
      return order.members().stream().anyMatch(member -> member.peerUrls().contains(peerUrl))
          ? Outcome.done()
          : order.send(ClusterGrpc.getMemberAddMethod(), request.build());
    }
  }

  @Override
  public Outcome promote(List<MemberEndpoint> endpoints, MemberId learner) {
    var request = MemberPromoteRequest.newBuilder().setID(learner.bits());
    try (Order order = throughQuorum(endpoints, "promote learner " + learner)) {
      if (order.listed(learner).isEmpty()) {
        return order.refused("no such member is listed");
      }
      return order.listed(learner).get().learner()
          ? order.send(ClusterGrpc.getMemberPromoteMethod(), request.build())
          : Outcome.done();
    }
  }

  @Override
  public Outcome remove(List<MemberEndpoint> endpoints, MemberId member) {
    var request = MemberRemoveRequest.newBuilder().setID(member.bits());
    try (Order order = throughQuorum(endpoints, "remove member " + member)) {
      return order.listed(member).isEmpty()
          ? Outcome.done()
          : order.send(ClusterGrpc.getMemberRemoveMethod(), request.build());
    }
  }

  @Override
  public Outcome updatePeerUrl(List<MemberEndpoint> endpoints, MemberId member, URI peerUrl) {
    var request =
        MemberUpdateRequest.newBuilder().setID(member.bits()).addPeerURLs(peerUrl.toString());
    try (Order order = throughQuorum(endpoints, "list member " + member + " under " + peerUrl)) {
      if (order.listed(member).filter(one -> one.peerUrls().equals(List.of(peerUrl))).isPresent()) {
        return Outcome.done();
      }
      return order.listed(member).filter(Member::learner).isPresent()
          ? order.refused("etcd before 3.5.31 and 3.6.12 would list it as a voter")
          : order.send(ClusterGrpc.getMemberUpdateMethod(), request.build());
    }
  }

  /** A hash of a revision that will never be needs the same rights, and costs nothing. */
  @Override
  public Fact<Optional<String>> denial(MemberEndpoint member) {
    HashKVRequest request = HashKVRequest.newBuilder().setRevision(Long.MAX_VALUE).build();
    try {
      return EtcdErrors.denial(
          channels.ask(member, MaintenanceGrpc.getHashKVMethod(), request, bound));
    } catch (PortFailure e) {
      return Fact.unknown(e.getMessage());
    }
  }

  @Override
  public Outcome clearAlarm(List<MemberEndpoint> endpoints, Alarm alarm) {
    var request = about(alarm).setAction(AlarmRequest.AlarmAction.DEACTIVATE);
    try (Order order = throughQuorum(endpoints, "take back " + alarm)) {
      return order.send(MaintenanceGrpc.getAlarmMethod(), request.build());
    }
  }

  /** Names the alarm by its number, because jetcd's AlarmType has no CORRUPT. */
  static AlarmRequest.Builder about(Alarm alarm) {
    int type =
        switch (alarm.kind()) {
          case NOSPACE -> 1;
          case CORRUPT -> 2;
        };
    return AlarmRequest.newBuilder().setMemberID(alarm.member().bits()).setAlarmValue(type);
  }

  /** Asks only the leader, because no other member can do it. */
  @Override
  public Outcome moveLeader(MemberEndpoint leader, MemberId successor) {
    String what = "move the leadership to " + successor;
    var request = MoveLeaderRequest.newBuilder().setTargetID(successor.bits());
    TimeLimit limit = TimeLimit.of(bound);
    try (Order order = new Order(what, channels.open(leader), List.of(), limit)) {
      return order.status().leader().equals(Optional.of(successor))
          ? Outcome.done()
          : order.send(MaintenanceGrpc.getMoveLeaderMethod(), request.build());
    }
  }

  @Override
  public Outcome enableDowngrade(List<MemberEndpoint> endpoints, String version) {
    try (Order order = throughQuorum(endpoints, "enable the downgrade to " + version)) {
      return order.status().downgrade().filter(DowngradeStatus::enabled).isPresent()
          ? Outcome.done()
          : order.send(DowngradeMessages.METHOD, DowngradeMessages.enable(version));
    }
  }

  @Override
  public Outcome cancelDowngrade(List<MemberEndpoint> endpoints) {
    try (Order order = throughQuorum(endpoints, "cancel the downgrade")) {
      Outcome outcome = order.send(DowngradeMessages.METHOD, DowngradeMessages.cancel());
      return outcome instanceof Outcome.Refused refused
              && refused.why().endsWith(DowngradeMessages.NOT_ENABLED)
          ? Outcome.done()
          : outcome;
    }
  }

  /** Asks all members at once, so that a dead one costs nothing. */
  private Order throughQuorum(List<MemberEndpoint> endpoints, String what) {
    TimeLimit limit = TimeLimit.of(bound);
    List<MemberLook> looks = new ArrayList<>();
    try {
      endpoints.forEach(one -> looks.add(new MemberLook(one, limit, limit).askQuorum(channels)));
      var confirmed = MemberLook.firstConfirmed(looks);
      limit.await(confirmed);
      MemberLook first = confirmed.getNow(Optional.empty()).orElse(null);
      if (first == null) {
        String why = MemberLook.whyUnconfirmed(looks);
        throw new PortFailure(what, looks.isEmpty() ? "no member has an address to ask" : why);
      }
      looks.remove(first); // the order closes it
      return new Order(what, first.channel(), first.confirmedByNow().value().orElseThrow(), limit);
    } finally {
      looks.forEach(MemberLook::close);
    }
  }

  /**
   * One change that a member is asked for.
   *
   * @param what the change in words
   * @param members as a quorum confirmed them just before
   */
  private record Order(String what, MemberChannel channel, List<Member> members, TimeLimit limit)
      implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofMillis(200);

    /** What is left of the limit when a change is sent for the last time. */
    private static final Duration TIME_TO_ANSWER = Duration.ofSeconds(1);

    Optional<Member> listed(MemberId id) {
      return members.stream().filter(member -> member.id().equals(id)).findFirst();
    }

    MemberStatus status() {
      return EtcdErrors.orFail(what, limit.answer(channel.status(limit)));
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
          limit.await(TimeLimit.timer(PAUSE));
        }
      }
    }

    @Override
    public void close() {
      channel.close();
    }
  }
}
