package dev.requorum.resources.users;

import static dev.requorum.resources.status.Finding.Type.SECRETS_ROTATED;

import dev.requorum.core.Messages;
import dev.requorum.core.access.Authorities;
import dev.requorum.core.access.SecretRotation;
import dev.requorum.ports.Reason;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.RotationStatus;
import dev.requorum.resources.status.Finding;
import dev.requorum.resources.status.StatusReport;
import dev.requorum.resources.validation.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Lets a {@link SecretRotation} decide in one round, and stores and reports its step. */
record RotationRound(EtcdCluster cluster, StatusReport report, Instant now, Duration overlap) {

  /**
   * What a look at the users has shown.
   *
   * @param byHand the users that people have made
   */
  record Users(SecretRotation.Logins logins, List<String> byHand) {
    static Users unknown() {
      return new Users(SecretRotation.Logins.BEHIND, List.of());
    }

    static Users none() {
      return new Users(SecretRotation.Logins.NEW, List.of());
    }
  }

  /**
   * Call it after the stored step was followed in this round.
   *
   * @param restarted see {@link SecretRotation.Seen}. It costs a request
   */
  void run(Authorities cas, Users users, BooleanSupplier restarted) {
    Optional<SecretRotation> stored = cluster.rotation();
    Instant created = Instant.parse(cluster.getMetadata().getCreationTimestamp());
    Optional<Instant> asked =
        cluster
            .annotation(EtcdCluster.ROTATE_SECRETS)
            .flatMap(Times::instant)
            .filter(at -> SecretRotation.isAsked(stored, at, created));
    if (asked.isPresent()) {
      begin(SecretRotation.begin(asked.get(), cas, stored, now));
    } else if (stored.isPresent() && stored.get().step() != SecretRotation.Step.DONE) {
      var seen = new SecretRotation.Seen(now, cas, users.logins(), restarted.getAsBoolean());
      SecretRotation next = stored.get().next(seen, overlap);
      report.rotation(RotationStatus.of(next)).set(finding(next, cas, users));
      if (!next.equals(stored.get())) {
        report.busy();
      }
    }
  }

  /** The condition tells of a record that was written before, and is not there. */
  private void begin(SecretRotation first) {
    boolean dropped =
        cluster.rotation().isEmpty()
            && SECRETS_ROTATED
                .reasonIn(cluster)
                .filter(reason -> reason != Reason.SECRETS_ROTATED)
                .isPresent();
    report.rotation(RotationStatus.of(first));
    if (dropped) {
      String why =
          "No secret is replaced, because the installed definition of EtcdCluster drops status.rotation. Apply the definitions of this release.";
      report.set(SECRETS_ROTATED.is(false, Reason.DEFINITION_OUTDATED, why));
    } else {
      report.set(handingOut()).busy();
    }
  }

  private Finding finding(SecretRotation rotation, Authorities cas, Users users) {
    if (rotation.needsAnotherCa(cas)) {
      String why =
          "Members accept a CA that has signed former certificates, and that the operator cannot replace. Name an issuer with another CA, and remove the former one from caBundleSecret.";
      report.warn("former-ca-" + rotation.askedAt().getEpochSecond(), Reason.NEW_CA_NEEDED, why);
      return SECRETS_ROTATED.is(false, Reason.NEW_CA_NEEDED, why);
    }
    return switch (rotation.step()) {
      case HANDING_OUT -> handingOut();
      case OVERLAPPING ->
          underWay(
              2,
              rotation.isFormer(cas.accepted())
                  ? "clients have time to read their Secrets again, while the CA is replaced"
                  : "clients have until %s to read their Secrets again"
                      .formatted(rotation.since().plus(overlap)));
      case REVOKING -> underWay(3, "the former users are removed");
      case RESTARTING -> underWay(4, "members restart to end all former connections");
      case DONE -> done(rotation, users);
    };
  }

  private static Finding handingOut() {
    return underWay(1, "new secrets are written, and members restart to read them");
  }

  private static Finding underWay(int step, String what) {
    return SECRETS_ROTATED.is(
        false,
        Reason.ROTATING_SECRETS,
        "Step %d of 4: %s. Former secrets may still work.".formatted(step, what));
  }

  private static Finding done(SecretRotation rotation, Users users) {
    String others =
        users.byHand().isEmpty()
            ? ""
            : " Users that the operator did not make are unchanged: %s."
                .formatted(Messages.names(users.byHand()));
    return SECRETS_ROTATED.is(
        true,
        Reason.SECRETS_ROTATED,
        "The former secrets stopped working by %s.%s".formatted(rotation.since(), others));
  }
}
