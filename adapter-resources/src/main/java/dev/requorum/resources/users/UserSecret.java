package dev.requorum.resources.users;

import dev.requorum.core.access.UserLogin;
import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.access.Password;
import dev.requorum.resources.api.EtcdUser;
import dev.requorum.resources.certificates.UserCertificates;
import dev.requorum.resources.objects.NotWrittenException;
import dev.requorum.resources.objects.Ownership;
import dev.requorum.resources.objects.SecretText;
import dev.requorum.resources.objects.SecretVersions;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The Secret of one user. Kubernetes deletes it with the EtcdUser. A Secret of another owner is
 * neither used nor changed. One that was made for this user and has lost its owner is adopted.
 *
 * <p>RBAC: {@code secrets} get, create, patch.
 */
final class UserSecret {

  private static final String USERNAME = "username";
  private static final String PASSWORD = "password";
  private static final String CERTIFICATE = "tls.crt";
  private static final String KEY = "tls.key";

  /** Names the user and its cluster. Unlike an owner reference, it survives a backup. */
  private static final String ORIGIN = "operator.etcd.io/user";

  /** Why a Secret is not as it should be. */
  record Trouble(Reason reason, String why) {}

  /**
   * @param due when to write it again, if that is before the daily look
   */
  record Written(Optional<Trouble> trouble, Optional<Instant> due) {

    static Written not(Reason reason, String why, Optional<Instant> due) {
      return new Written(Optional.of(new Trouble(reason, why)), due);
    }
  }

  private final ApiServer api;
  private final EtcdUser user;
  private Optional<Secret> live;

  UserSecret(ApiServer api, EtcdUser user) {
    this.api = api;
    this.user = user;
    this.live = api.find(Secret.class, user.namespace(), user.secretName());
  }

  /** As it was last read or written. */
  SecretVersions.Seen seen() {
    return live.map(SecretVersions.Seen::of)
        .orElse(new SecretVersions.Seen(user.namespace(), user.secretName(), ""));
  }

  UserLogin.Found found() {
    if (live.filter(found -> !isOwn(found)).isPresent()) {
      return UserLogin.Found.UNKNOWN;
    }
    return stored(user.logsInByCertificate() ? KEY : PASSWORD).isPresent()
        ? UserLogin.Found.LOGIN
        : UserLogin.Found.NO_LOGIN;
  }

  /** Whether it has the login before this one. Applications may be using that. */
  boolean hasFormer(UserLogin login) {
    return login.replacesAnother()
        && found() == UserLogin.Found.LOGIN
        && !stored(USERNAME).equals(Optional.of(Offer.nameOf(user)));
  }

  /** The password of this login: the stored one, unless the Secret is to get another. */
  Optional<Password> password(UserLogin login) {
    return user.logsInByCertificate()
        ? Optional.empty()
        : Optional.of(
            new Password(
                stored(PASSWORD).filter(any -> !hasFormer(login)).orElseGet(SecretText::random)));
  }

