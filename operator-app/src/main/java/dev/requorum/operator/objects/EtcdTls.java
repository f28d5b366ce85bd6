package dev.requorum.operator.objects;

import dev.requorum.operator.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.List;
import java.util.stream.Stream;

/**
 * How a member serves over TLS. The Secrets, and where they are mounted, are those of
 * etcd-operator.
 */
public final class EtcdTls {

  /** Serves probes and metrics in plain text, because probes have no certificate. */
  static final int METRICS_PORT = 2381;

  private static final String DIRECTORY = "/etc/etcd-certs/";
  private static final String SERVER = "server";
  private static final String PEER = "peer";

  private EtcdTls() {}

  /** Both ports demand a certificate. */
  static List<String> args() {
    return Stream.of(
            clientArgs(),
            files("peer-", PEER),
            Stream.of(
                "--peer-client-cert-auth", "--listen-metrics-urls=http://0.0.0.0:" + METRICS_PORT))
        .flatMap(part -> part)
        .toList();
  }

  /** The port for clients demands one. */
  public static Stream<String> clientArgs() {
    return Stream.concat(files("", SERVER), Stream.of("--client-cert-auth"));
  }

  private static Stream<String> files(String prefix, String use) {
    return Stream.of(
        "--%scert-file=%s%s/tls.crt".formatted(prefix, DIRECTORY, use),
        "--%skey-file=%s%s/tls.key".formatted(prefix, DIRECTORY, use),
        "--%strusted-ca-file=%s%s/ca.crt".formatted(prefix, DIRECTORY, use));
  }

  public static List<Volume> volumes(EtcdCluster cluster) {
    return Stream.of(SERVER, PEER)
        .map(
            use ->
                new VolumeBuilder()
                    .withName(use + "-secret")
                    .withNewSecret()
                    .withSecretName("%s-%s-tls".formatted(cluster.getMetadata().getName(), use))
                    .endSecret()
                    .build())
        .toList();
  }

  public static List<VolumeMount> mounts() {
    return Stream.of(SERVER, PEER)
        .map(
            use ->
                new VolumeMountBuilder()
                    .withName(use + "-secret")
                    .withMountPath(DIRECTORY + use)
                    .withReadOnly(true)
                    .build())
        .toList();
  }
}
