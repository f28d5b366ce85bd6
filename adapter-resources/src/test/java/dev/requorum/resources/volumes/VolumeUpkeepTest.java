package dev.requorum.resources.volumes;

import static dev.requorum.resources.volumes.RestoredCluster.IN_USE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.fabric8.Fabric8Restoration;
import dev.requorum.fabric8.Fabric8Workload;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.ObjectsFixture;
import dev.requorum.resources.status.Finding;
import dev.requorum.resources.status.StatusReport;
import dev.requorum.resources.status.Turns;
import dev.requorum.resources.validation.SampleClusters;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Kept directories, on a real API server with the rights that the repository ships")
class VolumeUpkeepTest {

  private static final String IDLE = "AsDesired";
  private static final String REMOVING = "RemovingDirectory: removing directory old";
  private static final String SPEC =
      """
      size: 1, storageSpec: {volumeSizeRequest: 1Gi},
      podTemplate: {spec: {tolerations: [{key: etcd, operator: Exists}],
        imagePullSecrets: [{name: login}], securityContext: {runAsUser: 1000}}}
      """;

  private final OperatorWorld world = OperatorWorld.shared();
  private final String namespace = world.newNamespace();
  @AutoClose private final KubernetesClient client = world.operator();
  private final Fabric8Restoration claims = new Fabric8Restoration(client, "");
  private final EtcdCluster cluster = world.create(namespace, "demo", SPEC);
  private final RestoredCluster restored = new RestoredCluster();
  private StatusReport report;

  @BeforeEach
  void runningCluster() {
    ObjectsFixture.objects(client)
        .ensure(SampleClusters.request(cluster), RecoveryRecord.empty(), () -> false);
    Await.until("the member has a pod", Duration.ofMinutes(1), () -> pod() != null, () -> "");
    ready("True");
    restored.uid = cluster.uid();
    restored.claimUid = claim().uid();
    mark(IN_USE, "i-1/old i-3/.");
  }

  @Test
  @DisplayName("are removed by a restricted Job beside the member's pod, once that is ready")
  void begun() {
    mark(IN_USE, "i-1/.");
    ready("False");
    assertThat(reconcile()).contains("until demo-0 is ready");
    assertThat(job()).isNull();

    ready("True");
    assertThat(reconcile()).startsWith("RemovingDirectory: removing the former data");
    var spec = job().getSpec().getTemplate().getSpec();
    var container = spec.getContainers().get(0);
    assertThat(container.getImage()).isEqualTo("operator:test");
    assertThat(container.getArgs())
        .containsExactly("remove-directory", "/var/lib/etcd", ".", "new");
    assertThat(container.getVolumeMounts()).extracting("subPath").containsExactly("demo-0");
    assertThat(spec.getVolumes())
        .extracting("persistentVolumeClaim.claimName")
        .containsExactly("etcd-data-demo-0");
    var beside =
        spec.getAffinity().getPodAffinity().getRequiredDuringSchedulingIgnoredDuringExecution();
    assertThat(beside.get(0).getLabelSelector().getMatchLabels().entrySet())
        .containsExactly(Map.entry("statefulset.kubernetes.io/pod-name", "demo-0"))
        .isSubsetOf(pod().getMetadata().getLabels().entrySet());
    assertThat(spec.getTolerations()).extracting("key").containsExactly("etcd");
    assertThat(spec.getImagePullSecrets()).extracting("name").containsExactly("login");
    assertThat(spec.getSecurityContext().getRunAsUser()).as("who owns the data").isEqualTo(1000);
    assertThat(job().hasOwnerReferenceFor(cluster)).isTrue();
    assertThat(job().getSpec().getTemplate().getMetadata().getLabels())
        .doesNotContainKeys("app", "controller");
    String restricted = "metadata: {labels: {pod-security.kubernetes.io/enforce: restricted}}";
    Kubectl.patch(world.admin().namespaces().withName(namespace), restricted);
    Pod pod = new PodBuilder().withNewMetadata().withName("a").endMetadata().withSpec(spec).build();
    assertThat(world.admin().resource(pod).inNamespace(namespace).dryRun().create()).isNotNull();
  }

  @Test
  @DisplayName("are taken off the claim once the Job has succeeded. Unacknowledged ones stay")
  void succeeded() {
    reconcile();
    assertThat(job().getSpec().getTemplate().getSpec().getContainers().get(0).getArgs())
        .endsWith("old", "new");
    assertThat(reconcile()).startsWith(REMOVING);
    assertKept("i-1/old i-3/.");
    completeJob();

    assertThat(reconcile()).endsWith("was removed");
    assertKept("i-3/.");
    assertThat(reconcile()).startsWith(IDLE);
    assertThat(job()).isNull();
  }

