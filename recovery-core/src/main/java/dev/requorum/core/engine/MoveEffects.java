package dev.requorum.core.engine;

import dev.requorum.core.Action;
import dev.requorum.core.Observation;
import dev.requorum.core.internal.move.MoveLook;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.Membership;
import java.util.Map;
import java.util.Optional;

/**
 * Carries out what a turn of a move decided. Old and new members take different logins, so it asks
 * only one voter: the leader, if that answers.
 */
record MoveEffects(Ports ports, SourceObserver observer, MoveLook look) {
  Optional<Turn.Trouble> act(Action action) {
    if (!(action instanceof Action.AddLearner
        || action instanceof Action.Promote
        || action instanceof Action.Remove
        || action instanceof Action.MoveLeader)) {
      return new Effects(ports).act(look.seen(), look.assessment(), action).trouble();
    }
    Assessment quorum = look.assessment();
    MemberAnswer voter =
        quorum
            .leader()
            .flatMap(quorum::voter)
            .or(() -> quorum.up().stream().findFirst())
            .flatMap(one -> look.seen().etcd().answer(one.name()))
            .orElse(null);
    if (voter == null) {
      return Optional.of(new Turn.Trouble(false, "no voter answers"));
    }
    if (look.isOurs(voter.endpoint().name())) {
      return through(ports.membership(), voter, action);
    }
    Fact<MemberEndpoint> checked = observer.forChange(voter.endpoint());
    return checked
        .why()
        .map(why -> new Turn.Trouble(true, why))
        .or(
            () ->
                through(
                    observer.source().membership(),
                    new MemberAnswer(
                        checked.value().orElseThrow(), voter.status(), voter.membersAsKnown()),
                    action));
  }

  private Optional<Turn.Trouble> through(Membership membership, MemberAnswer voter, Action action) {
    Observation seen = look.seen();
    EtcdView alone =
        new EtcdView(Map.of(voter.endpoint().name(), voter), seen.etcd().linearizableMembers());
    Ports side =
        new Ports(
            ports.workload(),
            ports.probe(),
            membership,
            ports.restoration(),
            ports.records(),
            ports.announcer(),
            ports.clock());
    return new Effects(side)
        .act(
            seen.with(seen.at(), alone),
            look.assessment(),
            action instanceof Action.MoveLeader move
                ? new Action.MoveLeader(voter.endpoint(), move.successor())
                : action)
        .trouble();
  }
}
