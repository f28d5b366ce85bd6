package dev.requorum.operator.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hashing;
import dev.requorum.core.access.Authentication;
import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.jetcd.Tokens;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.objects.ClusterApi;
import dev.requorum.operator.objects.Ensured;
import dev.requorum.operator.objects.EtcdTokens;
import dev.requorum.operator.objects.NotWrittenException;
import dev.requorum.operator.objects.Ownership;
import dev.requorum.operator.objects.SecretText;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.access.Password;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the Secret {@code <name>-auth} of each cluster with {@code spec.auth}, and signs the
 * operator's tokens with its key.
 *
 * <p>RBAC: {@code secrets} get, create, patch.
 */
public final class AuthSecrets implements Tokens {

  /** A backup may need its token for hours, and the clocks of nodes differ. */
  private static final Duration VALIDITY = Duration.ofHours(24);

  /**
   * etcd always has the user root while authentication is on, even in data that another cluster
   * wrote. It refuses a token with a revision before its last change of users.
   */
  private static final String CLAIMS =
      "{\"username\":\"root\",\"revision\":9007199254740991,\"exp\":%d}";

  private static final String HEADER = "{\"alg\":\"HS256\",\"typ\":\"JWT\"}";

  private record Keys(
      String uid, Password signing, Password administrator, Optional<Password> root) {}

  private final ApiServer server;
  private final InstantSource clock;
  private final Cache<ClusterRef, Keys> known =
      CacheBuilder.newBuilder().expireAfterAccess(Duration.ofDays(1)).build();

  public AuthSecrets(KubernetesClient client, InstantSource clock) {
    this.server = new ApiServer(client);
    this.clock = clock;
  }

  /** Empty before the first {@link #ensure} of the cluster. */
  @Override
  public Optional<String> find(ClusterRef cluster) {
    return Optional.ofNullable(known.getIfPresent(cluster))
        .map(
            keys -> {
              String signed =
                  encode(HEADER.getBytes(UTF_8))
                      + "."
                      + encode(
                          CLAIMS
                              .formatted(clock.instant().plus(VALIDITY).getEpochSecond())
                              .getBytes(UTF_8));
              return signed
                  + "."
                  + encode(
                      Hashing.hmacSha256(keys.signing().text().getBytes(UTF_8))
                          .hashString(signed, UTF_8)
                          .asBytes());
            });
  }

  @Override
  public Optional<Password> rootPassword(ClusterRef cluster) {
    return Optional.ofNullable(known.getIfPresent(cluster)).flatMap(Keys::root);
  }

  private static String encode(byte[] part) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(part);
  }

  Optional<Password> administrator(ClusterRef cluster) {
    return Optional.ofNullable(known.getIfPresent(cluster)).map(Keys::administrator);
  }

  /**
   * Reads the Secret, and writes what is missing. Members that run have read the key, so a deleted
   * one is written again as it was, if this process knows it.
   */
  Ensured ensure(EtcdCluster cluster) {
    known
        .asMap()
        .computeIfPresent(
            cluster.ref(), (ref, keys) -> keys.uid().equals(cluster.uid()) ? keys : null);
    if (!cluster.hasAuth()) {
      return new Ensured.Done();
    }
    ClusterApi api = new ClusterApi(server, cluster);
    try {
      Optional<Secret> live =
          api.find(Secret.class, EtcdTokens.secret(cluster))
              .map(
                  found ->
                      Ownership.isOrphan(cluster, found)
                          ? api.adopt(found)
                          : Ownership.requireOwned(cluster, found));
      Optional<Keys> before = Optional.ofNullable(known.getIfPresent(cluster.ref()));
      Optional<String> named = Optional.ofNullable(cluster.getSpec().auth.rootPasswordSecret);
      Keys keys =
          new Keys(
              cluster.uid(),
              value(live, EtcdTokens.KEY, before.map(Keys::signing)),
              value(live, EtcdTokens.PASSWORD, Optional.empty()),
              named
                  .flatMap(name -> api.find(Secret.class, name))
                  .flatMap(secret -> SecretText.of(secret, EtcdTokens.PASSWORD))
                  .map(Password::new));
      write(api, live, keys);
      known.put(cluster.ref(), keys);
      return named.isPresent() && keys.root().isEmpty()
          ? new Ensured.Refusal(
              Reason.INVALID_SPEC,
              "spec.auth.rootPasswordSecret must name a Secret that has the key password, and %s is none"
                  .formatted(named.get()))
          : new Ensured.Done();
    } catch (NotWrittenException e) {
      return e.result;
    } catch (PortFailure e) {
      KubernetesClientException why = ApiFailure.forbidden(e).orElseThrow(() -> e);
      return new Ensured.Refusal(
          Reason.INVALID_SPEC,
          "spec.auth needs the right to get Secrets: %s. Grant it as docs/security.md says"
              .formatted(ApiFailure.inWords(why)));
    }
  }

  private static Password value(Optional<Secret> live, String key, Optional<Password> before) {
    return live.flatMap(secret -> SecretText.of(secret, key))
        .map(Password::new)
        .or(() -> before)
        .orElseGet(() -> new Password(SecretText.random()));
  }

  private static void write(ClusterApi api, Optional<Secret> live, Keys keys) {
    Map<String, String> data =
        SecretText.encode(
            Map.of(
                EtcdTokens.KEY,
                keys.signing().text(),
                EtcdTokens.USERNAME,
                Authentication.ADMINISTRATOR,
                EtcdTokens.PASSWORD,
                keys.administrator().text()));
    if (live.isEmpty()) {
      api.create(
          new SecretBuilder()
              .withMetadata(Ownership.metadata(api.cluster(), EtcdTokens.secret(api.cluster())))
              .withData(data)
              .build());
    } else if (!data.equals(live.get().getData())) {
      api.patch(live.get(), new JsonPatch().set("/data", data));
    }
  }
}
