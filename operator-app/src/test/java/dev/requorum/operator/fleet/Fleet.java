package dev.requorum.operator.fleet;

import dev.requorum.core.pace.StartQueue;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.world.OperatorWorld;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Clusters of three with hourly backups, in one namespace of a real API server. No backup is due
 * for 55 minutes, unless it is {@linkplain #planBackup planned}. What is asked of their status
 * comes from a watch, and costs no request. All of it ends with this JVM.
 */
final class Fleet {

  static final String NAMESPACE = "fleet";
  static final Duration BACKUP_INTERVAL = Duration.ofHours(1);

  private static final String SPEC =
      "storageSpec: {volumeSizeRequest: 64Mi},"
          + " backup: {every: 1h, destination: {provider: volume, volume: {claimName: b}}}";
  private static final String AT = "2026-01-31T12:00:00Z";

  final int size;
  final PlayedMembers members;
  private final OperatorWorld world = OperatorWorld.shared();
  private final SharedIndexInformer<EtcdCluster> watch;

  Fleet(int size, int nodes, Duration ofBackupPod) {
    this.size = size;
    world.add(null, Namespace.class, NAMESPACE, "");
    members = new PlayedMembers(NAMESPACE, size);
    PlayedBackupPods.play(NAMESPACE, ofBackupPod);
    IntStream.range(0, nodes)
        .parallel()
        .forEach(i -> world.admin().resource(otherNode(i)).create());
    IntStream.range(0, size).parallel().forEach(this::create);
    watch = world.admin().resources(EtcdCluster.class).inNamespace(NAMESPACE).inform();
  }

  private void create(int number) {
    cluster(number).create(SPEC);
    planBackup(number, Instant.now().plus(BACKUP_INTERVAL).minus(Duration.ofMinutes(5)));
  }

  /** It has no members, and 15 KB as in a cloud: most of that for the images that it lists. */
  private static Node otherNode(int number) {
    var node = new NodeBuilder().withNewMetadata().withName("other-node-" + number);
    for (int i = 0; i < 20; i++) {
      node.addToLabels("node.example.com/instance-property-" + i, "value-" + i);
    }
    var status = node.endMetadata().withNewStatus();
    for (String type : List.of("MemoryPressure", "DiskPressure", "PIDPressure", "Ready")) {
      String truth = type.equals("Ready") ? "True" : "False";
      status.addToConditions(
          new NodeCondition(AT, AT, "kubelet has no " + type, "KubeletSaysSo", truth, type));
    }
    for (int i = 0; i < 50; i++) {
      String name = "registry.example.com/platform/team-%02d/some-service".formatted(i);
      var names = List.of(name + "@sha256:" + "0123456789abcdef".repeat(4), name + ":v1.20." + i);
      status.addNewImage().withNames(names).withSizeBytes(1L << 27).endImage();
    }
    return status.endStatus().build();
  }

  private TestCluster cluster(int number) {
    return new TestCluster(world, NAMESPACE, "c-" + number);
  }

  void planBackup(int number, Instant at) {
    OperatorWorld.patchStatus(
        cluster(number).object(EtcdCluster.class, ""),
        "backup: {nextAt: '%s'}".formatted(at.truncatedTo(ChronoUnit.SECONDS)));
  }

  long calm() {
    return count(one -> has(one, "Available", "True") && has(one, "Progressing", "False"));
  }

  long waitingToStart() {
    return count(
        one ->
            one.condition("Progressing").map(Condition::getMessage).stream()
                .anyMatch(StartQueue.WHY::equals));
  }

  long backedUp() {
    return count(one -> one.getStatus().backup.latest != null);
  }

  boolean isAvailable(int number) {
    return has(watch.getStore().getByKey(NAMESPACE + "/c-" + number), "Available", "True");
  }

  private long count(Predicate<EtcdCluster> which) {
    return watch.getStore().list().stream().filter(which).count();
  }

  private static boolean has(EtcdCluster cluster, String condition, String status) {
    return cluster.condition(condition).filter(one -> status.equals(one.getStatus())).isPresent();
  }
}
