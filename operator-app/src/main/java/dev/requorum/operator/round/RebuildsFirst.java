package dev.requorum.operator.round;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.core.pace.RebuildQueue;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.Membership;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Adds no members while another cluster is rebuilt, which accepts no writes. Their pods would start
 * at the same time, and delay its pods. {@code docs/assurance.md} says by how much.
 *
 * <p>No learner waits for longer than 30 s, however many rebuilds follow each other.
 */
final class RebuildsFirst implements Membership {

  private static final Duration WAIT = Duration.ofSeconds(2);

  private final Membership membership;
  private final Rebuilds rebuilds;
  private final InstantSource clock;
  private final Cache<URI, Instant> waitingSince =
      CacheBuilder.newBuilder().expireAfterAccess(Duration.ofMinutes(1)).build();

  RebuildsFirst(Membership membership, Rebuilds rebuilds, InstantSource clock) {
    this.membership = membership;
    this.rebuilds = rebuilds;
    this.clock = clock;
  }

  /** Waits for up to 2 s until no cluster is rebuilt, and is refused then. */
  @Override
  public Outcome addLearner(List<MemberEndpoint> endpoints, URI peerUrl) {
    Instant now = clock.instant();
    Instant since = waitingSince.asMap().computeIfAbsent(peerUrl, any -> now);
    if (RebuildQueue.learnerGivesWay(since, now) && !rebuilds.awaitNone(WAIT)) {
      return Outcome.refused("another cluster accepts no writes, and is rebuilt first");
    }
    Outcome added = membership.addLearner(endpoints, peerUrl);
    if (added.isDone()) {
      waitingSince.invalidate(peerUrl);
    }
    return added;
  }

  @Override
  public Outcome promote(List<MemberEndpoint> endpoints, MemberId learner) {
    return membership.promote(endpoints, learner);
  }

  @Override
  public Outcome remove(List<MemberEndpoint> endpoints, MemberId member) {
    return membership.remove(endpoints, member);
  }

  @Override
  public Outcome updatePeerUrl(List<MemberEndpoint> endpoints, MemberId member, URI peerUrl) {
    return membership.updatePeerUrl(endpoints, member, peerUrl);
  }

  @Override
  public Fact<Optional<String>> denial(MemberEndpoint member) {
    return membership.denial(member);
  }

  @Override
  public Outcome clearAlarm(List<MemberEndpoint> endpoints, Alarm alarm) {
    return membership.clearAlarm(endpoints, alarm);
  }

  @Override
  public Outcome moveLeader(MemberEndpoint leader, MemberId successor) {
    return membership.moveLeader(leader, successor);
  }

  @Override
  public Outcome enableDowngrade(List<MemberEndpoint> endpoints, String version) {
    return membership.enableDowngrade(endpoints, version);
  }

  @Override
  public Outcome cancelDowngrade(List<MemberEndpoint> endpoints) {
    return membership.cancelDowngrade(endpoints);
  }
}
