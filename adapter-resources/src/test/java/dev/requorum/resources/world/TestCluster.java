package dev.requorum.resources.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.resources.api.EtcdBackup;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** One EtcdCluster on the shared API server, and what people are told of it. */
public record TestCluster(OperatorWorld world, String namespace, String name) {

  /** In a namespace of its own. It does not exist before {@link #create}. */
  public TestCluster(String name) {
    this(OperatorWorld.shared(), OperatorWorld.shared().newNamespace(), name);
  }

  /** Waits for at most a minute until the assertions hold. */
  public static void eventually(ThrowingRunnable assertions) {
    eventually(Duration.ofMinutes(1), assertions);
  }

  public static void eventually(Duration limit, ThrowingRunnable assertions) {
    var wait = Awaitility.await().pollInSameThread().dontCatchUncaughtExceptions();
    wait.pollDelay(Duration.ZERO).atMost(limit).untilAsserted(assertions);
  }

  public void create(String fields) {
    world.create(namespace, name, fields);
  }

  public EtcdCluster get() {
    return get(EtcdCluster.class);
  }

  /** The object that is named like the cluster; null if there is none. */
  public <T extends HasMetadata> T get(Class<T> kind) {
    return object(kind, "").get();
  }

  public <T extends HasMetadata> Resource<T> object(Class<T> kind, String suffix) {
    return world.admin().resources(kind).inNamespace(namespace).withName(name + suffix);
  }

  public void edit(Consumer<EtcdCluster> change) {
    OperatorWorld.edit(object(EtcdCluster.class, ""), change);
  }

  /** Creates an EtcdBackup of this cluster. */
  public void askForBackup(String backup) {
    world.add(namespace, EtcdBackup.class, backup, "spec: {clusterRef: %s}".formatted(name));
  }

  /** Status, reason and message of a condition. */
  public String condition(String type) {
    return get()
        .condition(type)
        .map(found -> found.getStatus() + " " + found.getReason() + ": " + found.getMessage())
        .orElse("no condition " + type);
  }

  public void awaitCondition(String type, String part) {
    eventually(() -> assertThat(condition(type)).contains(part));
  }

  public void awaitWarning(String reason, String part) {
    var events = world.admin().v1().events().inNamespace(namespace).withField("type", "Warning");
    var about = Map.of("involvedObject.kind", "EtcdCluster", "involvedObject.name", name);
    var found = events.withFields(about).withField("reason", reason);
    eventually(
        () -> assertThat(found.list().getItems()).anyMatch(e -> e.getMessage().contains(part)));
  }
}
