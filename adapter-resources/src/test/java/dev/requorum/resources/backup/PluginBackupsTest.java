package dev.requorum.resources.backup;

import static dev.requorum.resources.world.OperatorWorld.patchStatus;
import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.resources.world.OnCall;
import dev.requorum.resources.world.Program;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplate;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test plays the kubelet. */
@DisplayName("kubectl requorum backups, for a user without pods/exec,")
class PluginBackupsTest {

  private final TestCluster cluster = new TestCluster("demo");
  @AutoClose private final KubernetesClient operator = cluster.world().operator();
  private OnCall user;

  @BeforeEach
  void create(@TempDir Path home) throws IOException {
    cluster.create(
        "backup: {destination: {provider: s3, secretRef: {name: keys}, s3: {bucket: first}}}");
    user = new OnCall(home, cluster);
    user.may("get", "podtemplates, pods/log");
    user.may("create, get, delete", "pods");
    user.findsInLogs("the table\n");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      phase: Running, containerStatuses: [{name: mesh, state: {running: {}}}, {name: list-backups, state: {terminated: {exitCode: 0}}}] | 0 | the table
      phase: Failed, containerStatuses: [{name: list-backups, state: {terminated: {exitCode: 1}}}] | 1 | the table
      phase: Failed, reason: Evicted | 1 | has failed
      """)
  @DisplayName("creates the operator's pod, waits for its own container, and deletes the pod")
  void lists(String end, int exitCode, String words) throws Exception {
    keep("operator:1");
    FutureTask<Program> plugin = new FutureTask<>(() -> user.runs("backups"));
    new Thread(plugin).start();

    eventually(() -> assertThat(pods()).hasSize(1));
    Pod pod = pods().get(0);
    patchStatus(cluster.world().admin().resource(pod), end);
    Program ended = plugin.get(2, TimeUnit.MINUTES);

    Pod wanted =
        cluster
            .world()
            .admin()
            .resource(ListingPodCommand.pod(cluster.get(), "operator:1"))
            .dryRun()
            .create();
    assertThat(pod.getSpec()).isEqualTo(wanted.getSpec());
    assertThat(pod.getMetadata().getOwnerReferences())
        .isEqualTo(wanted.getMetadata().getOwnerReferences());
    assertThat(ended.code()).as(ended.errors()).isEqualTo(exitCode);
    assertThat(ended.output() + ended.errors())
        .contains(words)
        .doesNotContain("pods/exec", "last change");
    if (exitCode == 0) {
      assertThat(user.askedForLogs())
          .singleElement()
          .asString()
          .endsWith("--container list-backups");
    }
    assertThat(pods()).isEmpty();
  }

  @Test
  @DisplayName(
      "has a template that follows the manifest and the image, and is otherwise not written")
  void follows() {
    String version = keep("operator:1").getMetadata().getResourceVersion();
    assertThat(keep("operator:1").getMetadata().getResourceVersion()).isEqualTo(version);
    assertThat(keep("operator:2").getTemplate().toString()).contains("operator:2");

    cluster.edit(it -> it.getSpec().backup.destination.secretRef.setName("renewed"));
    assertThat(keep("operator:2").getTemplate().toString())
        .contains("name=renewed")
        .doesNotContain("name=keys");
  }

  @Test
  @DisplayName("creates no pod from a template of another owner, which the operator leaves alone")
  void foreign() throws Exception {
    cluster
        .world()
        .add(
            cluster.namespace(),
            PodTemplate.class,
            "demo-backups",
            "template: {spec: {containers: [{name: a, image: theirs}]}}");

    assertThat(keep("operator:1").toString()).doesNotContain("operator:1");
    Program plugin = user.runs("backups");
    assertThat(plugin.code()).isOne();
    assertThat(plugin.errors())
        .contains("PodTemplate demo-backups is missing", "no pod of the operator answered");
    assertThat(pods()).isEmpty();
  }

  @Test
  @DisplayName("says so if the cluster has no backups any more")
  void none() throws Exception {
    keep("operator:1");
    cluster.edit(it -> it.getSpec().backup = null);

    assertThat(user.runs("backups"))
        .isEqualTo(
            new Program(1, "", ManifestBackups.obstacle(cluster.get()).orElseThrow() + "\n"));
  }

  private PodTemplate keep(String image) {
    new ListingTemplate(new ApiServer(operator), image).keep(cluster.get());
    return cluster.object(PodTemplate.class, "-backups").require();
  }

  private List<Pod> pods() {
    return cluster.world().admin().pods().inNamespace(cluster.namespace()).list().getItems();
  }
}
