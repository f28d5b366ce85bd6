package dev.requorum.core.internal.fence;

import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.Elapsed;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RemovedMember;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Remembers where removed members ran. One that has not heard of its removal still gives the former
 * member list to a learner that asks, and the two may be a majority of that list.
 */
public record RemovedMembers(Observation seen, LastKnown known) {

  /** Adds the members that {@code before} had, and that are no longer known. */
  public LastKnown since(LastKnown before) {
    Stream<RemovedMember> added =
        before.members().stream()
            .filter(member -> known.member(member.id()).isEmpty())
            .flatMap(
                member ->
                    member
                        .node()
                        .map(node -> new RemovedMember(member.name(), node, leftBy(member)))
                        .stream());
    return known.withRemoved(Stream.concat(before.removed().stream(), added).toList());
  }

  private Instant leftBy(KnownMember member) {
    return MemberVolume.newClaim(member, seen.workload())
        .flatMap(VolumeView::made)
        .filter(seen.at()::isAfter)
        .orElse(seen.at());
  }

  /**
   * Forgets those that have ended. If only time shows that, one stays for the grace period, so that
   * a rebuild still waits for it if its node falls silent after all.
   */
  public LastKnown withoutEnded(RecoveryPolicy policy) {
    return known.withRemoved(known.removed().stream().filter(one -> stays(one, policy)).toList());
  }

  private boolean stays(RemovedMember member, RecoveryPolicy policy) {
    ProcessState state = new FormerProcesses(seen, known, policy).stateOf(member);
    return !(state instanceof ProcessState.Ended ended)
        || (ended.proof() == Proof.DELAY_OVER
            && !Elapsed.atLeast(policy.gracePeriod(), member.since(), seen.at()));
  }
}
