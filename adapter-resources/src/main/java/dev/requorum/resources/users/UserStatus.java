package dev.requorum.resources.users;

import com.google.common.base.Splitter;
import dev.requorum.core.access.UserLogin;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.ports.Reason;
import dev.requorum.resources.api.EtcdUser;
import dev.requorum.resources.objects.SecretVersions;
import dev.requorum.resources.validation.Times;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The status of one EtcdUser. It says what user and Secret were written for, so etcd is not asked
 * until that changes, even after a restart of the operator.
 */
record UserStatus(EtcdUser user) {

  private static final String READY = "Ready";

  /** Whether user and Secret have to be looked at. */
  boolean isDue(String version, Instant now) {
    return !isWrittenFor(version) || nextLook().filter(now::isBefore).isEmpty();
  }

  boolean isWrittenFor(String version) {
    return writtenFor().stream().limit(1).anyMatch(version::equals);
  }

  /**
   * Its Secret as it was found to work; empty unless it is Ready. An earlier release stored none.
   */
  Optional<SecretVersions.Seen> secret() {
    String version = writtenFor().stream().skip(1).findFirst().orElse("unknown");
    return Optional.of(new SecretVersions.Seen(user.namespace(), user.secretName(), version))
        .filter(any -> isReady());
  }

  /** The hash of the offer, and then the resource version of the Secret. */
  private List<String> writtenFor() {
    return stored()
        .map(status -> status.writtenFor)
        .map(Splitter.on('/').limit(2)::splitToList)
        .orElse(List.of());
  }

  /** The value to store for these two. */
  static String writtenFor(String offer, SecretVersions.Seen secret) {
    return offer + "/" + secret.version();
  }

  /** An earlier release did not count the logins. */
  UserLogin login() {
    return stored()
        .map(status -> status.login)
        .map(
            login ->
                new UserLogin(
                    Objects.requireNonNullElse(login.number, 0),
                    Boolean.TRUE.equals(login.issued),
                    Times.instant(login.rotation),
                    Boolean.TRUE.equals(login.keepsFormer)))
        .orElse(isReady() ? UserLogin.first().asIssued() : UserLogin.first());
  }

  /** Stores a new login, and asks for a look. False if the installed definition drops it. */
  boolean renew(ApiServer api, UserLogin login) {
    EtcdUser.Status next = new EtcdUser.Status();
    stored()
        .ifPresent(
            before -> {
              next.observedGeneration = before.observedGeneration;
              next.conditions = before.conditions;
              next.username = before.username;
            });
    next.login = toStatus(login);
    return write(api, next).filter(written -> written.getStatus().login == null).isEmpty();
  }

  private static EtcdUser.Login toStatus(UserLogin login) {
    EtcdUser.Login status = new EtcdUser.Login();
    status.number = login.number();
    status.issued = login.issued();
    status.rotation = login.rotation().map(Instant::toString).orElse(null);
    status.keepsFormer = login.keepsFormer() ? true : null;
    return status;
  }

  Optional<Instant> nextLook() {
    return stored().flatMap(status -> Times.instant(status.nextLook));
  }

  boolean isNew() {
    return condition().isEmpty();
  }

  boolean isReady() {
    return condition().filter(one -> "True".equals(one.getStatus())).isPresent();
  }

  /** Says that the user has no access, for a cause that is not its own. */
  void withoutCluster(ApiServer api, String why, Instant now) {
    write(api, next(Reason.NO_CLUSTER_FOR_USER, why, now));
  }

  /** Says how a look ended. */
  void looked(
      ApiServer api,
      Reason reason,
      String message,
      UserLogin login,
      String version,
      Instant now,
      Instant nextLook) {
    EtcdUser.Status next = next(reason, message, now);
    next.login = toStatus(login);
    next.username = reason == Reason.USER_NOT_ALLOWED ? null : Offer.nameOf(user);
    next.writtenFor = version;
    next.nextLook = nextLook.truncatedTo(ChronoUnit.SECONDS).toString();
    write(api, next);
  }

  private EtcdUser.Status next(Reason reason, String message, Instant now) {
    String truth = reason == Reason.USER_READY ? "True" : "False";
    EtcdUser.Status next = new EtcdUser.Status();
    next.observedGeneration = user.getMetadata().getGeneration();
    next.login = toStatus(login());
    next.conditions =
        List.of(
            new ConditionBuilder()
                .withType(READY)
                .withStatus(truth)
                .withReason(reason.word())
                .withMessage(message)
                .withObservedGeneration(user.getMetadata().getGeneration())
                .withLastTransitionTime(
                    condition()
                        .filter(before -> truth.equals(before.getStatus()))
                        .map(Condition::getLastTransitionTime)
                        .orElse(now.truncatedTo(ChronoUnit.SECONDS).toString()))
                .build());
    return next;
  }

  /**
   * Returns the EtcdUser as it is stored; empty if nothing was written. Does nothing if it was
   * changed meanwhile. That starts another round.
   */
  private Optional<EtcdUser> write(ApiServer api, EtcdUser.Status next) {
    if (Serialization.asJson(next).equals(Serialization.asJson(user.getStatus()))) {
      return Optional.empty();
    }
    String patch = new JsonPatch().set("/status", next).lockedTo(user);
    return api.unlessOvertaken(
        "write the status of " + Owners.describe(user),
        () ->
            ApiServer.resource(api.client(), user)
                .subresource("status")
                .patch(JsonPatch.CONTEXT, patch));
  }

  private Optional<EtcdUser.Status> stored() {
    return Optional.ofNullable(user.getStatus());
  }

  private Optional<Condition> condition() {
    return stored().map(status -> status.conditions).orElse(List.of()).stream()
        .filter(one -> READY.equals(one.getType()))
        .findFirst();
  }
}
