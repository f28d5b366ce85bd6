package dev.requorum.core.internal.downgrade;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.downgrade.DowngradeStep.Cancel;
import dev.requorum.core.internal.downgrade.DowngradeStep.Enable;
import dev.requorum.core.internal.downgrade.DowngradeStep.Finish;
import dev.requorum.core.internal.downgrade.DowngradeStep.SetVersion;
import dev.requorum.core.internal.downgrade.DowngradeStep.Wait;
import dev.requorum.core.internal.growth.TemplateChange;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.kubernetes.DowngradeMark;
import dev.requorum.ports.kubernetes.StatefulSetView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides the next step of a downgrade: a backup, etcd's own downgrade, the older image in the pod
 * template, and a backup of the older version. The recovery engine restarts the members.
 *
 * <p>The newer version starts on all data and backups, and the older one does not. So the template
 * gets the newer version back whenever the cluster may need it, and the downgrade begins again
 * later.
 *
 * @param newer the minor version from which the members go back
 */
public record Downgrade(Turn turn, StatefulSetView set, DowngradeMark mark, int newer) {

  /** Empty unless the StatefulSet was seen with the mark of a downgrade. */
  public static Optional<Downgrade> of(Turn turn) {
    Optional<StatefulSetView> set =
        turn.observation().workload().statefulSet().value().flatMap(found -> found);
    Optional<DowngradeMark> mark = set.flatMap(StatefulSetView::downgrade);
    return mark.flatMap(one -> EtcdRelease.parse(one.from()))
        .map(from -> new Downgrade(turn, set.orElseThrow(), mark.orElseThrow(), from.minor()));
  }

  /**
   * Whether to cancel etcd's downgrade in a cluster without a mark. A backup that was made during a
   * downgrade enables it in each cluster that is restored from it, which begins with one voter.
   */
  public static boolean isLeftOver(Turn turn) {
    MemberVersions members = new MemberVersions(turn);
    return turn.observation().workload().statefulSet().isKnown()
        && serves(turn)
        && (members.mayKeepLearnerOut()
            || (members.anySaysEnabled() && turn.assessment().voters().size() == 1));
  }

  /**
   * Whether the downgrade waits for its first backup, or for one that the older version can
   * restore.
   */
  public boolean needsBackup(BackupRecord backups) {
    return hasOlderTemplate()
        ? members().allRun(older())
            && backups
                .newest()
                .filter(one -> !MemberVersions.isOf(newer, one.etcdVersion()))
                .isEmpty()
        : !isPostponed()
            && backups
                .newest()
                .filter(one -> !one.backup().takenAt().isBefore(mark.notBefore()))
                .isEmpty();
  }

  /**
   * Returns the next step.
   *
   * @param wanted the tag that the owner asks for; empty while the manifest is refused
   * @param backups empty if the cluster has none set up
   * @param pause for how long the template keeps the newer version after it needed it back
   */
  public DowngradeStep next(
      Optional<String> wanted, Optional<BackupRecord> backups, Duration pause) {
    Optional<String> up = wanted.filter(one -> MemberVersions.isOf(newer, one));
    Optional<String> down = wanted.filter(one -> MemberVersions.isOf(older(), one));
    Optional<String> need = hasOlderTemplate() ? needForNewer() : Optional.empty();
    if (need.isPresent()) {
      var later =
          new DowngradeMark(
              mark.from(), turn.observation().at().plus(pause), mark.provenTemplate());
      return new SetVersion(
          mark.from(),
          later,
          "Returning to etcd %s for now, since %s".formatted(mark.from(), need.get()));
    }
    if (up.isPresent() && canChangeTo(up.get())) {
      return new SetVersion(
          up.get(),
          new DowngradeMark(up.get(), mark.notBefore(), mark.provenTemplate()),
          "Calling the downgrade off");
    }
    if (down.isPresent() && hasOlderTemplate() && canChangeTo(down.get())) {
      return restartWith(down.get(), mark);
    }
    boolean unwanted = !hasOlderTemplate() && (up.isPresent() || isPostponed());
    if (serves(turn)
        && (members().mayKeepLearnerOut() || (unwanted && members().anySaysEnabled()))) {
      return new Cancel("Canceling etcd's downgrade, since no member can join while it is enabled");
    }
    if (turn.decision().reason() != Reason.AS_DESIRED) {
      return new Wait("The downgrade waits until all members are healthy and up to date");
    }
    if (up.isPresent()) {
      return finishWith(newer);
    }
    return down.map(one -> goDown(one, backups))
        .orElse(new Wait("The downgrade waits until the manifest is corrected"));
  }

