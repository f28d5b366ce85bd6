package dev.requorum.resources.users;

import dev.requorum.core.access.AccessEngine;
import dev.requorum.core.access.SecretRotation;
import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.ports.PortFailure;
import dev.requorum.resources.api.EtcdUser;
import dev.requorum.resources.objects.SecretVersions;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the users of one cluster as their resources say. It stops after a while, so that many users
 * hold up no recovery; the next round goes on.
 */
record UserRound(
    ApiServer api, AccessEngine engine, Offer offer, InstantSource clock, SecretVersions secrets) {

  private static final Logger LOG = LoggerFactory.getLogger(UserRound.class);
  private static final Duration LONGEST = Duration.ofSeconds(2);

  /**
   * Removes users first, and then takes those that have waited longest. Returns whether all are
   * done.
   *
   * @throws PortFailure if a request failed
   */
  boolean run(List<EtcdUser> users) {
    Instant end = clock.instant().plus(LONGEST);

    List<Runnable> work = new ArrayList<>();
    surplus(users).forEach(name -> work.add(() -> remove(name)));
    Set<SecretVersions.Seen> changed = Set.copyOf(secrets.changed(secretsOf(users)));
    users.stream()
        .filter(
            user ->
                isDue(user) || new UserStatus(user).secret().filter(changed::contains).isPresent())
        .sorted(Comparator.comparing(user -> new UserStatus(user).nextLook().orElse(Instant.MIN)))
        .forEach(user -> work.add(new UserLook(api, engine, offer, clock, secrets, user)::run));
    for (Runnable next : work) {
      if (clock.instant().isAfter(end)) {
        return false;
      }
      next.run();
    }
    return true;
  }

  /** The versions that the users were last found to be Ready with. */
  static List<SecretVersions.Seen> secretsOf(List<EtcdUser> users) {
    return users.stream().flatMap(user -> new UserStatus(user).secret().stream()).toList();
  }

  /** How the users were before this round, compared with what the rotation asks for. */
  SecretRotation.Logins logins(List<EtcdUser> users, SecretRotation rotation) {
    boolean followed =
        allowed(users)
            .allMatch(
                user ->
                    new UserStatus(user).login().hasFollowed(rotation)
                        && new UserStatus(user).isWrittenFor(offer.versionFor(user)));
    if (!followed || !surplus(users).isEmpty()) {
      return SecretRotation.Logins.BEHIND;
    }
    return allowed(users).flatMap(user -> offer.formerNameOf(user).stream()).anyMatch(engine::had)
        ? SecretRotation.Logins.NEW_AND_FORMER
        : SecretRotation.Logins.NEW;
  }

  private List<String> surplus(List<EtcdUser> users) {
    return engine.surplus(
        allowed(users)
            .flatMap(
                user ->
                    Stream.concat(Stream.of(Offer.nameOf(user)), offer.formerNameOf(user).stream()))
            .collect(Collectors.toSet()));
  }

  private Stream<EtcdUser> allowed(List<EtcdUser> users) {
    return users.stream().filter(user -> offer.refusal(user).isEmpty());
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
}
