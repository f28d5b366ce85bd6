package dev.requorum.resources.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.ports.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The objects that a restore of the namespace brings back without owners")
class LiveObjectsTest extends ObjectsFixture {

  @BeforeEach
  void restore() {
    ensure(NEW);
    existing().forEach(one -> edit(one, live -> live.getMetadata().setOwnerReferences(List.of())));
  }

  @Test
  @DisplayName("are adopted by a cluster that has not lived")
  void adopted() {
    assertThat(ensure(NEW)).isEqualTo(DONE);
    assertThat(existing()).hasSize(3).allMatch(object -> Ownership.isOwned(cluster, object));
  }

  @Test
  @DisplayName("are not adopted if they are copies from another namespace")
  void copies() {
    edit(
        statefulSet(),
        set -> set.getMetadata().getLabels().put("operator.etcd.io/cluster-namespace", "prod"));
    assertThat(refusal(Reason.NAME_TAKEN, ensure(NEW))).contains("a cluster in namespace prod");
    assertThat(existing()).noneMatch(object -> Ownership.isOwned(cluster, object));
  }

  @Test
  @DisplayName(
      "do not count as a state without their StatefulSet, and lose the pods of former tasks")
  void leftovers() {
    pod("demo-backup", TaskPod.labels("backup", "demo"));
    pod("demo-restore", Map.of("operator.etcd.io/restore", "demo"));
    pod("demo-log", Map.of());
    pod("demo-operator", TaskPod.labels("operator", "demo"));
    pod("demo-2-backup", TaskPod.labels("backup", "demo-2"));
    var live =
        new LiveObjects(Optional.empty(), Optional.<HasMetadata>of(state()), Optional.empty());
    ClusterApi api = new ClusterApi(new ApiServer(operator), cluster);

    assertThat(live.foreign(cluster, false)).isPresent();
    assertThat(live.withoutLeftovers(api, true)).isEqualTo(live);
    assertThat(live.withoutLeftovers(api, false).state()).isEmpty();
    assertThat(all(Pod.class))
        .extracting("metadata.name")
        .contains("demo-log", "demo-operator", "demo-2-backup")
        .doesNotContain("demo-backup", "demo-restore");
  }

  private void pod(String name, Map<String, String> labels) {
    var pod = new PodBuilder().withNewMetadata().withName(name).withLabels(labels).endMetadata();
    pod.withNewSpec().addNewContainer().withName("task").withImage("task").endContainer().endSpec();
    admin.resource(pod.build()).inNamespace(namespace).create();
  }
}
