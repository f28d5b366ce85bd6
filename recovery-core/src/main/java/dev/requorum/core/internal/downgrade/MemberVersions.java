package dev.requorum.core.internal.downgrade;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.etcd.DowngradeStatus;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.PodView;
import java.util.List;
import java.util.stream.Stream;

/** What the members said about their versions in a turn. */
record MemberVersions(Turn turn) {

  static boolean isOf(int minor, String version) {
    return EtcdRelease.parse(version).filter(release -> release.minor() == minor).isPresent();
  }

  /**
   * Whether a quorum confirmed the member list, and each member is a voter that runs this minor
   * version.
   */
  boolean allRun(int minor) {
    List<Member> listed = listed();
    return !listed.isEmpty()
        && answers().filter(one -> isOf(minor, one.version())).count() == listed.size();
  }

  boolean allStore(int minor) {
    return answers().allMatch(one -> stores(minor, one));
  }

  boolean anyStores(int minor) {
    return answers().anyMatch(one -> stores(minor, one));
  }

  private static boolean stores(int minor, MemberStatus member) {
    return isOf(
        minor, member.downgrade().map(DowngradeStatus::storageVersion).orElse(member.version()));
  }

  boolean anySaysEnabled() {
    return downgrades().anyMatch(DowngradeStatus::enabled);
  }

  boolean anySaysDisabled() {
    return downgrades().anyMatch(one -> !one.enabled());
  }

  /**
   * Whether etcd's downgrade may keep a learner from joining. Members of 3.5 do not tell whether it
   * is enabled, so a learner that exits is the only sign there.
   */
  boolean mayKeepLearnerOut() {
    return listed().stream()
        .filter(one -> one.learner() && one.name().isEmpty())
        .anyMatch(learner -> anySaysEnabled() || (!anySaysDisabled() && hasCrashed(learner)));
  }

  private boolean hasCrashed(Member learner) {
    return turn.observation()
        .workload()
        .pod(learner.podName())
        .filter(PodView::hasCrashed)
        .isPresent();
  }

  private List<Member> listed() {
    return turn.assessment().members().orElse(List.of());
  }

  private Stream<DowngradeStatus> downgrades() {
    return answers().flatMap(one -> one.downgrade().stream());
  }

  private Stream<MemberStatus> answers() {
    return turn.assessment().up().stream().flatMap(voter -> voter.status().stream());
  }
}
