package dev.requorum.ports.etcd;

import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Changes a cluster's membership, alarms and leadership. Each call is idempotent: if the change is
 * already made, it returns {@link Outcome.Done}. etcd's own refusals ("unhealthy cluster", "learner
 * is not in sync with leader") come back as {@link Outcome.Refused}, some of them only after a
 * retry. Any other error is a {@link dev.requorum.ports.PortFailure}. Each call returns within the
 * adapter's timeout, 3 s by default.
 */
public interface Membership {

  /** Adds a learner with this peer URL. Succeeds if a member already has that URL. */
  Outcome addLearner(List<MemberEndpoint> endpoints, URI peerUrl);

  /** Promotes a learner. Succeeds if it is already a voter. Refused if it is not listed. */
  Outcome promote(List<MemberEndpoint> endpoints, MemberId learner);

  /** Removes a member. Succeeds if it is not listed. */
  Outcome remove(List<MemberEndpoint> endpoints, MemberId member);

  /**
   * Sets a voter's only peer URL. Succeeds if it is already set. Refused if no such voter is
   * listed.
   */
  Outcome updatePeerUrl(List<MemberEndpoint> endpoints, MemberId member, URI peerUrl);

  /**
   * Asks only this member whether its etcd lets the operator change the membership. That needs no
   * quorum.
   *
   * @return why it does not; a known empty if it does
   */
  default Fact<Optional<String>> denial(MemberEndpoint member) {
    return Fact.known(Optional.empty());
  }

  /** Clears an alarm. Succeeds if it is not active. */
  Outcome clearAlarm(List<MemberEndpoint> endpoints, Alarm alarm);

  /**
   * Transfers leadership to another voter. Succeeds if the queried member reports that this voter
   * already leads. Writes continue, but a write at the moment of the transfer may fail.
   *
   * @param leader the only member that is queried; refused if it does not lead
   * @param successor refused if it is not a voter of the cluster
   */
  Outcome moveLeader(MemberEndpoint leader, MemberId successor);

  /**
   * Enables etcd's downgrade. Succeeds if one is enabled. Once etcd reaches all members, each
   * lowers its {@linkplain DowngradeStatus#storageVersion storage version}.
   *
   * @param version such as {@code 3.5}; refused unless it is one minor version below the cluster's
   */
  default Outcome enableDowngrade(List<MemberEndpoint> endpoints, String version) {
    return Outcome.refused("this adapter cannot enable a downgrade");
  }

  /**
   * Cancels etcd's downgrade. Succeeds if none is enabled. etcd 3.6 hides a failure, so check
   * {@link MemberStatus#downgrade} afterwards. If all members run the newer version, they raise
   * their storage version again.
   */
  default Outcome cancelDowngrade(List<MemberEndpoint> endpoints) {
    return Outcome.refused("this adapter cannot cancel a downgrade");
  }
}
