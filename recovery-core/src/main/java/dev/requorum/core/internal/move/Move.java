package dev.requorum.core.internal.move;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Messages;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.fence.LastCheck;
import dev.requorum.core.internal.growth.HashChecks;
import dev.requorum.core.internal.growth.OwnMembers;
import dev.requorum.core.internal.growth.StoppedVoters;
import dev.requorum.core.internal.growth.UnstartedPod;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.incident.LastKnownUpdate;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.move.OldMember;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Decides one turn of a move that is under way. A pure function of its arguments. */
public record Move(MoveLook look, RecoveryRecord stored, RecoveryPolicy policy) {
  /** The caller stores the record of the decision, then that of the move, and then acts. */
  public record Next(Decision decision, MoveRecord move, List<String> commands) {}

  public Next decide() {
    Next next = unchecked();
    return new LastCheck(look.seen(), look.assessment(), stored, policy)
        .objection(next.decision())
        .map(block -> block.decided(withNodesOfNow(), policy.incidentInterval(), List.of()))
        .map(blocked -> new Next(blocked, look.sides().move(), List.of()))
        .orElse(next);
  }

  private Next unchecked() {
    MoveRecord move = look.sides().move().withLostAt(Optional.empty());
    Optional<MoveStep> doubt =
        NextStep.first(
            () -> OldAddresses.forbidden(move.members(), look.goal()).map(MoveStep::refusing),
            this::stranger,
            () ->
                look.assessment().members().isEmpty()
                    ? Optional.of(new LostQuorum(look).next())
                    : removedByOthers());
    if (doubt.isPresent()) {
      return next(doubt.get(), withNodesOfNow(), move);
    }
    RecoveryRecord record = withMembersOfNow();
    List<OldMember> old = oldMembers();
    MoveStep step =
        move.members().containsAll(old)
            ? step(record)
            : MoveStep.waiting("An old member has joined");
    return next(step, record, move.withMembers(old));
  }

  /** The revision at which all voters are to be compared in this turn; empty if that is not due. */
  public OptionalLong revisionToCompare(Next decided) {
    return decided.decision().action() instanceof Action.None
        ? new EqualData(look, stored).due()
        : OptionalLong.empty();
  }

  /** Adds the result of that comparison to the record. The next turn decides on it. */
  public Next compared(Next decided, Map<MemberId, DataHash> hashes) {
    Decision wait = decided.decision();
    Observation seen = look.seen().withHashes(Optional.of(hashes));
    RecoveryRecord record = new HashChecks(seen, look.assessment(), wait.next()).noted();
    NextStep step = new NextStep(wait.action(), wait.reason(), wait.message(), wait.blocked());
    return new Next(
        step.decided(record, Situation.AT_ONCE, List.of()), decided.move(), decided.commands());
  }

  private Next next(MoveStep wanted, RecoveryRecord record, MoveRecord before) {
    MoveRecord move = wanted.note().apply(before);
    NextStep step =
        wanted.step().waits()
            ? StoppedVoters.runLastKnown(look.seen(), record.lastKnown())
                .or(() -> UnstartedPod.makeAnew(look.seen(), record.lastKnown()))
                .orElse(wanted.step())
            : wanted.step();
    Duration recheck =
        step.waits() && move.equals(look.sides().move())
            ? policy.incidentInterval()
            : Situation.AT_ONCE;
    return new Next(
        step.decided(record, recheck, List.of()),
        move,
        step.waits() ? wanted.commands() : List.of());
  }

  private MoveStep step(RecoveryRecord record) {
    if (look.old().isEmpty()) {
      return MoveStep.ending(MoveRecord.Phase.MOVED_IN);
    }
    WorkloadView workload = look.seen().workload();
    Optional<String> unreadable =
        Words.unreadable(
            "Kubernetes",
            workload.statefulSet(),
            workload.pods(),
            workload.volumes(),
            look.selectors(),
            look.set());
    if (unreadable.isPresent()) {
      return MoveStep.of(NextStep.hold(Reason.EVIDENCE_INCOMPLETE, unreadable.get()));
    }
    if (workload.statefulSet().value().orElseThrow().isEmpty()) {
      return MoveStep.waiting("Waiting for the StatefulSet of the new members");
    }
    OwnMembers own = new OwnMembers(look.seen(), look.assessment(), record, policy);
    Departures departures = new Departures(look);
    return look.goal().goesBack()
        ? new WayBack(look, own, departures).next()
        : new WayIn(look, own, departures, new EqualData(look, record)).next();
  }

  private Optional<MoveStep> stranger() {
    return Optional.of(look.sides().strangers())
        .filter(names -> !names.isEmpty())
        .map(
            names ->
                MoveStep.of(
                    NextStep.block(
                        Reason.SOURCE_DIVERGED,
                        "An etcd with other data answers in the place of %s, perhaps after a start on an empty disk. No member is added or removed while it runs"
                            .formatted(Messages.names(names)))));
  }

  /**
   * The claims of such members may have the last data, so the record keeps them until a human
   * decides.
   */
  private Optional<MoveStep> removedByOthers() {
    List<MemberId> expected =
        Stream.concat(look.ours().stream().map(Member::id), look.sides().move().removing().stream())
            .toList();
    List<KnownMember> removed =
        stored.lastKnown().members().stream()
            .filter(one -> look.isOurs(one.name()) && !expected.contains(one.id()))
            .toList();
    String subject = "removed " + removed.stream().map(KnownMember::id).toList();
    if (removed.isEmpty() || look.isApproved(subject)) {
      return Optional.empty();
    }
    String message =
        "The source no longer lists %s, which the operator did not remove. A helm upgrade of Bitnami's chart does that"
            .formatted(Messages.names(removed.stream().map(KnownMember::name).sorted().toList()));
    List<String> services = look.ours().isEmpty() ? look.pointingServicesBack() : List.of();
    return Optional.of(
        MoveStep.of(NextStep.block(Reason.MEMBERS_REMOVED, message))
            .typing(Stream.concat(services.stream(), Stream.of(look.approval(subject))).toList()));
  }

  private RecoveryRecord withNodesOfNow() {
    return stored.withLastKnown(LastKnownUpdate.withNodes(look.seen(), stored.lastKnown()));
  }

  /** The cluster counts as bootstrapped from the start, so that no member ever begins a new one. */
  private RecoveryRecord withMembersOfNow() {
    LastKnown before =
        stored.lastKnown().bootstrapped()
            ? LastKnownUpdate.withoutEnded(look.seen(), stored.lastKnown(), policy)
            : new LastKnown(true, Optional.empty(), List.of());
    return (stored.ongoing().isPresent() ? Incidents.forget(stored) : stored)
        .withLastKnown(
            LastKnownUpdate.after(
                look.seen(), look.assessment(), before, policy.lastKnownInterval()));
  }

  private List<OldMember> oldMembers() {
    return look.old().stream()
        .flatMap(
            member ->
                Stream.concat(look.sides().move().members().stream(), look.listed().stream())
                    .filter(one -> one.id().equals(member.id()))
                    .limit(1))
        .toList();
  }
}
