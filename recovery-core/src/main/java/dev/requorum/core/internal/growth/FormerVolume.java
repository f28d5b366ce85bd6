package dev.requorum.core.internal.growth;

import static dev.requorum.core.internal.NextStep.act;
import static dev.requorum.core.internal.NextStep.hold;

import dev.requorum.core.Action;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.NextStep;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.Incident;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Clears the claim at an ordinal without a member. A new member that starts on old data takes over
 * the old identity. So the claim is deleted, unless the new member's directory on it is known to be
 * empty. Preconditions for the deletion:
 *
 * <ul>
 *   <li>a quorum confirmed the member list, and the member is not in it ({@link Growth});
 *   <li>all members answer, and a learner is to be added here;
 *   <li>no pod of that name exists;
 *   <li>the data loss of each incident that left a directory on it, or may have lost its volume,
 *       was acknowledged;
 *   <li>no unacknowledged incident passed this volume over although it had later writes ({@link
 *       dev.requorum.ports.record.RecoveryRecord#volumesToKeep}).
 * </ul>
 *
 * <p>A claim whose volume no node can mount is replaced instead ({@link LostVolumes}).
 */
record FormerVolume(GrowthContext context, String name) {

  /** Returns the step needed before a member is added here, if any. */
  Optional<NextStep> clear() {
    return inTheWay().or(() -> volume().filter(volume -> !isUnused(volume)).map(this::discard));
  }

  /**
   * Prepares the claim for a learner that was never seen. The learner may have run until a rebuild
   * stopped it and was then called off. It would then need this claim to continue under its id. So
   * if the claim's owner is unknown, the claim stays, and the learner is removed and added again.
   */
  Optional<NextStep> prepareFor(MemberId learner) {
    return inTheWay()
        .or(() -> volume().filter(volume -> !isOf(learner, volume)).map(v -> give(v, learner)));
  }

  private NextStep give(VolumeView volume, MemberId learner) {
    if (!isUnused(volume)) {
      String why = "claim %s may have other data".formatted(volume.claim());
      return GrowthContext.replace(new Action.Remove(learner), name, why);
    }
    VolumeMarks marks =
        new VolumeMarks(volume.marks().directory(), Optional.of(learner), volume.marks().kept());
    return act(
        new Action.MarkVolumes(List.of(new VolumeMark(name, volume.uid(), marks))),
        Reason.STARTING_LEARNER,
        "Giving claim %s to learner %s".formatted(volume.claim(), name));
  }

  private Optional<NextStep> inTheWay() {
    if (!context.workload.volumes().isKnown()) {
      return Optional.of(GrowthContext.unreadable("The volumes"));
    }
    Optional<String> pod = context.workload.pod(name).map(found -> "pod " + found.name());
    return pod.or(() -> context.workload.doomedClaim(name).map("claim "::concat))
        .map(what -> hold(Reason.DISCARDING_VOLUME, "Waiting for " + what + " to be deleted"));
  }

  private Optional<VolumeView> volume() {
    return context.workload.volume(name);
  }

  /** Whether no member ever started in the current data directory. */
  private boolean isUnused(VolumeView volume) {
    return isOfThisDirectory(volume) && volume.marks().member().isEmpty();
  }

  private boolean isOf(MemberId learner, VolumeView volume) {
    return isOfThisDirectory(volume) && volume.marks().member().equals(Optional.of(learner));
  }

  /** Only a restore writes marks that name a directory without a member. */
  private boolean isOfThisDirectory(VolumeView volume) {
    return context.known.dataDirectory().isPresent()
        && volume.marks().directory().equals(context.known.dataDirectory())
        && !volume.marks().kept().isEmpty();
  }

  private NextStep discard(VolumeView volume) {
    Optional<String> incident = notAcknowledged(volume);
    if (incident.isPresent() || context.record.volumesToKeep().contains(volume.uid())) {
      return hold(
          Reason.VOLUME_KEPT,
          "%s cannot be added: claim %s has data%s that may be lost elsewhere. Acknowledge the data loss, or put the volume aside"
              .formatted(
                  name, volume.claim(), incident.map(" from before incident "::concat).orElse("")));
    }
    return act(
        new Action.DiscardVolume(name, volume.uid()),
        Reason.DISCARDING_VOLUME,
        "Deleting claim %s, which has the data of a former member".formatted(volume.claim()));
  }

  /**
   * Returns the last unacknowledged incident whose data may be on this claim. A lost volume comes
   * back under a claim without marks.
   */
  private Optional<String> notAcknowledged(VolumeView volume) {
    Optional<String> named = context.seen.goal().acknowledgedIncident();
    Stream<String> lostHere =
        context
            .record
            .incidents()
            .filter(one -> one.dataLoss().isPresent() && mayHaveLost(one, volume))
            .map(Incident::id);
    return Stream.concat(lostHere, volume.marks().kept().stream().map(KeptDirectory::incident))
        .filter(incident -> !context.record.isAcknowledged(incident, named))
        .reduce((earlier, later) -> later);
  }

  /**
   * The name of a volume that was made by hand shows nothing. Keeping each of those would stop
   * every recovery from a backup on such storage, so that is done only for a lost new directory.
   */
  private boolean mayHaveLost(Incident incident, VolumeView volume) {
    boolean lostDirectoryHere =
        incident.hasLostDirectory() && incident.survivor().orElseThrow().name().equals(name);
    return lostDirectoryHere
        ? MemberVolume.mayBeOfAnotherClaim(volume)
        : MemberVolume.wasMadeForAnotherClaim(volume);
  }
}
