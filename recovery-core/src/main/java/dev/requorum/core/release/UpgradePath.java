package dev.requorum.core.release;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * Checks which etcd versions a cluster can change to.
 *
 * <p>etcd is upgraded by one minor version at a time. An upgrade ends when all members run the new
 * minor version; until then they may go back to the former one (etcd's guide upgrade_3_6,
 * "Rollback"). So the oldest version that a member runs decides. Afterwards it takes a {@linkplain
 * #downgradeFrom downgrade} to go back.
 *
 * <p>Before 3.6, members must run 3.5.32 or newer (guide upgrade_3_6). Before 3.5.26, they write
 * promoted learners as learners (etcd issues 19557, 20793) and removed members as members (20967)
 * into the store that 3.6 reads. 3.6.0 to 3.6.3 are not valid targets (20340). Before 3.7, members
 * must run 3.6.11 or newer (guide upgrade_3_7). Versions with a suffix are not checked.
 */
public final class UpgradePath {

  /**
   * The safe way to the next minor version.
   *
   * @param from the oldest patch release that can be upgraded
   * @param to the oldest patch release to upgrade to
   */
  private record Stage(EtcdRelease from, EtcdRelease to) {}

  private static final Map<Integer, Stage> BY_MINOR =
      Map.of(
          5, new Stage(release(5, 32), release(6, 4)),
          6, new Stage(release(6, 11), release(7, 0)));

  private UpgradePath() {}

  /**
   * Returns why the members cannot be brought to this version by restarts alone, and which one to
   * take instead; empty if they can, or if no version of them is known.
   *
   * @param running the versions that the members run, or ran last
   */
  public static Optional<String> refusal(EtcdRelease wanted, Collection<String> running) {
    return oldest(wanted, running).flatMap(oldest -> refusal(wanted, oldest));
  }

  /**
   * Returns the oldest running version if it takes etcd's downgrade to get from there to the wanted
   * one.
   */
  public static Optional<EtcdRelease> downgradeFrom(
      EtcdRelease wanted, Collection<String> running) {
    return oldest(wanted, running).filter(oldest -> wanted.minor() < oldest.minor());
  }

  /**
   * Returns why a downgrade cannot lead to this version, and which one to take instead; empty if it
   * can. A downgrade can be called off at any time, so the way up again must be safe.
   */
  public static Optional<String> downgradeRefusal(EtcdRelease wanted, EtcdRelease from) {
    Stage stage = stage(from.minor() - 1);
    if (wanted.minor() >= from.minor()) {
      return wanted.minor() == from.minor() && wanted.compareTo(stage.to()) >= 0
          ? Optional.empty()
          : Optional.of(
              "spec.version must be %s until the downgrade is called off, not %s"
                  .formatted(from, wanted));
    }
    return mustBe(
        from.compareTo(stage.to()) < 0 ? stage.to() : stage.from(), wanted, "downgrade", from);
  }

  private static Optional<EtcdRelease> oldest(EtcdRelease wanted, Collection<String> running) {
    return running.stream()
        .flatMap(version -> EtcdRelease.parse(version).stream())
        .filter(release -> release.suffix().isEmpty() && wanted.suffix().isEmpty())
        .min(Comparator.naturalOrder());
  }

  private static Optional<String> refusal(EtcdRelease wanted, EtcdRelease oldest) {
    if (wanted.minor() == oldest.minor()) {
      return Optional.empty();
    }
    if (wanted.minor() < oldest.minor()) {
      return Optional.of(
          "spec.version must not go back to %s: all members run %s or newer. Give that, or restore a backup into another cluster"
              .formatted(wanted, oldest));
    }
    Stage stage = stage(oldest.minor());
    EtcdRelease next = oldest.compareTo(stage.from()) < 0 ? stage.from() : stage.to();
    return mustBe(next, wanted, "upgrade", oldest);
  }

  private static Stage stage(int minor) {
    return BY_MINOR.getOrDefault(minor, new Stage(release(minor, 0), release(minor + 1, 0)));
  }

  private static Optional<String> mustBe(
      EtcdRelease next, EtcdRelease wanted, String change, EtcdRelease running) {
    return wanted.minor() == next.minor() && wanted.compareTo(next) >= 0
        ? Optional.empty()
        : Optional.of(
            "spec.version must be %s or a newer 3.%d first, not %s: no other %s is known to be safe for members that run %s"
                .formatted(next, next.minor(), wanted, change, running));
  }

  private static EtcdRelease release(int minor, int patch) {
    return new EtcdRelease(3, minor, patch, "");
  }
}
