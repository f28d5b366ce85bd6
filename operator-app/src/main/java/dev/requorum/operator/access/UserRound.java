package dev.requorum.operator.access;

import dev.requorum.core.access.AccessEngine;
import dev.requorum.core.access.User;
import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.operator.api.EtcdUser;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the users of one cluster as their resources say. It stops after a while, so that many users
 * hold up no recovery; the next round goes on.
 */
record UserRound(ApiServer api, AccessEngine engine, Offer offer, InstantSource clock) {

  private static final Logger LOG = LoggerFactory.getLogger(UserRound.class);
  private static final Duration LONGEST = Duration.ofSeconds(2);

  /** Nothing tells of a Secret that was deleted, or of a user that was changed by hand. */
  private static final Duration LOOK_AGAIN = Duration.ofDays(1);

  private static final Duration AFTER_TROUBLE = Duration.ofMinutes(1);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

  /**
   * Removes users first, and then takes those that have waited longest. Returns whether all are
   * done.
   *
   * @throws PortFailure if a request failed
   */
  boolean run(List<EtcdUser> users) {
    Instant end = clock.instant().plus(LONGEST);
    Set<String> allowed =
        users.stream()
            .filter(user -> offer.refusal(user).isEmpty())
            .map(Offer::nameOf)
            .collect(Collectors.toSet());
    List<Runnable> work = new ArrayList<>();
    engine.surplus(allowed).forEach(name -> work.add(() -> remove(name)));
    users.stream()
        .filter(this::isDue)
        .sorted(Comparator.comparing(user -> new UserStatus(user).nextLook().orElse(Instant.MIN)))
        .forEach(user -> work.add(() -> lookAt(user)));
    for (Runnable next : work) {
      if (clock.instant().isAfter(end)) {
        return false;
      }
      next.run();
    }
    return true;
  }

  private boolean isDue(EtcdUser user) {
    UserStatus status = new UserStatus(user);
    return status.isDue(offer.versionFor(user), clock.instant())
        || (status.isReady() && !engine.had(Offer.nameOf(user)));
  }

  private void remove(String name) {
    engine.remove(name);
    LOG.atInfo()
        .addKeyValue("cluster", offer.cluster().ref().toString())
        .log("act: Removed user {}", name);
    try {
      offer.certificates().ifPresent(certificates -> certificates.forget(name));
    } catch (KubernetesClientException e) {
      LOG.warn("The Certificate of user {} was not deleted: {}", name, ApiFailure.inWords(e));
    }
  }

  private void lookAt(EtcdUser user) {
    Optional<String> refusal = offer.refusal(user);
    if (refusal.isPresent()) {
      say(user, Reason.USER_NOT_ALLOWED, refusal.get(), clock.instant().plus(LOOK_AGAIN));
      return;
    }
    UserSecret.Written written;
    try {
      written = write(user);
    } catch (PortFailure e) { // what one user is refused must not hold up the others
      written =
          UserSecret.Written.not(
              Reason.PORT_FAILED,
              String.valueOf(e.getMessage()),
              Optional.of(clock.instant().plus(AFTER_FAILURE)));
    }
    Instant latest =
        clock.instant().plus(written.trouble().isPresent() ? AFTER_TROUBLE : LOOK_AGAIN);
    say(
        user,
        written.trouble().map(UserSecret.Trouble::reason).orElse(Reason.USER_READY),
        written
            .trouble()
            .map(UserSecret.Trouble::why)
            .orElse("The login is in Secret " + user.secretName()),
        written.due().filter(latest::isAfter).orElse(latest));
  }

  /**
   * The Secret comes first, because only it remembers the password. The rights of a user that
   * exists follow the resource even without it.
   */
  private UserSecret.Written write(EtcdUser user) {
    UserSecret secret = new UserSecret(api, user);
    UserSecret.Written written = secret.write(offer);
    if (secret.hasLogin() || engine.had(Offer.nameOf(user))) {
      engine.keep(new User(Offer.nameOf(user), secret.password(), Offer.permissionsOf(user)));
    }
    return written;
  }

  private void say(EtcdUser user, Reason reason, String message, Instant nextLook) {
    new UserStatus(user)
        .looked(api, reason, message, offer.versionFor(user), clock.instant(), nextLook);
  }
}
