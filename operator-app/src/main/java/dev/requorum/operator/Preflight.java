package dev.requorum.operator;

import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.operator.config.OperatorConfig;
import dev.requorum.operator.config.StartFailure;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributes;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks what the operator needs to start. A {@link StartFailure} says what is missing. */
record Preflight(KubernetesClient client, OperatorConfig config) {

  private static final Logger LOG = LoggerFactory.getLogger(Preflight.class);
  private static final ListOptions ONE = new ListOptionsBuilder().withLimit(1L).build();

  void check() {
    var clusters = client.resources(EtcdCluster.class);
    if (config.namespaces().isEmpty()) {
      checkClusters("all namespaces", () -> clusters.inAnyNamespace().list(ONE));
    }
    for (String name : new TreeSet<>(config.namespaces())) {
      checkClusters("namespace " + name, () -> clusters.inNamespace(name).list(ONE));
    }
    try {
      client.nodes().list(ONE);
    } catch (KubernetesClientException e) {
      LOG.warn(
          "The operator cannot list nodes: {}. Until it can, it recovers no lost quorum. Grant the"
              + " right: kubectl apply -k deploy/base/nodes",
          ApiFailure.inWords(e));
    }
    if (config.lease().enabled()) {
      checkLease();
    }
  }

  private void checkClusters(String where, Runnable list) {
    try {
      list.run();
    } catch (KubernetesClientException e) {
      throw switch (e.getCode()) {
        case HttpURLConnection.HTTP_NOT_FOUND ->
            new StartFailure(
                "The CustomResourceDefinition etcdclusters.operator.etcd.io (v1alpha1) is not installed."
                    + " Install it: kubectl apply -f deploy/base/crd/crd.yaml");
        case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN ->
            new StartFailure(
                "The API server at %s does not let this operator list etcdclusters in %s: %s. Install its roles: kubectl apply -f deploy/install.yaml, or a namespace's: see deploy/namespaced",
                client.getMasterUrl(), where, ApiFailure.inWords(e));
        default ->
            new StartFailure(
                "The API server at %s cannot be reached: %s. Check KUBECONFIG, or the service account that this pod runs under.",
                client.getMasterUrl(), ApiFailure.inWords(e));
      };
    }
  }

  /** Without these rights no operator would ever lead, and only the log would say so. */
  private void checkLease() {
    List<String> missing =
        Stream.of("create", "get", "patch", "update").filter(verb -> !mayUseLease(verb)).toList();
    if (!missing.isEmpty()) {
      throw new StartFailure(
          "The leader election needs the rights %s for Lease %s/%s. Install its roles: kubectl apply -f deploy/install.yaml, or set LEADER_ELECTION to false.",
          missing, config.lease().namespace(), config.lease().name());
    }
  }

  private boolean mayUseLease(String verb) {
    ResourceAttributes lease = new ResourceAttributes();
    lease.setGroup("coordination.k8s.io");
    lease.setResource("leases");
    lease.setNamespace(config.lease().namespace());
    lease.setName("create".equals(verb) ? null : config.lease().name()); // as in the request itself
    lease.setVerb(verb);
    var review = new SelfSubjectAccessReviewBuilder().withNewSpec().withResourceAttributes(lease);
    return client.resource(review.endSpec().build()).create().getStatus().getAllowed();
  }

  /** The image that this operator runs: OPERATOR_IMAGE, or else the image of its own pod. */
  String image() {
    if (config.image().isPresent()) {
      return config.image().get();
    }
    if (config.podNamespace().isEmpty() || config.podName().isEmpty()) {
      throw unknownImage("POD_NAMESPACE and POD_NAME do not name its pod");
    }
    String name = config.podName().get();
    var pod = client.pods().inNamespace(config.podNamespace().get()).withName(name);
    try {
      return Stream.ofNullable(pod.get())
          .flatMap(found -> found.getSpec().getContainers().stream())
          .filter(container -> "operator".equals(container.getName()))
          .findFirst()
          .orElseThrow(() -> unknownImage("pod %s has no container operator".formatted(name)))
          .getImage();
    } catch (KubernetesClientException e) {
      throw unknownImage("pod %s cannot be read: %s".formatted(name, ApiFailure.inWords(e)));
    }
  }

  private static StartFailure unknownImage(String why) {
    return new StartFailure(
        "The operator's image, which copies and removes data, is unknown: %s. Set OPERATOR_IMAGE",
        why);
  }
}
