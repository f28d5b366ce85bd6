package dev.requorum.resources.objects;

import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSourceBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.time.Duration;
import java.util.List;

/**
 * How a member takes tokens that the operator signs. A login needs a quorum, and members tell their
 * status only to those who are logged in. So with a password alone, an operator could not see a
 * cluster that has lost its quorum.
 */
public final class EtcdTokens {

  /** In the Secret: the key with which tokens are signed. */
  public static final String KEY = "token.key";

  /** In the Secret, until all members have restarted: the keys before it, one in each line. */
  public static final String FORMER_KEYS = "former.keys";

  /** In the Secret: name and password of the user for people. */
  public static final String USERNAME = "username";

  public static final String PASSWORD = "password";

  private static final String VOLUME = "token-key";
  private static final String DIRECTORY = "/etc/etcd-auth";
  private static final String KEY_FILE = "priv-key=" + DIRECTORY + "/" + KEY;

  /**
   * etcd's Go client opens all watches with the token of its first one, so that must last. A signed
   * token costs no memory, and ends with any change of a user or of the key.
   */
  private static final String METHOD = "jwt,sign-method=HS256,ttl=8760h," + KEY_FILE;

  /**
   * Members that demand certificates keep each token in memory, until it was unused for so long.
   */
  private static final Duration UNUSED_TOKEN = Duration.ofDays(1);

  private EtcdTokens() {}

  public static String secret(EtcdCluster cluster) {
    return cluster.name() + "-auth";
  }

  /**
   * Whether this etcd would know the operator if authentication were on: by its token or its
   * certificate.
   */
  public static boolean knowsOperator(EtcdContainer etcd) {
    return areTakenBy(etcd)
        || (etcd.serving() == Serving.TLS && !etcd.option("trusted-ca-file").isEmpty());
  }

  static boolean areTakenBy(EtcdContainer etcd) {
    return etcd.option("auth-token").endsWith(KEY_FILE);
  }

  static String arg() {
    return "--auth-token=" + METHOD;
  }

  /** For members that take no signed tokens. */
  static String lifetimeArg() {
    return "--auth-token-ttl=" + UNUSED_TOKEN.toSeconds();
  }

  static Volume volume(EtcdCluster cluster) {
    return new VolumeBuilder()
        .withName(VOLUME)
        .withNewSecret()
        .withSecretName(secret(cluster))
        .endSecret()
        .build();
  }

  static VolumeMount mount() {
    return new VolumeMountBuilder()
        .withName(VOLUME)
        .withReadOnly(true)
        .withMountPath(DIRECTORY)
        .build();
  }

  /** The variables with which etcdctl in a member's pod logs in. */
  static List<EnvVar> etcdctlVariables(EtcdCluster cluster) {
    return List.of(
        variable("ETCDCTL_USER", cluster, USERNAME),
        variable("ETCDCTL_PASSWORD", cluster, PASSWORD));
  }

  private static EnvVar variable(String name, EtcdCluster cluster, String key) {
    return new EnvVar(
        name,
        null,
        new EnvVarSourceBuilder().withNewSecretKeyRef(key, secret(cluster), true).build());
  }
}
