package dev.requorum.ports.record;

import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A member as it was last seen while the cluster had a quorum.
 *
 * @param name the pod's name
 * @param volumeUid the claim that held its data when it was last seen healthy; for a learner that
 *     never answered, the claim that its etcd was first started on with a ticket
 * @param node the node that its pod was last on, with a quorum or without
 * @param revision the newest revision it had; 0 if it was never seen
 * @param seenAt when it last answered; empty for a voter that has only answered as a learner
 * @param strandedSince since when its volume has been out of reach: no node can mount it, or a node
 *     can but does not find it; empty otherwise
 */
public record KnownMember(
    MemberId id,
    String name,
    boolean learner,
    Optional<String> volumeUid,
    Optional<String> node,
    long revision,
    Optional<Instant> seenAt,
    Optional<Instant> strandedSince) {

  /** Creates a member whose volume is not stranded. */
  public KnownMember(
      MemberId id,
      String name,
      boolean learner,
      Optional<String> volumeUid,
      Optional<String> node,
      long revision,
      Optional<Instant> seenAt) {
    this(id, name, learner, volumeUid, node, revision, seenAt, Optional.empty());
  }

  /** Returns a copy with another node. */
  public KnownMember on(Optional<String> nextNode) {
    return new KnownMember(id, name, learner, volumeUid, nextNode, revision, seenAt, strandedSince);
  }

  public KnownMember onVolume(Optional<String> uid) {
    return new KnownMember(id, name, learner, uid, node, revision, seenAt);
  }

  /** Returns a copy with another revision. */
  public KnownMember at(long nextRevision) {
    return new KnownMember(id, name, learner, volumeUid, node, nextRevision, seenAt, strandedSince);
  }

  /** Returns a member list entry without peer URLs. */
  public Member asMember() {
    return new Member(id, name, List.of(), learner);
  }
}
