package dev.requorum.e2e.scenario;

import dev.requorum.operator.api.EtcdBackup;
import dev.requorum.operator.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * What a failure leaves in a directory: objects, Events, logs, and what each member says. It has no
 * Secrets.
 */
public record FailureBundle(Path directory) {

  public void collect(Site site, String namespace) {
    KubernetesClient client = site.client(namespace);
    yaml("etcdclusters", client.resources(EtcdCluster.class)::list);
    yaml("etcdbackups", client.resources(EtcdBackup.class)::list);
    yaml("statefulsets", client.apps().statefulSets()::list);
    yaml("pods", client.pods()::list);
    yaml("claims", client.persistentVolumeClaims()::list);
    yaml("configmaps", client.configMaps()::list);
    yaml("events", client.v1().events()::list);
    yaml("volumes", client.persistentVolumes()::list);
    yaml("nodes", client.nodes()::list);
    KubernetesClient operator = site.client(site.operatorNamespace(namespace));
    yaml("operator.deployments", operator.apps().deployments()::list);
    yaml("operator.pods", operator.pods()::list);
    yaml("operator.leases", operator.leases()::list);
    yaml("operator.events", operator.v1().events()::list);
    for (Pod pod : client.pods().list().getItems()) {
      String name = pod.getMetadata().getName();
      for (var container : pod.getSpec().getContainers()) {
        var logs = client.pods().resource(pod).inContainer(container.getName());
        write(name + "." + container.getName() + ".log", logs::getLog);
        write(name + "." + container.getName() + ".previous.log", logs.terminated()::getLog);
      }
      write(
          name + ".status.json",
          () -> site.etcdctl(namespace, name, "endpoint", "status", "-wjson"));
      write(
          name + ".members.json", () -> site.etcdctl(namespace, name, "member", "list", "-wjson"));
    }
  }

  private void yaml(String name, Supplier<?> objects) {
    write(name + ".yaml", () -> Serialization.asYaml(objects.get()));
  }

  /** Adds a file. If its content cannot be read, the file says why. */
  public void write(String file, Supplier<String> content) {
    try {
      Files.writeString(Files.createDirectories(directory).resolve(file), content.get());
    } catch (RuntimeException e) {
      write(file, () -> "could not be read: " + e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
