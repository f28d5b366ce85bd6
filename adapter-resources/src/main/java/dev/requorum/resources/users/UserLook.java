package dev.requorum.resources.users;

import dev.requorum.core.access.AccessEngine;
import dev.requorum.core.access.User;
import dev.requorum.core.access.UserLogin;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.ports.Fact;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.access.Password;
import dev.requorum.resources.api.EtcdUser;
import dev.requorum.resources.objects.SecretVersions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** Makes one user and its Secret as the resource says, and writes its status. */
record UserLook(
    ApiServer api,
    AccessEngine engine,
    Offer offer,
    InstantSource clock,
    SecretVersions secrets,
    EtcdUser user) {
  /** Nothing tells of a user that was changed by hand in etcd. */
  private static final Duration LOOK_AGAIN = Duration.ofDays(1);

  private static final Duration AFTER_TROUBLE = Duration.ofMinutes(1);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

  void run() {
    UserLogin stored = new UserStatus(user).login();
    Optional<String> refusal = offer.refusal(user);
    if (refusal.isPresent()) {
      say(Reason.USER_NOT_ALLOWED, refusal.get(), stored, clock.instant().plus(LOOK_AGAIN));
      return;
    }
    Fact<UserSecret> secret = ApiServer.fact(() -> new UserSecret(api, user));
    UserLogin.Found found = secret.value().map(UserSecret::found).orElse(UserLogin.Found.UNKNOWN);
    boolean lost = found == UserLogin.Found.NO_LOGIN && engine.had(Offer.nameOf(user));
    UserLogin login =
        (lost ? stored.asIssued() : stored)
            .next(found, offer.cluster().rotation(), offer.exposes(user));
    if (login.number() != stored.number()) {
      renew(stored, login);
    } else {
      UserSecret.Written written =
          secret
              .value()
              .map(read -> write(read, login))
              .orElseGet(() -> failed(secret.why().orElseThrow()));
      Optional<SecretVersions.Seen> seen = secret.value().map(UserSecret::seen);
      seen.ifPresent(secrets::note);
      report(login, written, seen);
    }
  }

  /**
   * The look goes on when the watch has the new number. So no round works with an older number than
   * etcd and the Secret have.
   */
  private void renew(UserLogin stored, UserLogin login) {
    if (!new UserStatus(user).renew(api, login)) {
      String why =
          "The user needs a new login, but the installed definition of EtcdUser drops status.login. Apply the definitions of this release";
      say(Reason.DEFINITION_OUTDATED, why, stored, clock.instant().plus(AFTER_TROUBLE));
    }
  }

  /**
   * The Secret comes first, because only it remembers the password. But applications take a login
   * that replaces another as soon as it is there, so etcd must know it by then. The rights of a
   * user that exists follow the resource even without a Secret.
   */
  private UserSecret.Written write(UserSecret secret, UserLogin login) {
    try {
      Optional<Password> password = secret.password(login);
      boolean replaces = secret.hasFormer(login);
      if (replaces) {
        keep(Offer.nameOf(user), password);
      }
      UserSecret.Written written = secret.write(offer, password);
      boolean hasLogin = secret.found() == UserLogin.Found.LOGIN;
      if (!replaces && (hasLogin || engine.had(Offer.nameOf(user)))) {
        keep(Offer.nameOf(user), password.filter(any -> hasLogin));
      }
      offer.formerNameOf(user).filter(engine::had).ifPresent(name -> keep(name, Optional.empty()));
      return written;
    } catch (PortFailure e) { // what one user is refused must not hold up the others
      return failed(String.valueOf(e.getMessage()));
    }
  }

  private void keep(String name, Optional<Password> password) {
    engine.keep(new User(name, password, Offer.permissionsOf(user)));
  }

  private UserSecret.Written failed(String why) {
    return UserSecret.Written.not(
        Reason.PORT_FAILED, why, Optional.of(clock.instant().plus(AFTER_FAILURE)));
  }

  private void report(
      UserLogin login, UserSecret.Written written, Optional<SecretVersions.Seen> secret) {
    Optional<UserSecret.Trouble> trouble = written.trouble();
    Instant latest = clock.instant().plus(trouble.isPresent() ? AFTER_TROUBLE : LOOK_AGAIN);
    String version = offer.versionFor(user);
    new UserStatus(user)
        .looked(
            api,
            trouble.map(UserSecret.Trouble::reason).orElse(Reason.USER_READY),
            trouble
                .map(UserSecret.Trouble::why)
                .orElse("The login is in Secret " + user.secretName()),
            trouble.isEmpty() ? login.asIssued() : login,
            secret.map(seen -> UserStatus.writtenFor(version, seen)).orElse(version),
            clock.instant(),
            written.due().filter(latest::isAfter).orElse(latest));
  }

  private void say(Reason reason, String message, UserLogin login, Instant nextLook) {
    new UserStatus(user)
        .looked(api, reason, message, login, offer.versionFor(user), clock.instant(), nextLook);
  }
}
