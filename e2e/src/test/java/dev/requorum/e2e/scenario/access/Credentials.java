package dev.requorum.e2e.scenario.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import dev.requorum.e2e.application.UserClient;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.resources.api.EtcdCluster;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads what a reader of a cluster's Secrets gets, as files for a {@link UserClient}. */
record Credentials(TestCluster cluster) {

  Map<String, String> sharedCertificate() {
    return secret("-client-tls");
  }

  Map<String, String> administrator() {
    return only(secret("-auth"), "username", "password");
  }

  String tokenKey() {
    return secret("-auth").get("token.key");
  }

  /** A token for root. etcd answers a read only if it names the last change of the users. */
  Map<String, String> tokenOf(String key) {
    String revision =
        cluster
            .member(0)
            .etcdctl("auth", "status")
            .replaceFirst("(?s).*AuthRevision: ", "")
            .strip();
    String claims = "{\"username\":\"root\",\"revision\":%s}".formatted(revision);
    String signed =
        encode("{\"alg\":\"HS256\"}".getBytes(UTF_8)) + "." + encode(claims.getBytes(UTF_8));

    return Map.of(
        "token",
        signed
            + "."
            + encode(Hashing.hmacSha256(key.getBytes(UTF_8)).hashString(signed, UTF_8).asBytes()));
  }

  /** These files, with today's address and CA of the cluster. */
  Map<String, String> completed(Map<String, String> files) {
    Map<String, String> all = new HashMap<>(files);
    all.put("endpoint", "https://" + cluster.member(0).host());
    if (hasTls()) {
      all.put("ca.crt", sharedCertificate().get("ca.crt"));
    }
    return all;
  }

  UserClient client(Map<String, String> files) {
    return new UserClient(cluster, completed(files));
  }

  boolean hasTls() {
    return cluster.resource().require().getSpec().tls != null;
  }

  void rotate() {
    cluster.annotate(EtcdCluster.ROTATE_SECRETS, Instant.now().toString());
  }

  void awaitRotated() {
    cluster.awaitCondition("SecretsRotated", "True");
    cluster.awaitCondition("Ready", "True");
  }

  Map<String, String> secret(String suffix) {
    Map<String, String> data =
        cluster.client().secrets().withName(cluster.name() + suffix).require().getData();
    return Map.copyOf(
        Maps.transformValues(data, value -> new String(Base64.getDecoder().decode(value), UTF_8)));
  }

  static Map<String, String> only(Map<String, String> files, String... keys) {
    return Map.copyOf(Maps.filterKeys(files, List.of(keys)::contains));
  }

  private static String encode(byte[] part) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(part);
  }
}
