package dev.requorum.resources.backup;

import dev.requorum.fabric8.backup.BucketAccess;
import dev.requorum.fabric8.task.Task;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.Ownership;
import dev.requorum.resources.objects.PodDefaults;
import dev.requorum.resources.validation.TaskPodsAsked;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * {@code listing-pod}: reads an EtcdCluster as JSON, and prints the manifest of the pod that lists
 * its backups. {@code deploy/kubectl-requorum} runs it in the operator's pod if it cannot read the
 * {@link ListingTemplate}. Earlier releases of it always do.
 */
public final class ListingPodCommand {

  /** The name of the command. */
  public static final String NAME = "listing-pod";

  /** The exit code if the cluster has no backups, so that no other operator has to be asked. */
  private static final int REFUSED = 3;

  private static final long LIMIT_SECONDS = 300;

  private ListingPodCommand() {}

  /** Prints it, given the operator's image. Returns the exit code. */
  public static int run(List<String> words, InputStream in, PrintStream out, PrintStream err) {
    if (words.size() != 1) {
      err.printf("usage: %s IMAGE%n", NAME);
      return 2;
    }
    try {
      EtcdCluster cluster =
          TaskJson.read(new String(in.readAllBytes(), StandardCharsets.UTF_8), EtcdCluster.class);
      Optional<String> refusal = ManifestBackups.obstacle(cluster);
      if (refusal.isPresent()) {
        err.println(refusal.get());
        return REFUSED;
      }
      out.println(TaskJson.write(pod(cluster, words.get(0))));
      return 0;
    } catch (IOException e) {
      err.println(NAME + ": the input must be the JSON of an EtcdCluster");
      return 1;
    }
  }

  static Pod pod(EtcdCluster cluster, String image) {
    BucketAccess bucket =
        new BucketAccess(ManifestBackups.of(cluster).orElseThrow().asked().destination());
    String from = TaskJson.write(bucket.destination());
    return pod(
        cluster,
        Task.LISTING,
        pod ->
            bucket.container(
                pod, image, TaskCommands.LIST_BACKUPS, from, cluster.namespace(), cluster.name()));
  }

  /** A pod that people create. It follows the manifest, so it needs no member. */
  static Pod pod(EtcdCluster cluster, Task kind, Function<TaskPod, ContainerBuilder> container) {
    var asked = cluster.getSpec().pods();
    PodSpecBuilder members =
        new PodSpecBuilder()
            .withSecurityContext(PodDefaults.podSecurity(asked))
            .withSchedulerName(asked.schedulerName)
            .withServiceAccountName(asked.serviceAccountName)
            .withTolerations(asked.tolerations)
            .withNodeSelector(asked.nodeSelector)
            .withImagePullSecrets(asked.imagePullSecrets);
    members.addNewContainer().withSecurityContext(PodDefaults.containerSecurity()).endContainer();
    TaskPod pod = kind.draft(members.build());
    Container reader = container.apply(pod).build();
    pod.spec().withActiveDeadlineSeconds(LIMIT_SECONDS).withContainers(reader);
    Pod listing =
        kind.pod(cluster.ref(), Ownership.dependence(cluster), Map.of(), pod.spec().build())
            .editMetadata()
            .withName(null)
            .withGenerateName(kind.podName(cluster.name()) + "-")
            .endMetadata()
            .build();
    TaskPodsAsked.by(cluster).metadata().addTo(listing.getMetadata(), listing.getSpec());
    return listing;
  }
}
