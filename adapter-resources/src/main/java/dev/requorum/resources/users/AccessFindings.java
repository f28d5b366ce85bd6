package dev.requorum.resources.users;

import static dev.requorum.resources.status.Finding.Type.ACCESS_ENFORCED;
import static dev.requorum.resources.status.Finding.Type.AUTHENTICATION_ON;

import dev.requorum.core.access.Bypasses;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.ShortHash;
import dev.requorum.resources.status.Finding;
import dev.requorum.resources.status.StatusReport;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Says whether clients have to log in, and whether a way around that is known. */
record AccessFindings(EtcdCluster cluster, Turn turn, StatusReport report) {

  /**
   * @param guarded whether all members have the options that keep foreign certificates out
   */
  void set(boolean on, boolean guarded) {
    Finding authentication = authentication(on);
    report.set(authentication);
    if (cluster.getSpec().asksForAuthentication()) {
      report.set(
          vulnerableVersion()
              .orElseGet(
                  () ->
                      on
                          ? options(guarded)
                          : ACCESS_ENFORCED.is(
                              false, authentication.reason(), authentication.message())));
    }
  }

  private Finding authentication(boolean on) {
    if (on) {
      return AUTHENTICATION_ON.is(true, Reason.AUTHENTICATION_ON, "Clients have to log in.");
    }
    if (cluster.getSpec().asksForAuthentication()) {
      return AUTHENTICATION_ON.is(
          false,
          Reason.AUTHENTICATION_AWAITED,
          "Authentication is turned on when all members have restarted with the options for it.");
    }
    return AUTHENTICATION_ON.is(
        false,
        Reason.AUTHENTICATION_OFF,
        cluster.getSpec().demandsCertificates()
            ? "Every client with a certificate may use all keys, also with that of a deleted user. Only a new CA ends that."
            : "Every client that reaches a member may use all keys.");
  }

  /** The oldest that a member runs, or that the manifest asks for. */
  private Optional<Finding> vulnerableVersion() {
    Stream<String> running =
        turn.observation().etcd().answers().values().stream()
            .flatMap(answer -> answer.status().value().stream())
            .map(MemberStatus::version);
    Optional<EtcdRelease> oldest =
        Stream.concat(running, Stream.ofNullable(cluster.getSpec().version))
            .flatMap(version -> EtcdRelease.parse(version).stream())
            .filter(release -> Bypasses.fixedIn(release).isPresent())
            .min(Comparator.naturalOrder());
    return oldest.map(
        release -> {
          String message =
              "In etcd %s, a user can get around its role and read the keys of others. Set spec.version to v%s or a later patch release."
                  .formatted(release, Bypasses.fixedIn(release).orElseThrow());
          report.warn(
              "vulnerable-" + ShortHash.of(release.toString()), Reason.VERSION_VULNERABLE, message);
          return ACCESS_ENFORCED.is(false, Reason.VERSION_VULNERABLE, message);
        });
  }

  private static Finding options(boolean guarded) {
    return guarded
        ? ACCESS_ENFORCED.is(
            true, Reason.ACCESS_ENFORCED, "No way around the users and roles is known.")
        : ACCESS_ENFORCED.is(
            false,
            Reason.RESTART_AWAITED,
            "Until all members have restarted, a certificate of a CA that they accept may get in without a user, at the HTTP gateway or the peer port.");
  }
}
