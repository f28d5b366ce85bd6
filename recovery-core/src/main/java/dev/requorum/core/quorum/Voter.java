package dev.requorum.core.quorum;

import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.record.Missing;
import java.util.Optional;

/**
 * A voting member, as etcd and Kubernetes report it.
 *
 * @param name the name of its pod
 * @param status its own answer; empty if it gave none
 * @param whyMissing according to Kubernetes; present if and only if there is no answer
 */
public record Voter(
    MemberId id, String name, Optional<MemberStatus> status, Optional<WhyMissing> whyMissing) {

  public Voter {
    if (status.isPresent() == whyMissing.isPresent()) {
      throw new IllegalArgumentException("a voter either answers or is missing: " + id);
    }
  }

  public static Voter up(MemberId id, String name, MemberStatus status) {
    return new Voter(id, name, Optional.of(status), Optional.empty());
  }

  public static Voter missing(MemberId id, String name, WhyMissing why) {
    return new Voter(id, name, Optional.empty(), Optional.of(why));
  }

  public boolean isUp() {
    return status.isPresent();
  }

  public boolean isMissing(Missing kind) {
    return whyMissing.filter(why -> why.kind() == kind).isPresent();
  }

  /** See {@link WhyMissing#awaitsLeader}. */
  public boolean awaitsLeader() {
    return whyMissing.filter(WhyMissing::awaitsLeader).isPresent();
  }

  /** Whether its etcd is known to run: it answers clients, or only its peers. */
  public boolean runs() {
    return isUp() || awaitsLeader();
  }

  /** Whether it can vote. A voter that waits for a leader or is unreachable perhaps can. */
  public CanVote canVote() {
    if (isUp()) {
      return CanVote.YES;
    }
    return awaitsLeader() || isMissing(Missing.UNREACHABLE) ? CanVote.PERHAPS : CanVote.NO;
  }

  public String detail() {
    return whyMissing.map(WhyMissing::detail).orElse("answers");
  }
}
