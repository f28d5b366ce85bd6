package dev.requorum.resources.objects;

import static dev.requorum.fabric8.objects.ClaimAnnotations.CLUSTER;
import static dev.requorum.fabric8.objects.ClaimAnnotations.DIRECTORY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Reason;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.FoundData;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.resources.objects.Ensured.Refusal;
import dev.requorum.resources.validation.SampleClusters;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("O02")
@DisplayName("A cluster over claims that were there before it")
class FormerDataTest extends ObjectsFixture {

  @Test
  @DisplayName("starts no member before a pod for each claim has read whose data is on it")
  void own() {
    leaveClaim("etcd-data-demo-0", Map.of(CLUSTER, "another"));
    leaveClaim("etcd-data-demo-4", Map.of());
    leaveClaim("etcd-data-other-7", Map.of());

    assertThat(ensure(NEW)).isInstanceOf(Ensured.Waiting.class);

    assertThat(podNames()).containsExactly("demo-0-check-data", "demo-4-check-data");
    Pod pod = all(Pod.class).get(0);
    assertThat(pod.getMetadata().getLabels()).doesNotContainKeys("app", "controller");
    assertThat(pod.getSpec().getContainers().get(0).getImage()).isEqualTo(IMAGE.name());
    assertThat(pod.getSpec().getContainers().get(0).getArgs())
        .containsExactly("check-data", "/var/lib/etcd", ".", namespace, "demo");
    assertThat(pod.getSpec().getContainers().get(0).getVolumeMounts())
        .singleElement()
        .returns(null, VolumeMount::getSubPath)
        .returns(true, VolumeMount::getReadOnly);
    assertThat(pod.getSpec().getVolumes().get(0).getPersistentVolumeClaim().getClaimName())
        .isEqualTo("etcd-data-demo-0");
    assertThat(end("demo-0", 0, found("demo-0", 7, null))).isInstanceOf(Ensured.Waiting.class);
    assertThat(existing()).isEmpty();

    assertThat(end("demo-4", 0, found("demo-4", 7, null))).isEqualTo(DONE);
    assertThat(StatefulSets.window(statefulSet())).isEqualTo(new OrdinalWindow(0, 5));
    assertSealedIn("/var/lib/etcd");
    assertThat(podNames()).doesNotContain("demo-0-check-data", "demo-4-check-data");
  }

  @Test
  @DisplayName("reads a claim with the small CPU request if its node has no room for more")
  void fullNode() {
    leaveClaim("etcd-data-demo-0", Map.of());
    ensure(NEW);
    assertThat(cpuRequest()).isEqualTo("100m");
    OperatorWorld.patchStatus(
        admin.pods().inNamespace(namespace).withName("demo-0-check-data"),
        "phase: Failed, reason: OutOfcpu");

    assertThat(ensure(NEW)).isInstanceOf(Ensured.Waiting.class);

    assertThat(cpuRequest()).isEqualTo("10m");
  }

  @Test
  @DisplayName("reads a claim with the resources of spec.taskPods")
  void resources() {
    ask("taskPods: {resources: {requests: {cpu: 300m}}}");
    leaveClaim("etcd-data-demo-0", Map.of());

    ensure(NEW);

    assertThat(cpuRequest()).isEqualTo("300m");
  }

  private String cpuRequest() {
    var check = all(Pod.class).get(0).getSpec().getContainers().get(0);
    return check.getResources().getRequests().get("cpu").toString();
  }

  @Test
  @DisplayName("starts none at all if one of them is a copy, and says of which cluster")
  void copied() {
    leaveClaim("etcd-data-demo-0", Map.of());
    leaveClaim("etcd-data-demo-1", Map.of());

    Ensured left = end("demo-1", 0, found("demo-1", 7, new ClusterRef("prod", "demo")));

    assertThat(refusal(Reason.COPIED_VOLUMES, left))
        .contains("copies of those of cluster prod/demo,");
    assertThat(existing()).isEmpty();
  }

  @Test
  @DisplayName("says why it is unknown whose data it is, and lets a human delete the claim")
  void unknown() {
    var claim = leaveClaim("etcd-data-demo-0", Map.of());
    String why =
        "It is unknown whose data is on claim etcd-data-demo-0: db ends too early. To try again, delete pod demo-0-check-data";
    assertThat(end("demo-0", 1, "db ends too early"))
        .isEqualTo(new Refusal(Reason.EVIDENCE_INCOMPLETE, why));

    edit(claim, live -> live.addFinalizer("test.io/kept"));
    admin.resource(claim).delete();

    assertThat(ensure(NEW)).isInstanceOf(Ensured.Waiting.class);
    assertThat(podNames()).isEmpty();
  }

