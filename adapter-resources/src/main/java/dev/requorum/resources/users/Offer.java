package dev.requorum.resources.users;

import dev.requorum.core.access.AccessPolicy;
import dev.requorum.core.access.User;
import dev.requorum.core.engine.Turn;
import dev.requorum.ports.Worded;
import dev.requorum.ports.access.Permission;
import dev.requorum.resources.api.AuthSpec;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdUser;
import dev.requorum.resources.certificates.UserCertificates;
import dev.requorum.resources.objects.ShortHash;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a cluster with authentication offers its users, in one round.
 *
 * @param rebuild changes with each rebuild
 * @param certificates empty in plain text
 */
record Offer(
    EtcdCluster cluster,
    AccessPolicy policy,
    URI url,
    String rebuild,
    Optional<UserCertificates> certificates) {

  private static final int UID_DIGITS = 8;

  /** Each rebuild, and each start from a backup, gives the members another directory. */
  static Offer of(
      EtcdCluster cluster, Turn turn, URI url, Optional<UserCertificates> certificates) {
    Map<String, List<String>> prefixes = new HashMap<>();
    for (AuthSpec.Allowed one :
        Objects.requireNonNullElse(
            cluster.getSpec().auth.namespaces, List.<AuthSpec.Allowed>of())) {
      prefixes.computeIfAbsent(one.name, any -> new ArrayList<>()).addAll(one.prefixes);
    }
    String rebuild =
        cluster.uid().substring(0, UID_DIGITS)
            + turn.record().lastKnown().dataDirectory().map("-"::concat).orElse("");
    return new Offer(
        cluster, new AccessPolicy(cluster.namespace(), prefixes), url, rebuild, certificates);
  }

  static String nameOf(EtcdUser user) {
    return nameOf(user, new UserStatus(user).login().number());
  }

  /** The name that the user has beside its own, until a rotation of the secrets revokes it. */
  Optional<String> formerNameOf(EtcdUser user) {
    return new UserStatus(user)
        .login()
        .former(cluster.rotation())
        .map(number -> nameOf(user, number));
  }

  /** Whether a reader of the Secrets in the cluster's namespace gets the login of this user. */
  boolean exposes(EtcdUser user) {
    return user.namespace().equals(cluster.namespace())
        || issuer().filter(UserCertificates::areOfIssuer).isPresent();
  }

  private static String nameOf(EtcdUser user, int login) {
    return User.nameOf(
        user.namespace(),
        user.getMetadata().getName(),
        user.getMetadata().getUid(),
        user.logsInByCertificate(),
        login);
  }

  static Set<Permission> permissionsOf(EtcdUser user) {
    return user.getSpec().access.stream()
        .collect(
            Collectors.toMap(
                one -> one.prefix,
                one -> Worded.of(Permission.Kind.class, one.permission),
                Permission.Kind::and))
        .entrySet()
        .stream()
        .map(one -> Permission.ofPrefix(one.getKey(), one.getValue()))
        .collect(Collectors.toSet());
  }

  /** Who issues a certificate for each user; empty if members ask for none. */
  Optional<UserCertificates> issuer() {
    return certificates.filter(any -> cluster.getSpec().demandsCertificates());
  }

  /** Why the user gets no access; empty if it does. */
  Optional<String> refusal(EtcdUser user) {
    return policy
        .refusal(user.namespace(), user.getSpec().access.stream().map(one -> one.prefix).toList())
        .or(
            () ->
                user.logsInByCertificate() && !cluster.getSpec().demandsCertificates()
                    ? Optional.of(
                        "spec.login must be Password, because the cluster asks its clients for no certificate")
                    : Optional.empty());
  }

  /**
   * A hash of all that the user and its Secret depend on. Annotations count, so that people can ask
   * for a look.
   */
  String versionFor(EtcdUser user) {
    List<Object> parts =
        List.of(
            user.getMetadata().getUid(),
            user.getMetadata().getGeneration(),
            new TreeMap<>(user.getMetadata().getAnnotations()),
            refusal(user),
            url,
            rebuild,
            certificates.map(UserCertificates::version),
            issuer().isPresent());
    return ShortHash.of(
        parts + cluster.rotation().map(last -> last.askedAt() + " " + last.overlaps()).orElse(""));
  }
}
