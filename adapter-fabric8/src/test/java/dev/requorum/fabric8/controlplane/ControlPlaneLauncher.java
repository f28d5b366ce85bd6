package dev.requorum.fabric8.controlplane;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Launches a real kube-apiserver with its own etcd, and a kube-controller-manager for it. All tests
 * and the local world start their control plane here. The processes end with this JVM.
 */
public final class ControlPlaneLauncher {
  private final Path directory = Files.createTempDirectory("requorum-control-plane");
  private final Path certificate = directory.resolve("apiserver.crt");

  /** The server makes it at its start, after its certificate. It also signs tokens with it. */
  private final Path key = directory.resolve("apiserver.key");

  private final String adminToken = UUID.randomUUID().toString();
  private final List<String> wrapper;
  private final Path logs;
  private final String url;

  /**
   * Returns when the server is ready.
   *
   * @param wrapper the command that runs each process, such as nsenter; may be empty
   * @param logs a directory, if the logs are to outlive the processes
   */
  public ControlPlaneLauncher(
      String address, List<String> wrapper, Optional<Path> logs, String... flags)
      throws IOException {
    this.wrapper = wrapper;
    this.logs = logs.orElse(directory);
    int port = FreePorts.next();
    String etcdUrl = "http://127.0.0.1:" + FreePorts.next();
    this.url = "https://%s:%d".formatted(isIpv6(address) ? "[" + address + "]" : address, port);
    Daemon etcd = start("etcd", etcdFlags(etcdUrl));
    Daemon server = start("kube-apiserver", serverFlags(address, port, etcdUrl), flags);
    Supplier<String> log = () -> etcd.lastWords() + "\n" + server.lastWords();
    Duration limit = Duration.ofMinutes(2);
    Await.until("a certificate", limit, () -> Files.exists(key), log);
    Config once = admin().withRequestRetryBackoffLimit(0).build();
    try (KubernetesClient client = new KubernetesClientBuilder().withConfig(once).build()) {
      Await.until("kube-apiserver is ready", limit, () -> isReady(client), log);
    }
  }

  private List<String> etcdFlags(String etcdUrl) {
    return List.of(
        "--data-dir=" + directory.resolve("data"),
        "--unsafe-no-fsync",
        "--log-level=warn",
        "--listen-client-urls=" + etcdUrl,
        "--advertise-client-urls=" + etcdUrl,
        "--listen-peer-urls=http://127.0.0.1:0");
  }

  private List<String> serverFlags(String address, int port, String etcdUrl) throws IOException {
    Path tokens =
        Files.writeString(directory.resolve("tokens"), adminToken + ",admin,1,system:masters\n");
    return List.of(
        "--etcd-servers=" + etcdUrl,
        "--bind-address=" + address,
        "--advertise-address=" + address,
        "--secure-port=" + port,
        "--endpoint-reconciler-type=none",
        "--enable-priority-and-fairness=false",
        "--cert-dir=" + directory,
        "--token-auth-file=" + tokens,
        "--anonymous-auth=false",
        "--authorization-mode=RBAC",
        "--service-cluster-ip-range=" + (isIpv6(address) ? "fd00:96::/112" : "10.96.0.0/16"),
        "--service-account-issuer=https://kubernetes.default.svc",
        "--service-account-key-file=" + key,
        "--service-account-signing-key-file=" + key);
  }

  private static boolean isIpv6(String address) {
    return address.contains(":");
  }

  private static boolean isReady(KubernetesClient client) {
    try {
      return "ok".equals(client.raw("/readyz"));
    } catch (KubernetesClientException notYet) {
      return false;
    }
  }

  /** Starts these controllers, which are named without the suffix {@code -controller}. */
  public Daemon startControllers(List<String> names, String... flags) {
    List<String> common =
        List.of(
            "--kubeconfig=" + kubeconfig("default", adminToken),
            "--controllers="
                + String.join(",", names.stream().map(name -> name + "-controller").toList()),
            "--leader-elect=false",
            "--kube-api-qps=1000",
            "--kube-api-burst=1000",
            "--secure-port=0");
    return start("kube-controller-manager", common, flags);
  }

  private Daemon start(String name, List<String> flags, String... more) {
    List<String> command = new ArrayList<>(wrapper);
    command.add(Binaries.path(name).toString());
    command.addAll(flags);
    return new Daemon(command, List.of(more), directory, logs.resolve(name + ".log"));
  }

  /** The settings of a client with all rights. */
  public ConfigBuilder admin() {
    return new ConfigBuilder(Config.empty())
        .withMasterUrl(url)
        .withOauthToken(adminToken)
        .withCaCertFile(certificate.toString());
  }

  /** Writes a kubeconfig for the bearer of the token. */
  public Path kubeconfig(String namespace, String token) {
    String text =
        """
        apiVersion: v1
        kind: Config
        clusters: [{name: test, cluster: {server: "%s", certificate-authority: "%s"}}]
        users: [{name: user, user: {token: "%s"}}]
        contexts: [{name: test, context: {cluster: test, user: user, namespace: "%s"}}]
        current-context: test
        """
            .formatted(url, certificate, token, namespace);
    try {
      return Files.writeString(Files.createTempFile(directory, namespace, ".kubeconfig"), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
