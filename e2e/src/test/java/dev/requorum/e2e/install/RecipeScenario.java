package dev.requorum.e2e.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.stage.Partition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;

/**
 * A scenario that types docs/recipes.md. Its programs run beside the nodes, and have the files of
 * their Secret in a directory. They are the only applications in its cluster.
 */
abstract class RecipeScenario extends ManualScenario {

  /** What the cluster is rebuilt from. Both lack the latest writes. */
  enum Source {
    LAGGING_SURVIVOR,
    BACKUP
  }

  private static final String SECRET_FILES = "secret";

  private String apps;
  private String user;
  private Partition cut;
  private int programs;

  @BeforeEach
  final void createNamespaceOfApplications() {
    apps = site.createNamespace(namespace.replace("requorum-e2e-", "apps-"));
    afterTest(() -> site.deleteNamespace(apps));
    operator();
  }

  /** The block, for the two namespaces that this scenario has already. */
  @Override
  protected String shown(String page, String words) throws IOException {
    return super.shown(page, words)
        .replace("kubectl create namespace etcd; kubectl create namespace apps\n", "")
        .replace("namespace: etcd", "namespace: " + namespace)
        .replaceAll("\\bapps(?![-\\w])", apps);
  }

  /** Types the first recipe, and shortens the waits before a rebuild. */
  void startCluster() throws Exception {
    type("recipes.md", "kind: EtcdCluster");
    cluster.change("recovery: {gracePeriod: 5s, downGracePeriod: 8s}");
    cluster.awaitHealthy();
  }

  /** Writes the files of this user's Secret, as a kubelet does for a pod. */
  void mountSecretOf(String name) throws IOException {
    user = name;
    Path directory = Files.createDirectories(terminal.home().resolve(SECRET_FILES));
    for (String key : secret().keySet()) {
      Files.writeString(directory.resolve(key), secretValue(key));
    }
  }

  String secretValue(String key) {
    return new String(Base64.getDecoder().decode(secret().get(key)), UTF_8);
  }

  private Map<String, String> secret() {
    return site.client(apps).secrets().withName(user + "-etcd").require().getData();
  }

  String withSecretFiles(String text) {
    return text.replace("/etc/etcd", terminal.home().resolve(SECRET_FILES).toString());
  }

  /** The command that runs these commands beside the nodes. */
  String onHost(String commands) {
    return onHost("", commands);
  }

  String onHost(String launcher, String commands) {
    String quoted = withSecretFiles(commands).replace("'", "'\\''");
    return "exec \"$CHECKOUT/e2e/cluster/host.sh\" %s bash -euo pipefail -c '%s'"
        .formatted(launcher, quoted);
  }

  /** The command that runs kubectl for the guest API server. */
  String guest(String arguments) {
    return onHost("kubectl --kubeconfig=guest.kubeconfig --request-timeout=20s " + arguments);
  }

  /** Runs it until the test ends. Its output stays in {@code target/recipes}. */
  HostProgram startProgram(String name, String command) throws IOException {
    Path logs = Files.createDirectories(Path.of("target", "recipes", namespace).toAbsolutePath());
    Path log = logs.resolve("%d-%s.log".formatted(++programs, name));
    HostProgram program = new HostProgram(terminal.shell(command), log);
    afterTest(program);
    return program;
  }

  /** What is written from now on is not in the source. */
  void fallBehind(Source source) {
    if (source == Source.BACKUP) {
      new BackupOnDemand(cluster).makeOnClaim();
      return;
    }
    // A client that is connected to this member would stay there, and could not write.
    String former = member(2).podUid();
    member(2).pod().delete();
    cluster.await("demo-2 has restarted", () -> !member(2).podUid().equals(former));
    cluster.await("demo-2 has caught up", () -> member(2).tryPut("probe", "1"));
    cluster.awaitHealthy();
    cut = cut(List.of(2), List.of(0, 1));
    member(0).awaitWrites();
  }

  /** Returns when the rebuild has begun. */
  void loseAllBut(Source source) {
    if (source == Source.BACKUP) {
      cluster.loseAllDisks();
      cluster.await("a rebuild begins", () -> cluster.attempts() > 0);
    } else {
      cluster.loseDisks(List.of(0, 1));
    }
  }

  void awaitRebuilt() {
    if (cut != null) {
      cluster.awaitPhase("ScalingOut");
      cut.heal();
    }
    cluster.awaitCompleted();
  }

  /** With the files of the Secret, etcdctl reads keys with this prefix, and no others. */
  void assertReadsOnly(String prefix) throws Exception {
    terminal.install("etcdctl");
    String get =
        """
        cd /etc/etcd
        [ ! -e password ] || export ETCDCTL_USER=$(cat username) ETCDCTL_PASSWORD=$(cat password)
        [ ! -e tls.crt ] || export ETCDCTL_CERT=tls.crt ETCDCTL_KEY=tls.key
        etcdctl --endpoints=$(cat endpoint) --cacert=ca.crt get --keys-only --prefix \
        """;
    assertThat(terminal.type(onHost(get + prefix))).startsWith(prefix);
    for (String other : List.of("/hello/", "/", "''")) {
      assertThat(terminal.refusal(onHost(get + other))).contains("permission denied");
    }
  }
}
