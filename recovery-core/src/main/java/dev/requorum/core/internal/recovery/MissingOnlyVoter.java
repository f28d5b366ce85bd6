package dev.requorum.core.internal.recovery;

import static dev.requorum.core.internal.NextStep.hold;

import dev.requorum.core.disk.DiskWords;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Missing;
import java.util.Optional;

/** Says what to do when the only voter is missing, and there is nothing to recover from. */
record MissingOnlyVoter(Situation now) {

  NextStep withoutIncident() {
    return awaitsLearner().map(wait -> wait.blockedIf(true)).orElseGet(this::onlyMember);
  }

  NextStep duringScaleOut() {
    return awaitsLearner().orElseGet(this::survivorMissing);
  }

  /** The only voter on record would elect itself, unless its learner was promoted unseen. */
  private Optional<NextStep> awaitsLearner() {
    Voter only = now.assessment().voters().get(0);
    return now.known().members().stream()
        .filter(member -> member.learner() && only.awaitsLeader())
        .findFirst()
        .map(
            learner ->
                hold(
                    Reason.SINGLE_MEMBER,
                    "%s sees no leader, and needs the vote of %s if that was promoted. Make its pod run. If its log blames the data, put its volume aside"
                        .formatted(only.name(), learner.name())));
  }

  /** No other member has its data, so there is nothing to recover from. */
  private NextStep onlyMember() {
    Voter member = now.assessment().voters().get(0);
    if (now.disks().isDamaged(member.id())) {
      String disk = DiskWords.state(now.disks().of(member.id()).orElseThrow());
      return NextStep.block(
          Reason.SINGLE_MEMBER,
          "The disk of %s, the only member, %s. Restore it from a backup"
              .formatted(member.name(), disk));
    }
    String state =
        member.isMissing(Missing.GONE)
            ? "lost its data: %s. Restore it from a backup".formatted(member.detail())
            : "does not run, but has its volume: %s. Correct what keeps it from starting"
                .formatted(member.detail());
    return NextStep.block(Reason.SINGLE_MEMBER, member.name() + ", the only member, " + state);
  }

  /** The survivor is gone, or restarts, before another member has its data. */
  private NextStep survivorMissing() {
    Voter survivor = now.assessment().missing().get(0);
    String original = now.incident().dataLoss().flatMap(DataLoss::original).orElse("unknown");
    String message =
        "The survivor, the only member so far, is missing: %s. Its data from before the rebuild: %s"
            .formatted(survivor.detail(), original);
    return hold(Reason.SINGLE_MEMBER, message).blockedIf(survivor.isMissing(Missing.GONE));
  }
}
