package dev.requorum.operator.round;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.Monitor;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Adds no members while another cluster is rebuilt, which accepts no writes. Their pods would start
 * at the same time, and delay its pods. {@code docs/assurance.md} says by how much.
 *
 * <p>No cluster waits for a rebuild that takes longer than 30 s, or that needs a human.
 */
final class RebuildsFirst implements Membership, TurnListener {

  private static final Duration LONGEST = Duration.ofSeconds(30);
  private static final int WAIT_SECONDS = 2;

  private final Membership membership;
  private final Cache<ClusterRef, Instant> rebuilt =
      CacheBuilder.newBuilder().expireAfterWrite(LONGEST).build();
  private final Monitor monitor = new Monitor();
  private final Monitor.Guard none = monitor.newGuard(this::isNoneRebuilt);

  RebuildsFirst(Membership membership) {
    this.membership = membership;
  }

  @Override
  public void decided(Observation seen, RecoveryRecord before, Decision decision) {
    ClusterRef cluster = seen.goal().cluster();
    monitor.enter();
    try {
      decision
          .next()
          .ongoing()
          .filter(incident -> incident.phase() == Phase.REBUILDING && !decision.blocked())
          .flatMap(Incident::startedAt)
          .filter(start -> seen.at().isBefore(start.plus(LONGEST)))
          .ifPresentOrElse(start -> rebuilt.put(cluster, start), () -> rebuilt.invalidate(cluster));
    } finally {
      monitor.leave();
    }
  }

  boolean isNoneRebuilt() {
    rebuilt.cleanUp();
    return rebuilt.size() == 0;
  }

  /** Waits for up to {@value #WAIT_SECONDS} s until no cluster is rebuilt, and is refused then. */
  @Override
  public Outcome addLearner(List<MemberEndpoint> endpoints, URI peerUrl) {
    if (!monitor.enterWhenUninterruptibly(none, WAIT_SECONDS, TimeUnit.SECONDS)) {
      return Outcome.refused("another cluster accepts no writes, and is rebuilt first");
    }
    monitor.leave();
    return membership.addLearner(endpoints, peerUrl);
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