  /**
   * Writes what differs. A certificate stays until it is due.
   *
   * @throws PortFailure if a request failed, and was not refused
   */
  Written write(Offer offer, Optional<Password> password) {
    if (found() == UserLogin.Found.UNKNOWN) {
      return refused(
          Reason.NAME_TAKEN,
          "Secret %s was not made for this user. Create the EtcdUser with another spec.secret.name"
              .formatted(user.secretName()));
    }
    try {
      Optional<TlsIdentity> has =
          stored(CERTIFICATE).flatMap(pem -> stored(KEY).map(key -> new TlsIdentity(pem, key, "")));
      Optional<UserCertificates.Issued> issued =
          offer.issuer().map(issuer -> issuer.issue(Offer.nameOf(user), has));
      Optional<TlsIdentity> pair = issued.flatMap(UserCertificates.Issued::pair);
      if (issued.isEmpty() || pair.isPresent()) {
        Map<String, String> files = files(offer, password, pair);
        if (files.keySet().stream().map(user::secretKey).distinct().count() < files.size()) {
          return refused(
              Reason.INVALID_SPEC, "spec.secret.keys must not give two keys the same name");
        }
        store(
            SecretText.encode(
                files.entrySet().stream()
                    .collect(
                        Collectors.toMap(
                            one -> user.secretKey(one.getKey()), Map.Entry::getValue))));
      }
      return new Written(
          issued
              .flatMap(UserCertificates.Issued::trouble)
              .map(why -> new Trouble(Reason.CERTIFICATE_NOT_ISSUED, why)),
          issued.map(UserCertificates.Issued::due));
    } catch (NotWrittenException e) {
      return e.result
          .refusal()
          .map(one -> refused(one.reason(), one.why()))
          .orElseThrow(
              () ->
                  new PortFailure("write Secret " + user.secretName(), "it was changed meanwhile"));
    } catch (KubernetesClientException e) {
      return refused(
          Reason.CERTIFICATE_NOT_ISSUED, "No certificate can be issued: " + ApiFailure.inWords(e));
    }
  }

  private static Written refused(Reason reason, String why) {
    return Written.not(reason, why, Optional.empty());
  }

  /** By the usual names of the keys. */
  private Map<String, String> files(
      Offer offer, Optional<Password> password, Optional<TlsIdentity> pair) {
    Map<String, String> files = new TreeMap<>();
    files.put("endpoint", offer.url().toString());
    files.put("address", offer.url().getAuthority());
    files.put(USERNAME, Offer.nameOf(user));
    files.put("rebuild", offer.rebuild());
    password.ifPresent(its -> files.put(PASSWORD, its.text()));
    offer.certificates().ifPresent(tls -> files.put("ca.crt", tls.trusted()));
    pair.ifPresent(own -> files.putAll(Map.of(CERTIFICATE, own.certificate(), KEY, own.key())));
    return files;
  }

  private void store(Map<String, String> data) {
    if (live.isEmpty()) {
      Secret wanted =
          new SecretBuilder()
              .withNewMetadata()
              .withNamespace(user.namespace())
              .withName(user.secretName())
              .withOwnerReferences(Owners.controlledBy(user))
              .addToAnnotations(ORIGIN, origin())
              .endMetadata()
              .withData(data)
              .build();
      live =
          Optional.of(
              NotWrittenException.write(wanted, ApiServer.resource(api.client(), wanted)::create));
    } else if (!data.equals(live.get().getData())
        || !isControlled(live.get())
        || !hasOrigin(live.get())) {
      Secret before = live.get();
      var annotations =
          before.getMetadata().edit().addToAnnotations(ORIGIN, origin()).getAnnotations();
      JsonPatch patch =
          new JsonPatch()
              .set("/data", data)
              .set("/metadata/annotations", annotations)
              .set("/metadata/ownerReferences", Ownership.ownersWith(user, before));
      live =
          Optional.of(NotWrittenException.write(before, () -> patch.applyTo(api.client(), before)));
    }
  }

  private Optional<String> stored(String key) {
    return live.filter(this::isOwn).flatMap(secret -> SecretText.of(secret, user.secretKey(key)));
  }

  /**
   * Never the Secret of a predecessor: people delete a user and create it again for a new login.
   */
  private boolean isOwn(Secret secret) {
    return isControlled(secret)
        || (hasOrigin(secret)
            && Owners.controller(secret).isEmpty()
            && !user.isMarkedForDeletion());
  }

  private boolean hasOrigin(Secret secret) {
    return origin().equals(secret.getMetadata().getAnnotations().get(ORIGIN));
  }

  private String origin() {
    return user.getMetadata().getName() + " of " + user.cluster();
  }

  private boolean isControlled(Secret secret) {
    return Owners.isControlledBy(user.getMetadata().getUid(), secret);
  }
}
