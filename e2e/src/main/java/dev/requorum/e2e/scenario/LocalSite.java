package dev.requorum.e2e.scenario;

import dev.requorum.e2e.world.World;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.operator.OperatorMain;
import dev.requorum.operator.api.EtcdBackup;
import dev.requorum.operator.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The local world as a site. Each namespace has an operator of its own. */
public record LocalSite(World world) implements Site {
  private static final String CRD = "META-INF/fabric8/%s.operator.etcd.io-v1.yml";

  /** Installs the CustomResourceDefinitions in a world. */
  public static LocalSite in(World world) {
    LocalSite site = new LocalSite(world);
    site.installDefinitions();
    return site;
  }

  public void installDefinitions() {
    installDefinition(ShippedManifest.text(CRD.formatted("etcdbackups")), EtcdBackup.class);
    installDefinition(ShippedManifest.text(CRD.formatted("etcdclusters")), EtcdCluster.class);
  }

  /** Installs a definition, of any release, and waits until its resources can be watched. */
  public void installDefinition(String manifest, Class<? extends HasMetadata> kind) {
    var definition = client().resource(manifest);
    definition.serverSideApply();
    Await.until(kind + " is served", TestCluster.LIMIT, () -> canWatch(kind), definition::get);
  }

  private boolean canWatch(Class<? extends HasMetadata> kind) {
    try {
      // Like a watch, this list needs the cache of the API server.
      client()
          .resources(kind)
          .inAnyNamespace()
          .list(new ListOptionsBuilder().withResourceVersion("0").build());
      return true;
    } catch (KubernetesClientException notYet) {
      return false;
    }
  }

  @Override
  public KubernetesClient client() {
    return world.client();
  }

  @Override
  public OperatorHandle operator(String namespace) {
    return new LocalOperator(this, namespace, OperatorMain.class, Map.of());
  }

  @Override
  public String operatorNamespace(String namespace) {
    return namespace;
  }

  @Override
  public String etcdctl(String namespace, String pod, String... arguments) {
    return world.pod(namespace, pod).etcdctl(arguments);
  }

  @Override
  public String exec(String namespace, String pod, String... command) {
    return world.pod(namespace, pod).runInContainer(List.of(command));
  }

  @Override
  public void holdDown(String namespace, Collection<String> pods) {
    pods.forEach(pod -> world.pod(namespace, pod).hold());
  }

  @Override
  public void release(String namespace, Collection<String> pods) {
    pods.forEach(pod -> world.pod(namespace, pod).release());
  }

  /** The world ends with the JVM. */
  @Override
  public void close() {}
}
