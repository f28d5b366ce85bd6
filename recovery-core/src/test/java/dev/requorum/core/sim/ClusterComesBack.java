package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.ports.Reason;
import java.util.Optional;

record ClusterComesBack(World world) implements Invariant {
  static final String PROMISE =
      "Once nothing more goes wrong and the owner follows the advice, all members come back, unless neither a voter's data nor a backup is left, or the survivor's claim is being deleted";

  /** One of so many looks shows why it is blocked: a container that crashes runs in between. */
  private static final int LOOKS = 6;

  void stopsLastMember() {
    forbid(world.kube.refusesPods, "stopped the last member although no new pod is accepted");
  }

  void endsWhole() {
    world.report.count("ended whole");
    Optional<String> unfinished = unfinishedUpkeep();
    forbid(unfinished.isPresent(), "never ended well: %s", unfinished.orElse(""));
  }

  Reason mustBeRightlyHeld(OperatorProcess operator) {
    for (int look = 0; look < LOOKS; look++) {
      operator.step();
      if (new HoldChecks(world).isRightlyHeld(operator.last)) {
        return operator.last.reason();
      }
    }
    Decision last = operator.last;
    broken("never ended well: %s: %s", last.reason().word(), last.message());
    world.running().forEach(one -> world.report.tell("%s", one));
    return last.reason();
  }

  /** The only advice that is left is to start a new cluster. */
  void mustNeedNewCluster(Reason held) {
    if (held == Reason.SURVIVOR_VOLUME_DOOMED) {
      world.report.count("ended with data to copy from a claim that is being deleted");
      return;
    }
    boolean voter =
        world.record().lastKnown().voters().stream()
            .flatMap(one -> world.dataOf(one.asMember()).stream())
            .anyMatch(world::isUsable);
    boolean backup = new HoldChecks(world).aBackupIsUsable();
    forbid(
        voter || backup,
        "never ended well, although %s is left: %s: %s",
        voter ? "a voter's data" : "a backup",
        held.word(),
        world.operator(0).last.message());
    boolean any =
        world
            .kube
            .claimsWithVolume()
            .anyMatch(
                claim ->
                    claim.holds(
                        data -> !data.foreign && data.base.isPresent() && !data.databaseDamaged));
    world.report.count(
        any ? "ended with data that only a human can use" : "ended without any data");
  }

  /**
   * A healthy cluster gets its backup, its log and its new CA. No pod is restarted during an alarm,
   * while voters differ, or while its claim would go with it.
   */
  Optional<String> unfinishedUpkeep() {
    if (world.backsUp && !world.checks.backups.backedUp) {
      return Optional.of("the cluster has no recent backup");
    }
    if (world.backsUp && !world.backupRequests.open().isEmpty()) {
      return Optional.of("a request for a backup has no result");
    }
    if (world.keepsLog && world.asksForLog && !logIsCurrent()) {
      return Optional.of("the log does not get on");
    }
    boolean restarts =
        world.etcd.alarms.isEmpty()
            && world.record().differing().isEmpty()
            && world.kube.claims.values().stream().noneMatch(claim -> claim.terminating);
    if (restarts
        && world.leaders().get(0).data.peerUrls().stream()
            .anyMatch(url -> !url.getHost().startsWith(World.CLUSTER.name()))) {
      return Optional.of("a member is listed under a wrong URL");
    }
    if (restarts && world.kube.pods.values().stream().anyMatch(pod -> !pod.ready)) {
      return Optional.of("the corrected template does not reach a pod");
    }
    if (restarts && !world.versions.isSettled()) {
      return Optional.of("the members do not get the wanted version");
    }
    return restarts && !world.certificates.isSettled()
        ? Optional.of("the CA is still being replaced")
        : Optional.empty();
  }

  /** The record may be a minute behind, and a story has at most one write a second. */
  private boolean logIsCurrent() {
    long revision = world.leaders().get(0).data.revision;
    return world.shippers.follows()
        && world
            .logs
            .chain()
            .filter(
                log ->
                    !log.ended() && log.isOf(world.directory()) && log.revision() >= revision - 60)
            .isPresent();
  }
}
