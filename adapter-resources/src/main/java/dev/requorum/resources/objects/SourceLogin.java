package dev.requorum.resources.objects;

import dev.requorum.ports.access.Accounts;
import dev.requorum.ports.access.Password;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** User and password for the source of a move, from {@code spec.bootstrap.join.secretRef}. */
public record SourceLogin(String user, Password password) {
  /**
   * As for {@code spec.bootstrap.etcd}, as an EtcdCluster has it, and as Bitnami's chart has it.
   */
  public static final List<String> PASSWORD_KEYS =
      List.of("ETCDCTL_PASSWORD", EtcdTokens.PASSWORD, "etcd-root-password");

  private static final List<String> USER_KEYS = List.of("ETCDCTL_USER", EtcdTokens.USERNAME);

  public static Optional<String> secret(EtcdCluster cluster) {
    return cluster
        .join()
        .map(join -> join.secretRef)
        .map(LocalObjectReference::getName)
        .filter(name -> !name.isEmpty());
  }

  /** Empty if the manifest names no Secret, or that is missing or has no password. */
  public static Optional<SourceLogin> read(ClusterApi api) {
    return secret(api.cluster())
        .flatMap(name -> api.find(Secret.class, name))
        .flatMap(
            secret ->
                first(secret, PASSWORD_KEYS)
                    .map(
                        password ->
                            new SourceLogin(
                                first(secret, USER_KEYS).orElse(Accounts.ROOT),
                                new Password(password))));
  }

  private static Optional<String> first(Secret secret, List<String> keys) {
    return keys.stream().flatMap(key -> SecretText.of(secret, key).stream()).findFirst();
  }

  /** The files with which the pod of a backup logs in. */
  public Map<String, String> files() {
    return Map.of(EtcdTokens.USERNAME, user, EtcdTokens.PASSWORD, password.text());
  }
}