  @Test
  @DisplayName("starts in the directory that was restored last, also after <name>-state is lost")
  void afterRestores() {
    leaveRestored("etcd-data-demo-0", "20261125-034918-2-1");
    leaveRestored("etcd-data-demo-1", "20261125-034918-2-10");
    leaveRestored("etcd-data-demo-2", "20261125-034918-2-9");
    leaveRestored("etcd-data-demo-3", "20261125-034917-10-3");
    leaveClaim("etcd-data-demo-4", Map.of(CLUSTER, cluster.uid()));
    leaveRestored("other-demo-5", "20300101-000000-0-1");

    ensure(NEW);
    assertSealedIn("/var/lib/etcd/20261125-034918-2-10");

    admin.resource(state()).delete();
    ensure(NEW);
    assertSealedIn("/var/lib/etcd/20261125-034918-2-10");
  }

  @Test
  @DisplayName("is told apart from a new cluster with claims of its own that lost <name>-state")
  void stateLostBeforeBootstrap() {
    ensure(NEW);
    leaveClaim("etcd-data-demo-9", Map.of(CLUSTER, cluster.uid()));
    admin.resource(state()).delete();

    ensure(NEW);

    assertThat(state().getData()).containsEntry("ETCD_INITIAL_CLUSTER_STATE", "new");
  }

  @Test
  @DisplayName("deletes no pod of another owner that has the name of one that reads a claim")
  void foreignPod() {
    leaveClaim("etcd-data-demo-0", Map.of(CLUSTER, cluster.uid()));
    world.add(
        namespace, Pod.class, "demo-0-check-data", "spec: {containers: [{name: a, image: a}]}");

    assertThat(ensure(NEW)).isEqualTo(DONE);

    assertThat(podNames()).contains("demo-0-check-data");
  }

  @Test
  @DisplayName(
      "has what it read recorded, and starts no member, if the volumes are of different moments")
  void differentMoments() {
    leaveClaim("etcd-data-demo-0", Map.of());
    leaveClaim("etcd-data-demo-4", Map.of());
    leaveClaim("etcd-data-demo-1", Map.of());
    end("demo-0", 0, found("demo-0", 7, null));
    end("demo-4", 0, found("demo-4", 7, null));

    RecoveryRecord read = ((Ensured.Surveyed) end("demo-1", 0, found("demo-1", 8, null))).record();

    assertThat(existing()).isEmpty();
    assertThat(ensure(read)).isEqualTo(DONE);
    assertThat(statefulSet().getSpec().getReplicas()).isZero();
    assertThat(podNames()).isEmpty();
  }

  @Test
  @DisplayName(
      "deletes the pods that read the claims if a restored StatefulSet starts the members meanwhile")
  void overtakenByRestore() {
    leaveClaim("etcd-data-demo-0", Map.of());
    ensure(NEW);
    StatefulSet restored =
        EtcdStatefulSet.create(
            SampleClusters.request(cluster), new OrdinalWindow(0, 0), Serving.PLAIN_TEXT);
    restored.getMetadata().setOwnerReferences(List.of());
    admin.resource(restored).create();

    ensure(NEW);

    assertThat(podNames()).isEmpty();
  }

  /** What a pod reports of a member of the voters 0, 1 and 4 that has committed so many entries. */
  private static String found(String member, long index, ClusterRef original) {
    Map<String, MemberId> ids =
        Map.of("demo-0", new MemberId(10), "demo-1", new MemberId(11), "demo-4", new MemberId(14));
    LogPosition last = new LogPosition(2, index);
    DiskContent content =
        new DiskContent(
            Optional.of(new DiskContent.Owner(new ClusterId(1), ids.get(member))),
            Optional.of(new DiskContent.Log(last, false)),
            Optional.of(new DiskContent.Database(last, index, List.copyOf(ids.values()))),
            "",
            new DiskContent.Space(0, 0));
    return TaskJson.write(
        List.of(
            new FoundData(
                member, Optional.of(content), 2, index, ids, Optional.ofNullable(original))));
  }

  private void assertSealedIn(String directory) {
    assertThat(state().getData())
        .containsEntry("ETCD_INITIAL_CLUSTER_STATE", "existing")
        .containsEntry("ETCD_INITIAL_CLUSTER", "sealed=http://sealed.invalid:2380")
        .containsEntry("ETCD_DATA_DIR", directory);
  }

  private void leaveRestored(String claim, String directory) {
    leaveClaim(claim, Map.of(DIRECTORY, directory, CLUSTER, cluster.uid()));
  }

  private Stream<String> podNames() {
    return all(Pod.class).stream().map(pod -> pod.getMetadata().getName());
  }

  /** Ends the pod that reads a member's data, and runs the next round. */
  private Ensured end(String member, int exitCode, String message) {
    ensure(NEW);
    OperatorWorld.patchStatus(
        admin.pods().inNamespace(namespace).withName(member + "-check-data"),
        "containerStatuses: [{name: check-data, state: {terminated: {exitCode: %d, message: %s}}}]"
            .formatted(exitCode, Serialization.asJson(message)));
    return ensure(NEW);
  }
}
