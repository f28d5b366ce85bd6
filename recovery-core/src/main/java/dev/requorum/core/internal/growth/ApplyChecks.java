package dev.requorum.core.internal.growth;

import dev.requorum.core.release.EtcdRelease;
import java.util.stream.Stream;

/**
 * Knows which checks of a user's rights a release of etcd makes when it applies an entry. Two
 * groups were added: in 3.5.28 and 3.6.9, and in 3.5.30 and 3.6.11. With authentication on, a
 * member with fewer checks can acknowledge a write that a member with more checks leaves out,
 * without an alarm.
 */
public final class ApplyChecks {

  private ApplyChecks() {}

  /** Whether members of these releases may apply the same entry differently. */
  public static boolean differ(Stream<EtcdRelease> releases) {
    return releases.map(ApplyChecks::groups).distinct().count() > 1;
  }

  private static int groups(EtcdRelease release) {
    return has(release, 28, 9) + has(release, 30, 11);
  }

  private static int has(EtcdRelease release, int patchOf35, int patchOf36) {
    boolean has =
        release.isOf(3, 5) ? release.atLeast(3, 5, patchOf35) : release.atLeast(3, 6, patchOf36);
    return has ? 1 : 0;
  }
}
