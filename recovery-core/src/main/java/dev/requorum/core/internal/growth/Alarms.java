package dev.requorum.core.internal.growth;

import static dev.requorum.core.internal.NextStep.act;
import static dev.requorum.core.internal.NextStep.hold;

import dev.requorum.core.Action;
import dev.requorum.core.Messages;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.quorum.DataComparison;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberStatus;
import java.util.List;
import java.util.Optional;

/**
 * Ends alarms that have no cause any more, and keeps the membership as it is while data may be
 * corrupt.
 *
 * <p>The alarm CORRUPT only says that members differ. It names one that differs from the leader, or
 * the id 0, so its member is never taken for the corrupt one. A new member copies the leader's
 * data, and could make a majority of wrong data. So none joins until all voters agree.
 */
record Alarms(GrowthContext context) {

  Optional<NextStep> removeLearner() {
    String why = "it may have copied corrupt data";
    boolean doubt =
        context.assessment.suspectsCorruption() || !context.record.differing().isEmpty();
    return context.ours.stream()
        .filter(member -> member.learner() && doubt)
        .findFirst()
        .map(one -> GrowthContext.replace(new Action.Remove(one.id()), one.podName(), why));
  }

  /** A rebuilt database keeps its old alarms, and etcd refuses writes while one is active. */
  Optional<NextStep> clearNeedless() {
    return context.assessment.alarms().stream().flatMap(one -> clear(one).stream()).findFirst();
  }

  private Optional<NextStep> clear(Alarm alarm) {
    Action clear = new Action.ClearAlarm(alarm);
    if (alarm.kind() == Alarm.Kind.CORRUPT && !isAlone()) {
      String message = "Clearing alarm CORRUPT, since all voters have the same data";
      return context.assessment.comparison().result() == DataComparison.Result.ALL_AGREE
          ? Optional.of(act(clear, Reason.CLEARING_ALARM, message))
          : Optional.empty();
    }
    String message =
        "Clearing alarm %s of former member %s".formatted(alarm.kind(), alarm.member());
    return context.members.stream().map(Member::id).noneMatch(alarm.member()::equals)
        ? Optional.of(act(clear, Reason.CLEARING_ALARM, message))
        : Optional.empty();
  }

  /** Says what the comparison of the voters shows, for as long as the alarm CORRUPT is on. */
  Optional<NextStep> awaitEqualData() {
    return context.assessment.suspectsCorruption()
        ? Optional.of(finding(context.assessment.comparison()))
        : Optional.empty();
  }

  private NextStep finding(DataComparison data) {
    if (isAlone()) {
      return hold(
          Reason.NO_MAJORITY,
          "etcd has raised the alarm CORRUPT, and there is no other voter to compare the data with. Delete nothing");
    }
    return switch (data.result()) {
      case MINORITY_DIFFERS ->
          hold(
              Reason.MEMBER_CORRUPT,
              "The data of %s differs from that of the majority. No member is added until all voters have the same data"
                  .formatted(String.join(", ", data.corrupt())));
      case NO_MAJORITY -> noMajority(data.compared(), data.voters().size());
      case INCOMPLETE, ALL_AGREE ->
          hold(
              Reason.COMPARING_MEMBERS,
              "etcd has raised the alarm CORRUPT. Waiting to compare the data of %s: %s"
                  .formatted(Messages.names(data.notCompared()), Words.quote(whyNotCompared())));
    };
  }

  static NextStep noMajority(List<String> compared, int voters) {
    return hold(
        Reason.NO_MAJORITY,
        "%s do not all have the same data, and no majority of the %d voters agrees. Delete nothing: it is unknown which data is right"
            .formatted(Messages.names(compared), voters));
  }

  private String whyNotCompared() {
    return context.assessment.voters().stream()
        .flatMap(voter -> whyNoHash(voter).stream())
        .findFirst()
        .orElse("");
  }

  private static Optional<String> whyNoHash(Voter voter) {
    return voter.isUp()
        ? voter.status().map(MemberStatus::hash).orElseThrow().why()
        : Optional.of(voter.detail());
  }

  private boolean isAlone() {
    return context.assessment.voters().size() == 1;
  }
}