  private Optional<String> needForNewer() {
    if (isRebuilding(turn) || turn.decision().reason() == Reason.TEMPLATE_CHANGED) {
      return Optional.of("the cluster has to be rebuilt");
    }
    if (turn.assessment().verdict() == Verdict.LOST
        && turn.observation().workload().pods().value().orElse(List.of()).stream()
            .anyMatch(pod -> pod.lastingTrouble().isPresent())) {
      return Optional.of("the quorum is lost, and a member does not start");
    }
    // Only etcd's downgrade or a member of the older version keeps the storage version low.
    boolean rises =
        members().anyStores(newer) || (members().allRun(newer) && members().anySaysDisabled());
    return rises ? Optional.of("etcd's downgrade was canceled") : Optional.empty();
  }

  private DowngradeStep goDown(String wanted, Optional<BackupRecord> backups) {
    if (backups.filter(this::needsBackup).isPresent()) {
      return new Wait(
          "The downgrade waits for a backup of etcd %s. See condition BackedUp".formatted(tag()));
    }
    if (hasOlderTemplate()) {
      return finishWith(older());
    }
    if (isPostponed()) {
      return new Wait(
          "The cluster needed etcd %s again, so the downgrade waits until %s"
              .formatted(tag(), mark.notBefore()));
    }
    if (members().anySaysDisabled()) {
      return members().allStore(newer)
          ? new Enable("3." + older(), "Enabling etcd's downgrade to 3." + older())
          : awaitStorage(newer);
    }
    var proven = new DowngradeMark(mark.from(), mark.notBefore(), set.templateDigest());
    return members().allStore(older()) ? restartWith(wanted, proven) : awaitStorage(older());
  }

  private static DowngradeStep restartWith(String wanted, DowngradeMark next) {
    return new SetVersion(wanted, next, "Restarting the members with etcd " + wanted);
  }

  private DowngradeStep finishWith(int minor) {
    if (!members().allRun(minor)) {
      return new Wait("Waiting until all members run etcd 3." + minor);
    }
    return members().allStore(minor)
        ? new Finish("All members run etcd 3." + minor)
        : awaitStorage(minor);
  }

  private static DowngradeStep awaitStorage(int minor) {
    return new Wait("Waiting until all members report the storage version 3." + minor);
  }

  private boolean canChangeTo(String wanted) {
    return !wanted.equals(tag())
        && !isRebuilding(turn)
        && !TemplateChange.waits(turn.observation(), turn.assessment());
  }

  private static boolean serves(Turn turn) {
    return turn.assessment().verdict() == Verdict.QUORATE && !isRebuilding(turn);
  }

  private static boolean isRebuilding(Turn turn) {
    return Incidents.rebuilding(turn.record()).isPresent();
  }

  private boolean isPostponed() {
    return turn.observation().at().isBefore(mark.notBefore());
  }

  private boolean hasOlderTemplate() {
    return MemberVersions.isOf(older(), tag());
  }

  private String tag() {
    return set.imageTag().orElse("");
  }

  private int older() {
    return newer - 1;
  }

  private MemberVersions members() {
    return new MemberVersions(turn);
  }
}
