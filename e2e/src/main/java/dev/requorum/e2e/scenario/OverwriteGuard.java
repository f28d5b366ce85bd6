package dev.requorum.e2e.scenario;

import dev.requorum.operator.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the scenarios away from a cluster that has an operator or EtcdClusters which they did not
 * create. It changes nothing.
 */
public record OverwriteGuard(KubernetesClient client) {
  private static final String MARK = "requorum.dev/e2e-installed";
  private static final String REFUSAL =
      "nothing was changed: on %s there is what the scenarios did not put there: %s. They would"
          + " overwrite the operator, and end it again and again. Let KUBECONFIG name another"
          + " cluster, or set E2E_OVERWRITE=1 where that may be so";

  /** Marks an object as installed by the scenarios. */
  public static void mark(HasMetadata object) {
    object.setMetadata(object.getMetadata().edit().addToAnnotations(MARK, "true").build());
  }

  /** Throws if something is {@link #foreign}, unless {@code $E2E_OVERWRITE} is 1. */
  public void requireFree(List<HasMetadata> objects) {
    List<String> foreign =
        "1".equals(System.getenv("E2E_OVERWRITE")) ? List.of() : foreign(objects);
    if (!foreign.isEmpty()) {
      throw new IllegalStateException(
          REFUSAL.formatted(client.getMasterUrl(), String.join(", ", foreign)));
    }
  }

  /** Names those of the objects that exist without the mark, and the EtcdClusters of others. */
  public List<String> foreign(List<HasMetadata> objects) {
    List<HasMetadata> foreign = new ArrayList<>(etcdClusters());
    for (var ours : client.namespaces().withLabel(Site.LABEL, "true").list().getItems()) {
      foreign.removeIf(
          found -> found.getMetadata().getNamespace().equals(ours.getMetadata().getName()));
    }
    objects.stream()
        .map(object -> client.resource(object).get())
        .filter(
            stored -> stored != null && !stored.getMetadata().getAnnotations().containsKey(MARK))
        .forEach(foreign::add);
    return foreign.stream()
        .map(found -> found.getKind() + " " + Cache.metaNamespaceKeyFunc(found))
        .toList();
  }

  private List<EtcdCluster> etcdClusters() {
    try {
      return client.resources(EtcdCluster.class).inAnyNamespace().list().getItems();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return List.of();
      }
      throw e;
    }
  }
}
