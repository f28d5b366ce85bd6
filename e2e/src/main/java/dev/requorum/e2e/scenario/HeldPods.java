package dev.requorum.e2e.scenario;

import dev.requorum.fabric8.controlplane.Await;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.Collection;
import java.util.stream.Collectors;

/** Holds pods down on any Kubernetes: admission refuses to create pods of their names. */
record HeldPods(Site site, String namespace) {
  private static final String ANNOTATION = "held.requorum.dev/";
  private static final String POD =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: %s}
      spec: {containers: [{name: none, image: "example.invalid/none:1"}]}
      """;

  AdmissionPolicy policy() {
    return new AdmissionPolicy(site, namespace, namespace + "-held-pods");
  }

  /** Returns when the processes have ended. A deletion by force would not wait for the kubelet. */
  void hold(Collection<String> names) {
    policy()
        .install(
            "CREATE",
            "pods",
            "!has(namespaceObject.metadata.annotations) || !(('%s' + object.metadata.name) in namespaceObject.metadata.annotations)"
                .formatted(ANNOTATION));
    refuse(names, true);
    var pods = names.stream().map(site.client(namespace).pods()::withName).toList();
    pods.forEach(pod -> pod.withGracePeriod(1).delete());
    for (var pod : pods) {
      Await.until("the pod has ended", TestCluster.LIMIT, () -> hasEnded(pod.get()), pod::get);
    }
  }

  /** If a finalizer keeps the pod in the API, the kubelet sets its grace period to 0. */
  private static boolean hasEnded(Pod pod) {
    return pod == null || Long.valueOf(0).equals(pod.getMetadata().getDeletionGracePeriodSeconds());
  }

  void release(Collection<String> names) {
    refuse(names, false);
    // The StatefulSet controller waits longer after each refusal. A change wakes it up.
    String change =
        "metadata: {annotations: {requorum.dev/e2e-released-at: '%s'}}".formatted(Instant.now());
    site.client(namespace)
        .apps()
        .statefulSets()
        .resources()
        .forEach(set -> Yaml.patch(set, change));
  }

  private void refuse(Collection<String> names, boolean refused) {
    var marks = names.stream().map(name -> ANNOTATION + name + (refused ? ": ''" : ": null"));
    Yaml.patch(
        site.client().namespaces().withName(namespace),
        marks.collect(Collectors.joining(", ", "metadata: {annotations: {", "}}")));
    for (String name : names) {
      Await.until(
          "pod " + name + (refused ? " is refused" : " is admitted"),
          TestCluster.LIMIT,
          () -> tryCreate(name).contains(policy().name()) == refused,
          () -> tryCreate(name));
    }
  }

  private String tryCreate(String name) {
    try {
      site.client(namespace).resource(POD.formatted(name)).dryRun().create();
      return "admitted";
    } catch (KubernetesClientException e) {
      return e.toString();
    }
  }
}
