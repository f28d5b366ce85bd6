package dev.requorum.core.database;

import dev.requorum.core.release.EtcdRelease;
import java.util.Collection;
import java.util.Optional;

/**
 * A version of etcd on which a defragmentation is only worth its risk if the database is full.
 *
 * <p>From etcd's changelogs: a member that receives a snapshot during a defragmentation can corrupt
 * its data before 3.5.23 (etcd pull request 20653) and 3.6.5 (20650). Before 3.5.17, a member also
 * panics if a defragmentation fails (18842). A pre-release is assumed to lack the changes of its
 * release. No defect is assumed of a version that is not a release.
 *
 * @param fixedIn the oldest release of the same minor version without a known defect
 */
public record DefragmentationDefect(String version, String fixedIn) {

  /** The defect of the oldest member that has one. */
  public static Optional<DefragmentationDefect> among(Collection<String> versions) {
    return versions.stream()
        .flatMap(version -> EtcdRelease.parse(version).stream())
        .sorted()
        .flatMap(release -> of(release).stream())
        .findFirst();
  }

  private static Optional<DefragmentationDefect> of(EtcdRelease release) {
    boolean of36 = release.isOf(3, 6);
    EtcdRelease fixed = of36 ? new EtcdRelease(3, 6, 5, "") : new EtcdRelease(3, 5, 23, "");
    return release.compareTo(fixed) < 0
        ? Optional.of(new DefragmentationDefect(release.toString(), fixed.toString()))
        : Optional.empty();
  }

  /** One sentence for the owner of the cluster. */
  public String advice() {
    return "Upgrade to etcd %s or newer: %s is only defragmented when it is full, because that can corrupt it."
        .formatted(fixedIn, version);
  }
}
