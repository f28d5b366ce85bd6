package dev.requorum.resources.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hashing;
import dev.requorum.core.access.Authentication;
import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.jetcd.Tokens;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.access.Password;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.ClusterApi;
import dev.requorum.resources.objects.Ensured;
import dev.requorum.resources.objects.EtcdTokens;
import dev.requorum.resources.objects.NotWrittenException;
import dev.requorum.resources.objects.Ownership;
import dev.requorum.resources.objects.SecretText;
import dev.requorum.resources.objects.SecretVersions;
import dev.requorum.resources.objects.SecretsOfData;
import dev.requorum.resources.objects.ShortHash;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

  private static final String HEADER = "{\"alg\":\"HS256\",\"typ\":\"JWT\",\"kid\":\"%s\"}";

  /**
   * @param former the keys that members may still have, the oldest last
   */
  private record Keys(
      String uid,
      Password signing,
      List<Password> former,
      Password administrator,
      Optional<Password> root) {
    Stream<Password> all() {
      return Stream.concat(Stream.of(signing), former.stream());
    }
  }

  private final ApiServer server;
  private final InstantSource clock;
  private final Cache<ClusterRef, Keys> known =
      CacheBuilder.newBuilder().expireAfterAccess(Duration.ofDays(1)).build();
  private final Cache<ClusterRef, Secret> stored =
      CacheBuilder.newBuilder().expireAfterAccess(Duration.ofDays(1)).build();
  private final SecretVersions versions;

  public AuthSecrets(KubernetesClient client, InstantSource clock) {
    this.server = new ApiServer(client);
    this.clock = clock;
    this.versions = new SecretVersions(server, clock);
  }

  /** Empty before the first {@link #ensure} of the cluster. */
  @Override
  public Optional<String> find(ClusterRef cluster) {
    return known(cluster).map(keys -> token(keys.signing()));
  }

  @Override
  public List<String> former(ClusterRef cluster) {
    return known(cluster).stream()
        .flatMap(keys -> keys.former().stream())
        .map(this::token)
        .toList();
  }

  /** Identifies the key, and then the former ones. */
  List<String> ids(ClusterRef cluster) {
    return known(cluster).stream().flatMap(Keys::all).map(AuthSecrets::id).toList();
  }

  private static String id(Password key) {
    return ShortHash.of(key.text());
  }

  private Optional<Keys> known(ClusterRef cluster) {
    return Optional.ofNullable(known.getIfPresent(cluster));
  }

  private String token(Password key) {
    String claims = CLAIMS.formatted(clock.instant().plus(VALIDITY).getEpochSecond());
    String signed =
        encode(HEADER.formatted(id(key)).getBytes(UTF_8)) + "." + encode(claims.getBytes(UTF_8));
    return signed
        + "."
        + encode(
            Hashing.hmacSha256(key.text().getBytes(UTF_8)).hashString(signed, UTF_8).asBytes());
  }

  @Override
  public Optional<Password> rootPassword(ClusterRef cluster) {
    return known(cluster).flatMap(Keys::root);
  }

  private static String encode(byte[] part) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(part);
  }

  Optional<Password> administrator(ClusterRef cluster) {
    return known(cluster).map(Keys::administrator);
  }

  /** The Secret as {@link #ensure} has left it, without its data. */
  Optional<Secret> secret(ClusterRef cluster) {
    return Optional.ofNullable(stored.getIfPresent(cluster));
  }

  /** Whether somebody has edited or deleted it since. Reads it if that is due. */
  boolean hasChanged(ClusterRef cluster) {
    return !versions
        .changed(secret(cluster).map(SecretVersions.Seen::of).stream().toList())
        .isEmpty();
  }

  /**
   * Reads the Secret, and writes what is missing or due. Deleting the Secret asks for a new key and
   * a new password.
   */
  Ensured ensure(EtcdCluster cluster) {
    known
        .asMap()
        .computeIfPresent(
            cluster.ref(), (ref, keys) -> keys.uid().equals(cluster.uid()) ? keys : null);
    stored.invalidate(cluster.ref());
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
      Optional<String> named = Optional.ofNullable(cluster.getSpec().auth.rootPasswordSecret);
      Keys keys =
          next(
              cluster,
              live,
              value(named.flatMap(name -> api.find(Secret.class, name)), EtcdTokens.PASSWORD));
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

  /**
   * The key and the password that the Secret has, unless a rotation asks for others. Each other key
   * that members may have read becomes a former one.
   */
  private Keys next(EtcdCluster cluster, Optional<Secret> live, Optional<Password> root) {
    Optional<String> asked = askedAt(cluster);
    Optional<Secret> current =
        live.filter(secret -> asked.isEmpty() || asked.equals(madeFor(secret)));
    Password signing = value(current, EtcdTokens.KEY).orElseGet(AuthSecrets::random);
    Stream<Password> stored =
        Stream.concat(
            value(live, EtcdTokens.KEY).stream(),
            value(live, EtcdTokens.FORMER_KEYS).stream()
                .flatMap(keys -> keys.text().lines())
                .map(Password::new));
    Stream<Password> remembered =
        known(cluster.ref()).filter(keys -> !keys.signing().equals(signing)).stream()
            .flatMap(Keys::all);
    return new Keys(
        cluster.uid(),
        signing,
        Stream.concat(stored, remembered).filter(key -> !key.equals(signing)).distinct().toList(),
        value(current, EtcdTokens.PASSWORD).orElseGet(AuthSecrets::random),
        root);
  }

  /**
   * Call it when all members have restarted since the last {@link #ensure}.
   *
   * @throws PortFailure if the API server could not be asked
   */
  void forgetFormerKeys(EtcdCluster cluster) {
    Keys keys = known(cluster.ref()).orElseThrow();
    Keys rest = new Keys(keys.uid(), keys.signing(), List.of(), keys.administrator(), keys.root());
    ClusterApi api = new ClusterApi(server, cluster);
    Optional<Secret> live = api.find(Secret.class, EtcdTokens.secret(cluster));
    if (value(live, EtcdTokens.KEY).equals(Optional.of(keys.signing()))) {
      try {
        write(api, live, rest);
      } catch (NotWrittenException e) {
        throw new PortFailure(
            "write Secret " + EtcdTokens.secret(cluster),
            e.result.refusal().map(Ensured.Refusal::why).orElse("it was changed meanwhile"));
      }
      known.put(cluster.ref(), rest);
    }
  }

  private static Optional<String> askedAt(EtcdCluster cluster) {
    return cluster.rotation().map(rotation -> rotation.askedAt().toString());
  }

  private static Optional<String> madeFor(Secret secret) {
    return Optional.ofNullable(
        secret.getMetadata().getAnnotations().get(EtcdCluster.ROTATE_SECRETS));
  }

  private static Password random() {
    return new Password(SecretText.random());
  }

  private static Optional<Password> value(Optional<Secret> live, String key) {
    return live.flatMap(secret -> SecretText.of(secret, key)).map(Password::new);
  }

  /** The same request stores the keys, and the rotation that they were made for. */
  private void write(ClusterApi api, Optional<Secret> live, Keys keys) {
    Map<String, String> texts = new TreeMap<>();
    texts.put(EtcdTokens.KEY, keys.signing().text());
    texts.put(EtcdTokens.USERNAME, Authentication.ADMINISTRATOR);
    texts.put(EtcdTokens.PASSWORD, keys.administrator().text());
    if (!keys.former().isEmpty()) {
      texts.put(
          EtcdTokens.FORMER_KEYS,
          keys.former().stream().map(Password::text).collect(Collectors.joining("\n")));
    }
    Map<String, String> data = SecretText.encode(texts);
    var metadata =
        live.map(Secret::getMetadata)
            .orElseGet(() -> Ownership.metadata(api.cluster(), EtcdTokens.secret(api.cluster())))
            .edit();
    askedAt(api.cluster())
        .ifPresent(at -> metadata.addToAnnotations(EtcdCluster.ROTATE_SECRETS, at));
    JsonPatch patch =
        new JsonPatch()
            .set("/data", data)
            .set("/metadata/annotations", metadata.build().getAnnotations());
    Secret written =
        live.map(found -> data.equals(found.getData()) ? found : api.patch(found, patch))
            .orElseGet(
                () ->
                    api.create(
                        new SecretBuilder().withMetadata(metadata.build()).withData(data).build()));
    stored.put(api.cluster().ref(), SecretsOfData.withoutData(written));
    versions.note(SecretVersions.Seen.of(written));
  }
}
