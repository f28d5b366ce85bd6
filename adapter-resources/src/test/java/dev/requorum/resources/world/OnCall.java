package dev.requorum.resources.world;

import static dev.requorum.resources.world.OperatorWorld.repository;
import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.fabric8.controlplane.ControlPlane;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A person who runs the plugin with the real kubectl, and at first may only get the EtcdCluster.
 * The operator's namespace is that of the cluster. There is no kubelet, so logs come from files.
 */
public final class OnCall {

  private static final String KUBECTL =
      """
      #!/bin/sh
      if [ "$1" = logs ]; then
        '%1$s' "$@" && echo "$@" >>"$HOME/asked-for-logs" && exec cat "$HOME/log"
        exit 1
      fi
      exec '%1$s' "$@"
      """;

  private final Path home;
  private final TestCluster cluster;
  private final String user = "on-call-" + UUID.randomUUID();
  private final Path kubeconfig = ControlPlane.shared().kubeconfig();

  public OnCall(Path home, TestCluster cluster) throws IOException {
    Optional<Path> kubectl = Binaries.find("kubectl");
    assumeTrue(
        kubectl.isPresent(),
        "$REQUORUM_BIN lacks it: e2e/binaries/ensure.sh --for cluster kubectl");
    this.home = home;
    this.cluster = cluster;
    Path script = Files.writeString(home.resolve("kubectl"), KUBECTL.formatted(kubectl.get()));
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    may("get", "etcdclusters");
  }

  /** Grants verbs on resources in the cluster's namespace. Both are separated by commas. */
  public void may(String verbs, String resources) {
    String name = "role-" + UUID.randomUUID();
    String rules = "rules: [{apiGroups: ['*'], verbs: [%s], resources: [%s]}]";
    String binding = "roleRef: {kind: Role, name: %s}, subjects: [{kind: User, name: %s}]";
    cluster.world().add(cluster.namespace(), Role.class, name, rules.formatted(verbs, resources));
    cluster
        .world()
        .add(cluster.namespace(), RoleBinding.class, name, binding.formatted(name, user));
    var review =
        new SubjectAccessReviewBuilder()
            .withNewSpec()
            .withUser(user)
            .withNewResourceAttributes()
            .withNamespace(cluster.namespace())
            .withVerb(verbs.split(",", -1)[0])
            .withResource(resources.split(",", -1)[0])
            .endResourceAttributes()
            .endSpec()
            .build();
    var reviews = cluster.world().admin().authorization().v1().subjectAccessReview();
    eventually(() -> assertThat(reviews.create(review).getStatus().getAllowed()).isTrue());
  }

  /** Every container has this log. */
  public void findsInLogs(String log) throws IOException {
    Files.writeString(home.resolve("log"), log);
  }

  /** The arguments of each {@code kubectl logs} that the API server allowed. */
  public List<String> askedForLogs() throws IOException {
    return Files.readAllLines(home.resolve("asked-for-logs"));
  }

  public Program runs(String command) throws IOException, InterruptedException {
    return Program.run(
        home,
        "env",
        "-i",
        "HOME=" + home,
        "PATH=" + home + ":" + System.getenv("PATH"),
        "KUBECONFIG=" + kubeconfig,
        "REQUORUM_NAMESPACE=" + cluster.namespace(),
        repository("deploy/kubectl-requorum"),
        command,
        (command.equals("status") ? "--field-selector=metadata.name=" : "") + cluster.name(),
        "-n",
        cluster.namespace(),
        "--as",
        user);
  }
}
