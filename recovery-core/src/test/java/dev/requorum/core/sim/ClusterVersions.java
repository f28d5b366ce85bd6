package dev.requorum.core.sim;

import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.DowngradeStatus;
import dev.requorum.ports.kubernetes.DowngradeMark;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The minor version that etcd's members agree on, its downgrade, and the owner who asks for one.
 */
final class ClusterVersions {

  static final int NEWER = 6;
  static final int OLDER = 5;

  /** A member that joins skips the changes with lower numbers, as it does with a snapshot. */
  record Agreed(int number, int minor, boolean downgrading) {
    static final Agreed FIRST = new Agreed(0, NEWER, false);
  }

  /** How often a leader looks at the versions of the members, in seconds. */
  private static final int INTERVAL = 4;

  /** The minor version in the manifest; empty until a story changes it. */
  Optional<Integer> wanted = Optional.empty();

  /** What the status says about the downgrade. */
  Optional<String> said = Optional.empty();

  private final World world;
  private int changes;
  private int seconds;

  ClusterVersions(World world) {
    this.world = world;
  }

  static String release(int minor) {
    return minor == OLDER ? "3.5.36" : "3.6.16";
  }

  static String tag(int minor) {
    return "v" + release(minor);
  }

  static Optional<DowngradeStatus> status(Etcd member) {
    return Optional.of(
            new DowngradeStatus(
                member.data.agreed.downgrading(), "3." + member.data.storage + ".0"))
        .filter(any -> member.minor() == NEWER);
  }

  /** What the operator writes into the StatefulSet before its turns. */
  void followManifest(int minor, Instant now) {
    ControlPlane kube = world.kube;
    if (kube.downgrade.isEmpty()
        && world.rebuilding().isEmpty()
        && minor != kube.template.minor()) {
      if (minor == OLDER) {
        kube.downgrade = Optional.of(DowngradeMark.beginning(kube.imageTag, now));
      } else {
        kube.setImageTag(tag(minor));
      }
    }
  }

  void second() {
    if (changes == 0) {
      return;
    }
    world
        .running()
        .filter(one -> !one.hangs)
        .forEach(one -> one.data.storage = one.data.agreed.minor());
    world.running().filter(one -> !one.data.opensWith(one.minor())).forEach(world.etcd::kill);
    if (++seconds % INTERVAL == 0) {
      world.leaders().forEach(this::monitor);
    }
  }

  /** A leader changes nothing unless it reaches all members, including learners. */
  private void monitor(Etcd leader) {
    List<Integer> minors =
        leader.data.members.stream()
            .flatMap(
                member ->
                    world
                        .running(member.id())
                        .filter(one -> !one.hangs && world.raft.talk(leader, one))
                        .limit(1))
            .map(Etcd::minor)
            .toList();
    if (minors.size() < leader.data.members.size()) {
      return;
    }
    Agreed now = leader.data.agreed;
    if (now.downgrading() && now.minor() == NEWER) {
      agree(leader, OLDER, true);
    } else if (now.downgrading() && leader.minor() == OLDER) {
      agree(leader, OLDER, false);
    } else if (!now.downgrading() && now.minor() == OLDER && !minors.contains(OLDER)) {
      agree(leader, NEWER, false);
    }
  }

  Outcome enable(Etcd leader, String version) {
    Agreed now = leader.data.agreed;
    return now.downgrading() || version.equals("3." + (now.minor() - 1))
        ? setDowngrading(leader, true)
        : Outcome.refused("etcdserver: invalid downgrade target version");
  }

  Outcome setDowngrading(Etcd leader, boolean enabled) {
    Agreed now = leader.data.agreed;
    if (now.downgrading() != enabled && !agree(leader, now.minor(), enabled)) {
      throw new PortFailure("change the downgrade", "etcdserver: request timed out");
    }
    return Outcome.done();
  }

  private boolean agree(Etcd leader, int minor, boolean downgrading) {
    leader.data.propose(new Agreed(++changes, minor, downgrading));
    return world.raft.commits(leader);
  }

  /** Whether the members run what the manifest asks for, and no downgrade is left. */
  boolean isSettled() {
    return wanted.isEmpty()
        || (world.kube.downgrade.isEmpty()
            && world
                .running()
                .filter(one -> world.isCurrent(one.data))
                .allMatch(
                    one ->
                        one.minor() == wanted.get()
                            && one.data.storage == wanted.get()
                            && !one.data.agreed.downgrading()));
  }
}
