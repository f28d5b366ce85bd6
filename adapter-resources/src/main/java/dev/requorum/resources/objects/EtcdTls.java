package dev.requorum.resources.objects;

import dev.requorum.core.access.MemberOptions;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How a member serves over TLS. The Secrets and their mounts are those of etcd-operator. */
public final class EtcdTls {

  private static final String DIRECTORY = "/etc/etcd-certs/";

  private static final String GATEWAY = "enable-grpc-gateway";
  private static final String PEER_NAME = "peer-cert-allowed-cn";

  private EtcdTls() {}

  static String closedGatewayArg() {
    return "--" + GATEWAY + "=false";
  }

  public static MemberOptions options(EtcdContainer etcd) {
    return new MemberOptions(
        etcd.serving(), !etcd.option(GATEWAY).equals("false"), peerName(etcd).isPresent());
  }

  static String peerNameArg(String commonName) {
    return "--" + PEER_NAME + "=" + commonName;
  }

  /** The only common name that this etcd admits at its port for peers; empty if it admits any. */
  public static Optional<String> peerName(EtcdContainer etcd) {
    return Optional.of(etcd.option(PEER_NAME)).filter(name -> !name.isEmpty());
  }

  /** The port for clients demands a certificate. */
  public static Stream<String> clientArgs() {
    return args("--", "server");
  }

  /** The port for clients asks for none. etcd would demand one as soon as it is given CAs. */
  static Stream<String> clientArgsWithoutCertificates() {
    return clientArgs().limit(2);
  }

  /** The port for peers always demands one. */
  static Stream<String> peerArgs() {
    return args("--peer-", "peer");
  }

  private static Stream<String> args(String prefix, String use) {
    return Stream.of(
        prefix + "cert-file=" + DIRECTORY + use + "/tls.crt",
        prefix + "key-file=" + DIRECTORY + use + "/tls.key",
        prefix + "trusted-ca-file=" + DIRECTORY + use + "/ca.crt",
        prefix + "client-cert-auth");
  }

  /**
   * The variables with which etcdctl in a member's pod reaches that member, with its certificate.
   * etcdctl refuses an option for which it has a variable.
   */
  static List<EnvVar> etcdctlVariables(String url) {
    return List.of(
        new EnvVar("ETCDCTL_ENDPOINTS", url, null),
        new EnvVar("ETCDCTL_CACERT", DIRECTORY + "server/ca.crt", null),
        new EnvVar("ETCDCTL_CERT", DIRECTORY + "server/tls.crt", null),
        new EnvVar("ETCDCTL_KEY", DIRECTORY + "server/tls.key", null));
  }

  public static List<Volume> volumes(EtcdCluster cluster) {
    return List.of(volume(cluster, "server"), volume(cluster, "peer"));
  }

  private static Volume volume(EtcdCluster cluster, String use) {
    var secret = new VolumeBuilder().withName(use + "-secret").withNewSecret();
    return secret.withSecretName("%s-%s-tls".formatted(cluster.name(), use)).endSecret().build();
  }

  public static List<VolumeMount> mounts() {
    return List.of(mount("server"), mount("peer"));
  }

  private static VolumeMount mount(String use) {
    var mount = new VolumeMountBuilder().withName(use + "-secret").withReadOnly(true);
    return mount.withMountPath(DIRECTORY + use).build();
  }
}
