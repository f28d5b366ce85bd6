package dev.requorum.e2e.scenario;

import dev.requorum.fabric8.controlplane.Await;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.VersionInfo;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The cluster that {@code $KUBECONFIG} names. One operator, installed from {@code
 * deploy/install.yaml}, serves all namespaces and stays there afterwards.
 */
public record ClusterSite(KubernetesClient client, InstalledOperator installed) implements Site {
  private static final int OLDEST_MINOR = 31;
  private static final List<String> OVER_TLS =
      List.of(
          "--endpoints=https://localhost:2379",
          "--cacert=/etc/etcd-certs/server/ca.crt",
          "--cert=/etc/etcd-certs/server/tls.crt",
          "--key=/etc/etcd-certs/server/tls.key");

  /** Prints which cluster that is, and then {@link InstalledOperator#install installs} on it. */
  public static ClusterSite open() {
    if (Site.setting("KUBECONFIG").isEmpty()) {
      throw new IllegalStateException("KUBECONFIG must name the kubeconfig of the cluster to use");
    }
    KubernetesClient client = new KubernetesClientBuilder().build();
    try {
      requireVersion(client);
      return new ClusterSite(client, InstalledOperator.install(client));
    } catch (RuntimeException | AssertionError failure) {
      client.close();
      throw failure;
    }
  }

  private static void requireVersion(KubernetesClient client) {
    VersionInfo version;
    try {
      version = client.getKubernetesVersion();
    } catch (KubernetesClientException e) {
      throw new IllegalStateException(
          "the cluster that KUBECONFIG (%s) names does not answer: %s"
              .formatted(System.getenv("KUBECONFIG"), e.getMessage()),
          e);
    }
    String name = version.getGitVersion();
    System.out.printf("cluster: %s, Kubernetes %s%n", client.getMasterUrl(), name);
    if (Integer.parseInt(version.getMinor().replaceAll("[^0-9].*", "")) < OLDEST_MINOR) {
      throw new IllegalStateException(
          "the cluster must be Kubernetes 1.%d or newer, not %s".formatted(OLDEST_MINOR, name));
    }
  }

  /** First deletes what an earlier run left, but no namespace that scenarios did not create. */
  @Override
  public String createNamespace(String suffix) {
    String name = "requorum-e2e-" + suffix;
    var stored = client.namespaces().withName(name);
    Namespace former = stored.get();
    if (former != null) {
      if (!"true".equals(former.getMetadata().getLabels().get(LABEL))) {
        throw new IllegalStateException(
            "namespace %s is not the scenarios' (no label %s=true): delete it first"
                .formatted(name, LABEL));
      }
      deleteNamespace(name);
      Await.until(name + " is gone", TestCluster.LIMIT, () -> stored.get() == null, stored::get);
    }
    return Site.super.createNamespace(name);
  }

  @Override
  public void deleteNamespace(String namespace) {
    new HeldPods(this, namespace).policy().remove();
    Site.super.deleteNamespace(namespace);
  }

  @Override
  public OperatorHandle operator(String namespace) {
    return installed;
  }

  @Override
  public String operatorNamespace(String namespace) {
    return OperatorDeployment.NAMESPACE;
  }

  @Override
  public String etcdctl(String namespace, String pod, String... arguments) {
    List<String> command = new ArrayList<>(List.of("/usr/local/bin/etcdctl"));
    var volumes = client(namespace).pods().withName(pod).require().getSpec().getVolumes();
    if (volumes.stream().anyMatch(volume -> volume.getSecret() != null)) {
      command.addAll(OVER_TLS);
    }
    command.addAll(List.of(arguments));
    return exec(namespace, pod, command.toArray(String[]::new));
  }

  @Override
  public String exec(String namespace, String pod, String... command) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    var container = client.pods().inNamespace(namespace).withName(pod).inContainer("etcd");
    try (ExecWatch running = container.writingOutput(out).writingError(err).exec(command)) {
      if (running.exitCode().orTimeout(20, TimeUnit.SECONDS).join() != 0) {
        throw new IllegalStateException(
            "%s failed in %s: %s"
                .formatted(List.of(command), pod, err.toString(StandardCharsets.UTF_8)));
      }
      return out.toString(StandardCharsets.UTF_8);
    }
  }

  @Override
  public void holdDown(String namespace, Collection<String> pods) {
    new HeldPods(this, namespace).hold(pods);
  }

  @Override
  public void release(String namespace, Collection<String> pods) {
    new HeldPods(this, namespace).release(pods);
  }

  @Override
  public void close() {
    client.close();
  }
}
