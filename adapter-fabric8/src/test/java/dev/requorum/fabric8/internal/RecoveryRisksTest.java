package dev.requorum.fabric8.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.requorum.fabric8.Fabric8Restoration;
import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.ControlPlaneWorld;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.record.Strategy;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The objects of another operator")
class RecoveryRisksTest {

  private static final String ETCD = "/spec/template/spec/containers/0/";
  private static final OwnerReference STORE =
      new OwnerReference("example.com/v1", true, true, "Store", "demo", "u-1");

  private final ControlPlaneWorld world = new ControlPlaneWorld();
  private final Workload workload = world.workload();
  private final ClusterRef cluster = world.cluster(0);
  private final Kubectl kubectl = new Kubectl(cluster);

  @BeforeEach
  void withoutRisks() {
    change(
        new JsonPatch()
            .set("/metadata/ownerReferences", List.of(STORE))
            .set(ETCD + "args/-", "--advertise-client-urls=http://a:2379")
            .set(ETCD + "readinessProbe", Map.of("httpGet", Map.of("port", 2379))));
    assertThat(risks()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    ETCD + "readinessProbe, no readinessProbe",
    ETCD + "envFrom, ConfigMap demo-state",
    ETCD + "args, whether etcd serves over TLS",
    "/spec/updateStrategy, OnDelete"
  })
  @DisplayName("are at risk without a part that a recovery needs")
  void missing(String path, String words) {
    change(new JsonPatch().set(path, null));

    assertThat(risks()).singleElement().asString().contains(words);
  }

  static Stream<Arguments> elsewhere() {
    return Stream.of(
        arguments("volumeMounts/0/mountPath", "/data", "Set its mountPath to /var/lib/etcd"),
        arguments("env/-", Map.of("name", "ETCD_DATA_DIR", "value", "/data"), "ETCD_DATA_DIR"),
        arguments("args/-", "--wal-dir=/wal", "--wal-dir"),
        arguments("args/-", "--config-file=/etc/etcd.yaml", "--config-file"),
        arguments(
            "volumeMounts/-",
            Map.of("name", "etcd-data", "mountPath", "/var/lib//etcd/member"),
            "is mounted at /var/lib//etcd/member"));
  }

  @ParameterizedTest(name = "{2}")
  @MethodSource("elsewhere")
  @DisplayName("are at risk, and are not rebuilt, if etcd keeps its files where no restore looks")
  void dataElsewhere(String path, Object value, String words) {
    change(new JsonPatch().set(ETCD + path, value));

    assertThat(risks()).singleElement().asString().contains(words);
    var restoration = new Fabric8Restoration(ControlPlane.shared().admin(), "any");
    assertThat(restoration.rehearse(cluster, Strategy.RESTORE).value().orElseThrow())
        .hasValueSatisfying(why -> assertThat(why).contains(words));
  }

  @Test
  @DisplayName(
      "are at risk for as long as a pod keeps its files elsewhere, whatever the template says")
  void podElsewhere() {
    String mountPath = ETCD + "volumeMounts/0/mountPath";
    change(new JsonPatch().set(mountPath, "/data"));
    workload.resize(cluster, StatefulSets.view(kubectl.set().get()), new OrdinalWindow(0, 1));
    world.settle(cluster);

    change(new JsonPatch().set(mountPath, "/var/lib/etcd"));

    assertThat(workload.observe(cluster).dataElsewhere("demo-0")).isPresent();
    assertThat(risks()).singleElement().asString().contains("pod demo-0", "mountPath");
  }

  @Test
  @DisplayName("have a state ConfigMap that is written only while it has their controller")
  void controller() {
    assertThat(writeState("first")).isTrue();
    assertThat(kubectl.state().get().getMetadata().getOwnerReferences()).containsExactly(STORE);
    assertThat(writeState("second")).isTrue();
    assertThat(risks()).isEmpty();

    change(new JsonPatch().set("/metadata/ownerReferences", List.of()));

    assertThat(writeState("third")).isFalse();
    assertThat(kubectl.state().get().getData()).containsValue("/var/lib/etcd/second");
    assertThat(risks()).singleElement().asString().contains("belongs to Store demo");
    var restoration = new Fabric8Restoration(ControlPlane.shared().admin(), "any");
    assertThat(restoration.rehearse(cluster, Strategy.RESTORE).value())
        .contains(Optional.of(risks().get(0)));
  }

  @Test
  @DisplayName("are at risk as soon as a reconciler applies replicas")
  void applies() {
    var manifest = kubectl.draft(StatefulSet.class, "demo", "spec: {replicas: 0}");
    manifest.fieldManager("theirs").serverSideApply();

    assertThat(risks()).singleElement().asString().contains("theirs sets spec.replicas of");
  }

  @Test
  @DisplayName("are at risk once a reconciler has set back what the engine wrote")
  void setsBack() {
    workload.resize(cluster, StatefulSets.view(kubectl.set().get()), new OrdinalWindow(1, 0));
    assertThat(risks()).isEmpty();

    change(new JsonPatch().set("/spec/replicas", 1).set("/spec/ordinals/start", 0));

    assertThat(risks())
        .singleElement()
        .asString()
        .contains("theirs sets spec.ordinals, spec.replicas of");
  }

  private boolean writeState(String directory) {
    InitialCluster next = InitialCluster.sealed().in(Optional.of(directory));
    return workload.writeInitialCluster(cluster, workload.observe(cluster).told(), next).isDone();
  }

  private List<String> risks() {
    return workload.observe(cluster).risks();
  }

  private void change(JsonPatch patch) {
    PatchContext theirs = PatchContext.of(PatchType.JSON);
    theirs.setFieldManager("theirs");
    kubectl.set().patch(theirs, patch.lockedTo(""));
  }
}
