package dev.requorum.e2e.world;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.Maps;
import dev.requorum.fabric8.controlplane.ControlPlaneLauncher;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The control plane of a world, on its own host, and the caches that scheduler and nodes share. */
final class WorldApi {
  private static final List<String> CONTROLLERS =
      List.of(
          "clusterrole-aggregation",
          "disruption",
          "endpointslice",
          "garbage-collector",
          "job",
          "namespace",
          "node-lifecycle",
          "persistentvolume-binder",
          "persistentvolume-protection",
          "persistentvolumeclaim-protection",
          "pod-garbage-collector",
          "serviceaccount",
          "statefulset",
          "taint-eviction",
          "ttl-after-finished");

  /**
   * Host path volumes are provisioned under /tmp. The mount there may hide the binary, hence cd.
   */
  private static final String WITH_DISKS =
      "cd \"${0%/*}\" && mount --bind " + Layout.DISKS + " /tmp && exec \"./${0##*/}\" \"$@\"";

  final ControlPlaneLauncher server;
  final KubernetesClient client;
  final SharedIndexInformer<Pod> pods;
  final SharedIndexInformer<Node> nodes;
  final SharedIndexInformer<Secret> secrets;

  WorldApi(Network.Host host) throws IOException {
    server =
        new ControlPlaneLauncher(
            host.address(),
            host.command(List.of("unshare", "-m", "sh", "-c", WITH_DISKS)),
            Optional.of(Layout.makeDirectory(Layout.LOGS)),
            AuditLog.flags());
    server.startControllers(
        CONTROLLERS,
        "--enable-hostpath-provisioner=true",
        "--node-monitor-period=1s",
        "--node-monitor-grace-period=5s",
        "--node-startup-grace-period=20s");
    Config config =
        server
            .admin()
            .withRequestTimeout(60_000)
            .withRequestRetryBackoffLimit(0)
            .withWatchReconnectInterval(200)
            .withMaxConcurrentRequestsPerHost(64)
            .build();
    // EtcdClusters of other releases have other fields.
    JsonMapper lenient =
        JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
    client =
        new KubernetesClientBuilder()
            .withConfig(config)
            .withKubernetesSerialization(new KubernetesSerialization(lenient, true))
            .build();
    pods = client.pods().inAnyNamespace().inform();
    nodes = client.nodes().inform();
    secrets = client.secrets().inAnyNamespace().inform();
  }

  <T extends HasMetadata> Optional<T> find(Class<T> kind, String namespace, String name) {
    return Optional.ofNullable(client.resources(kind).inNamespace(namespace).withName(name).get());
  }

  /** Reads what a container needs. If that is missing, it says so in the words of a kubelet. */
  <T extends HasMetadata> T require(Class<T> kind, String namespace, String name) {
    String missing = "%s \"%s\" not found".formatted(HasMetadata.getSingular(kind), name);
    return find(kind, namespace, name).orElseThrow(() -> new CannotStartException(missing));
  }

  static Map<String, String> decode(Secret secret) {
    return Maps.transformValues(
        secret.getData(), value -> new String(Base64.getDecoder().decode(value), UTF_8));
  }

  /** Fails if another object of the same name has taken its place. */
  void patchStatus(HasMetadata object, Object status) {
    Object patch =
        Map.of("metadata", Map.of("uid", object.getMetadata().getUid()), "status", status);
    String json = client.getKubernetesSerialization().asJson(patch);
    client
        .resource(object)
        .subresource("status")
        .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), json);
  }

  /** Makes requests about an object from a cache, which may be deleted or replaced by now. */
  void unlessGone(Runnable requests) {
    try {
      requests.run();
    } catch (KubernetesClientException e) {
      if (e.getCode() != 404 && e.getCode() != 409 && !e.toString().contains("metadata.uid")) {
        throw e;
      }
    }
  }

  /** A time as status fields have it. */
  static String timestamp(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
