package dev.requorum.e2e.stage;

import dev.requorum.e2e.fixture.ClusterSite;
import dev.requorum.e2e.fixture.OperatorDeployment;
import dev.requorum.e2e.fixture.OperatorHandle;
import dev.requorum.e2e.fixture.Site;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.Assertions;

/**
 * An operator with an entry point of the tests, on a host beside the nodes of our own cluster
 * ({@code e2e/cluster/host.sh}). It has the rights of the installed one, which is away meanwhile.
 */
final class HostOperator implements OperatorHandle {
  private static final String KUBECONFIG =
      """
      apiVersion: v1
      kind: Config
      clusters: [{name: own, cluster: {server: "%s", certificate-authority: "%s"}}]
      users: [{name: operator, user: {token: "%s"}}]
      contexts: [{name: own, context: {cluster: own, user: operator}}]
      current-context: own
      """;

  private final ProcessBuilder builder = new ProcessBuilder().redirectErrorStream(true);
  private final Path log = privateFile("");
  private final OperatorHandle installed;
  private Process process;

  HostOperator(Site site, String namespace, Class<?> main, Map<String, String> settings) {
    OwnCluster.require();
    builder.command().add(OwnCluster.SCRIPTS.resolve("host.sh").toString());
    builder.command().add(System.getProperty("java.home") + "/bin/java");
    builder.command().addAll(List.of("-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    builder.command().addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().putAll(SHORT_WAITS);
    builder.environment().putAll(settings);
    builder.environment().put("OPERATOR_IMAGE", ((ClusterSite) site).installed().image());
    builder.environment().put("WATCH_NAMESPACES", namespace);
    builder.environment().put("POD_NAME", "host");
    builder.environment().put("LEASE_NAMESPACE", OperatorDeployment.NAMESPACE);
    builder.environment().put("KUBECONFIG", privateFile(kubeconfig(site)).toString());
    installed = site.operator(namespace);
    installed.kill();
    start();
  }

  /** Good for an hour. */
  private static String kubeconfig(Site site) {
    var config = site.client().getConfiguration();
    var accounts = site.client().serviceAccounts().inNamespace(OperatorDeployment.NAMESPACE);
    String token = accounts.withName(OperatorDeployment.NAME).tokenRequest().getStatus().getToken();
    return KUBECONFIG.formatted(config.getMasterUrl(), config.getCaCertFile(), token);
  }

  private static Path privateFile(String text) {
    try {
      return Files.writeString(Files.createTempFile("requorum-operator", ""), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void start() {
    try {
      if (process == null || !process.isAlive()) {
        process = builder.start();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void kill() {
    process.destroyForcibly().onExit().orTimeout(1, TimeUnit.MINUTES).join();
  }

  @Override
  public void replace() {
    process.destroy();
    process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
    start();
  }

  @Override
  public String log() {
    return Assertions.contentOf(log.toFile());
  }

  @Override
  public void close() {
    kill();
    installed.close();
  }
}
