package dev.requorum.core.internal.plan;

import dev.requorum.core.internal.account.Words;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.Vocabulary;
import dev.requorum.ports.record.Strategy;
import java.util.Optional;

/**
 * Chooses a strategy for the survivor's etcd release: the requested one if it has no known defect,
 * otherwise the other one. The default is a restore.
 *
 * <p>From etcd's changelogs: {@code etcdutl snapshot restore} takes {@code --bump-revision} and
 * {@code --mark-compacted} since 3.5.10 (etcd pull request 16165) and 3.6.0 (16029); 3.4 has no
 * etcdutl. {@code --force-new-cluster} removes all other members since 3.5.22 (20339) and 3.6.1
 * (20071), and learners, too, since 3.5.25 and 3.6.6 (20896). A pre-release is assumed to lack the
 * changes of its release. Nothing is known about other versions.
 *
 * @param strategy empty if both have a known defect, or if the version is unknown and
 *     ForceNewCluster was not requested
 * @param why why it is not the requested one, or why there is none; else empty
 */
public record StrategyChoice(Optional<Strategy> strategy, String why) {

  /** Which members are learners, which {@code --force-new-cluster} can fail on. */
  enum Learners {
    NONE,
    /** A member list has a learner. */
    OTHERS,
    /** The survivor was promoted, and may still be a learner in its own data. */
    PERHAPS_THE_SURVIVOR
  }

  /**
   * Chooses the strategy.
   *
   * @param version as the survivor reports it, or the tag of its image if it cannot be asked
   */
  static StrategyChoice of(
      String version, Optional<Strategy> asked, Learners learners, Vocabulary words) {
    Optional<EtcdRelease> release = EtcdRelease.parse(version);
    boolean asksForForce = asked.equals(Optional.of(Strategy.FORCE_NEW_CLUSTER));
    Optional<String> noForce =
        learners == Learners.PERHAPS_THE_SURVIVOR
            ? Optional.of(
                "the survivor may not know of its promotion, and a learner cannot be forced")
            : release.flatMap(etcd -> whyNotForce(version, etcd, learners == Learners.OTHERS));
    if (asksForForce && noForce.isEmpty()) {
      return new StrategyChoice(Optional.of(Strategy.FORCE_NEW_CLUSTER), "");
    }
    if (release.isEmpty()) {
      String advice =
          ". If --force-new-cluster is safe with it, set %sstrategy to ForceNewCluster"
              .formatted(words.settings());
      return new StrategyChoice(
          Optional.empty(),
          "\"%s\" is not an etcd release such as 3.6.1%s"
              .formatted(version, noForce.map(", and "::concat).orElse(advice)));
    }
    Optional<String> noRestore = whyNotRestore(version, release.get());
    if (noRestore.isEmpty()) {
      return new StrategyChoice(Optional.of(Strategy.RESTORE), asksForForce ? noForce.get() : "");
    }
    return noForce.isEmpty()
        ? new StrategyChoice(Optional.of(Strategy.FORCE_NEW_CLUSTER), noRestore.get())
        : new StrategyChoice(Optional.empty(), noRestore.get() + ", and " + noForce.get());
  }

  /** A copy of files on which etcd does not run would not start either. */
  static StrategyChoice ofStoppedMember(String version, Optional<Strategy> asked) {
    StrategyChoice restore = ofBackup(version);
    return restore.strategy().isPresent() && asked.equals(Optional.of(Strategy.FORCE_NEW_CLUSTER))
        ? new StrategyChoice(
            restore.strategy(), "etcd does not run on the data of the survivor as it is")
        : restore;
  }

  /** Clients may have seen revisions that no volume has, and only a restore passes them. */
  static StrategyChoice ofDifferentMoments(String version) {
    StrategyChoice restore = ofBackup(version);
    return restore.strategy().isPresent()
        ? new StrategyChoice(restore.strategy(), Words.DIFFERENT_MOMENTS)
        : restore;
  }

  /** A backup is a snapshot, which can only be restored. */
  static StrategyChoice ofBackup(String version) {
    Optional<String> why =
        EtcdRelease.parse(version)
            .map(release -> whyNotRestore(version, release))
            .orElseGet(() -> Optional.of("\"%s\" is not an etcd release".formatted(version)));
    return new StrategyChoice(
        why.isEmpty() ? Optional.of(Strategy.RESTORE) : Optional.empty(), why.orElse(""));
  }

  private static Optional<String> whyNotRestore(String version, EtcdRelease etcd) {
    boolean bumps = etcd.atLeast(3, 6, 0) || (etcd.isOf(3, 5) && etcd.atLeast(3, 5, 10));
    return bumps
        ? Optional.empty()
        : Optional.of(
            "etcd %s cannot raise the revision in a restore (3.5.10 and newer can)"
                .formatted(version));
  }

  private static Optional<String> whyNotForce(String version, EtcdRelease etcd, boolean learners) {
    if (etcd.before(3, 5, 22) || etcd.before(3, 6, 1)) {
      return Optional.of(
          "etcd %s can keep former members after --force-new-cluster (fixed in 3.5.22 and 3.6.1)"
              .formatted(version));
    }
    boolean leavesLearners = etcd.before(3, 5, 25) || etcd.before(3, 6, 6);
    return learners && leavesLearners
        ? Optional.of(
            "etcd %s keeps learners after --force-new-cluster (fixed in 3.5.25 and 3.6.6)"
                .formatted(version))
        : Optional.empty();
  }
}
