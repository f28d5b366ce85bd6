package dev.requorum.core.internal.move;

import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.record.LastKnown;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Joins the answers of the new and the old members to one view.
 *
 * <p>Old pods that start empty make a cluster with the same cluster id and the same member ids. So
 * ids prove nothing, and an old member counts only if its data continues what was seen.
 */
public record BothSides(EtcdView ours, EtcdView old, MoveRecord move, LastKnown known) {
  /** The names of the old members in whose place an etcd with other data answers. */
  List<String> strangers() {
    return old.answers().keySet().stream()
        .filter(
            name ->
                old.status(name)
                    .filter(status -> hasOtherData(status) || ignoresOurVoters(name))
                    .isPresent())
        .toList();
  }

  private boolean hasOtherData(MemberStatus status) {
    return !status.clusterId().equals(move.plan().clusterId())
        || known
            .member(status.id())
            .filter(last -> status.revision() < last.revision())
            .isPresent();
  }

  /** A member that was removed exits, so a voter that answers is still a member somewhere. */
  private boolean ignoresOurVoters(String name) {
    List<MemberId> voters =
        ours.answers().values().stream()
            .flatMap(answer -> answer.status().value().stream())
            .filter(status -> !status.learner())
            .map(MemberStatus::id)
            .filter(id -> known.member(id).isPresent() && !move.removing().equals(Optional.of(id)))
            .toList();
    return !voters.isEmpty()
        && old.answer(name)
            .flatMap(answer -> answer.membersAsKnown().value())
            .filter(listed -> listed.stream().map(Member::id).noneMatch(voters::contains))
            .isPresent();
  }

  /** Without the strangers, and without a member list that one of them may have confirmed. */
  public EtcdView joined() {
    List<String> strangers = strangers();
    Map<String, MemberAnswer> answers = new TreeMap<>(old.answers());
    strangers.forEach(answers::remove);
    answers.putAll(ours.answers());
    return new EtcdView(
        answers,
        (ours.linearizableMembers().isKnown() || !strangers.isEmpty() ? ours : old)
            .linearizableMembers());
  }

  /** Whether something answers at the client URL of this old member, even with a refusal. */
  boolean isAlive(String name) {
    return old.status(name).isPresent()
        || old.refusal(name).isPresent()
        || old.peersOnly(name).isPresent()
        || old.tlsFailure(name).isPresent();
  }
}