  @Test
  @DisplayName("stay if the Job failed, until a human deletes it")
  void failed() {
    reconcile();
    world.add(namespace, Pod.class, "a-stranger", "spec: {containers: [{name: a, image: a}]}");
    var stranger = world.admin().pods().inNamespace(namespace).withName("a-stranger");
    var sameJobName = Map.of("batch.kubernetes.io/job-name", "demo-remove-kept");
    OperatorWorld.edit(stranger, pod -> pod.getMetadata().setLabels(sameJobName));
    OperatorWorld.patchStatus(
        stranger,
        "containerStatuses: [{name: a, state: {terminated: {exitCode: 1, message: not ours}}}]");
    endJob("FailureTarget", "Failed", "");

    assertThat(reconcile())
        .contains(
            "DirectoryNotRemoved: directory old on claim etcd-data-demo-0",
            "could not be removed: it went wrong",
            "delete Job demo-remove-kept");
    assertThat(report.warnings().get(0).key()).endsWith(job().getMetadata().getUid());
    assertKept("i-1/old i-3/.");

    world.admin().resource(job()).delete();
    assertThat(reconcile()).startsWith(REMOVING);
    assertThat(job()).isNotNull();
  }

  @ParameterizedTest
  @CsvSource({"0, was removed, i-3/.", "1, could not be removed: it is read-only, i-1/old i-3/."})
  @DisplayName("do not wait for a sidecar that keeps the Job from ending")
  void sidecar(int exitCode, String said, String kept) {
    reconcile();
    var template = job().getSpec().getTemplate();
    Pod pod =
        new PodBuilder()
            .withMetadata(template.getMetadata())
            .editMetadata()
            .withName("removing")
            .endMetadata()
            .withSpec(template.getSpec())
            .editSpec()
            .addNewContainer()
            .withName("proxy")
            .withImage("proxy")
            .endContainer()
            .endSpec()
            .build();
    var removing = world.admin().resource(pod).inNamespace(namespace);
    removing.create();
    String status =
        """
        containerStatuses: [{name: proxy, state: {running: {}}},
          {name: remove-directory, state: {terminated: {exitCode: %d, message: it is read-only}}}]""";
    OperatorWorld.patchStatus(removing, status.formatted(exitCode));

    assertThat(reconcile()).contains(said);
    assertKept(kept);
  }

  @Test
  @DisplayName("are left alone without a quorum. The Job is deleted, so that its claim can be")
  void incident() {
    reconcile();
    completeJob();
    restored.verdict = Verdict.LOST;

    assertThat(reconcile()).startsWith(IDLE);
    assertKept("i-1/old i-3/.");
    assertThat(job()).isNull();
  }

  @Test
  @DisplayName("wait until the claim names the directory in use, which is never removed")
  void inUse() {
    mark(Optional.empty(), "i-1/new");

    assertThat(reconcile()).startsWith(IDLE);
    assertKept("i-1/new");
    assertThat(reconcile()).endsWith("stays, because it is in use");
    assertKept("");
    assertThat(job()).isNull();
  }

  @Test
  @DisplayName("are not touched for a Job of that name that does not belong to the cluster")
  void foreignJob() {
    reconcile();
    OperatorWorld.edit(world.admin().resource(job()), job -> job.removeOwnerReference(cluster));
    completeJob();

    assertThat(reconcile())
        .contains("DirectoryNotRemoved", "Job demo-remove-kept is refused", "already exists");
    assertKept("i-1/old i-3/.");
    assertThat(job()).isNotNull();
  }

  /** Returns what the condition Progressing says then. */
  private String reconcile() {
    report = Turns.healthy().report();
    Turn turn = restored.turn(claim(), new Fabric8Workload(client).observe(cluster.ref()).pods());
    new VolumeUpkeep(claims, new ApiServer(client), "operator:test")
        .reconcile(cluster, turn, report);
    Finding progressing = report.finding(Finding.Type.PROGRESSING).orElseThrow();
    return progressing.reason().word() + ": " + progressing.message();
  }

  private void mark(Optional<String> directory, String kept) {
    VolumeMark mark = new VolumeMark("demo-0", restored.claimUid, restored.marks(directory, kept));
    assertThat(claims.mark(cluster.ref(), List.of(mark)).isDone()).isTrue();
  }

  private void assertKept(String kept) {
    assertThat(claim().marks()).isEqualTo(restored.marks(IN_USE, kept));
  }

  private VolumeView claim() {
    return new Fabric8Workload(client).observe(cluster.ref()).volume("demo-0").orElseThrow();
  }

  private Pod pod() {
    return world.get(Pod.class, namespace, "demo-0");
  }

  private Job job() {
    return world.get(Job.class, namespace, "demo-remove-kept");
  }

  private void ready(String truth) {
    String status = "phase: Running, conditions: [{type: Ready, status: '%s'}]";
    OperatorWorld.patchStatus(world.admin().resource(pod()), status.formatted(truth));
  }

  private void completeJob() {
    endJob("SuccessCriteriaMet", "Complete", "completionTime: '2026-01-01T00:00:00Z',");
  }

  /** The API server demands both conditions. */
  private void endJob(String first, String second, String more) {
    String status =
        """
        %s startTime: '2026-01-01T00:00:00Z',
        conditions: [{type: %s, status: 'True'}, {type: %s, status: 'True', message: it went wrong}]
        """;
    OperatorWorld.patchStatus(world.admin().resource(job()), status.formatted(more, first, second));
  }
}
