package dev.requorum.e2e.scenario;

import com.google.common.base.Strings;
import dev.requorum.fabric8.controlplane.Await;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The operator that is installed on a cluster: one Deployment, which serves all namespaces. */
public final class InstalledOperator implements OperatorHandle {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Set<String> IMAGE_TROUBLE =
      Set.of("ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName");
  private static final String NO_IMAGE =
      "the cluster does not have the operator's image %s (%s): load"
          + " operator-app/target/image/requorum-operator.tar, which 'make image' builds, into it,"
          + " or let OPERATOR_IMAGE name one that it can pull";

  private final KubernetesClient client;
  private final OperatorDeployment deployment;
  private final Integer replicas;
  private final List<String> formerLogs = new CopyOnWriteArrayList<>();

  private InstalledOperator(KubernetesClient client) {
    this.client = client;
    deployment = new OperatorDeployment(client);
    replicas = deployment.stored().getSpec().getReplicas();
  }

  /**
   * Applies {@code deploy/install.yaml} as a user would, and waits until the operator is available.
   *
   * @throws IllegalStateException if its image is missing, or the {@link OverwriteGuard} refuses
   */
  public static InstalledOperator install(KubernetesClient client) {
    List<HasMetadata> objects = ShippedManifest.objects(client);
    new OverwriteGuard(client).requireFree(objects);
    for (HasMetadata object : objects) {
      OverwriteGuard.mark(object);
      if (object instanceof Deployment deployment) {
        var pod = deployment.getSpec().getTemplate();
        Site.setting("OPERATOR_IMAGE").ifPresent(pod.getSpec().getContainers().get(0)::setImage);
        // Restarts the operator if the image has changed under the same name.
        var annotations = pod.getMetadata().getAnnotations();
        Site.setting("OPERATOR_IMAGE_CONTENT")
            .ifPresent(content -> annotations.put("requorum.dev/e2e-image-content", content));
      }
      client.resource(object).forceConflicts().serverSideApply();
    }
    InstalledOperator operator = new InstalledOperator(client);
    // For pods of an earlier installation, the kubelet would look for the image much later.
    operator.podsWithoutImage().forEach(pod -> client.resource(pod).delete());
    operator.awaitAvailable();
    return operator;
  }

  private void awaitAvailable() {
    Await.until(
        "the operator is available",
        LIMIT,
        this::isAvailable,
        () -> deployment.pods().stream().map(Pod::getStatus).toList() + "\n" + log());
  }

  private boolean isAvailable() {
    List<Pod> stuck = podsWithoutImage();
    if (!stuck.isEmpty()) {
      var container = stuck.get(0).getStatus().getContainerStatuses().get(0);
      throw new IllegalStateException(
          NO_IMAGE.formatted(container.getImage(), container.getState().getWaiting().getMessage()));
    }
    Deployment stored = deployment.stored();
    DeploymentStatus status = stored.getStatus();
    return status != null
        && stored.getMetadata().getGeneration().equals(status.getObservedGeneration())
        && replicas.equals(status.getReplicas())
        && replicas.equals(status.getUpdatedReplicas())
        && replicas.equals(status.getAvailableReplicas());
  }

  private List<Pod> podsWithoutImage() {
    return deployment.pods().stream().filter(InstalledOperator::lacksImage).toList();
  }

  private static boolean lacksImage(Pod pod) {
    return !pod.isMarkedForDeletion()
        && pod.getStatus().getContainerStatuses().stream()
            .map(container -> container.getState().getWaiting())
            .anyMatch(waiting -> waiting != null && IMAGE_TROUBLE.contains(waiting.getReason()));
  }

  @Override
  public void kill() {
    deployment.scale(0);
    deletePods(pod -> client.resource(pod).withGracePeriod(0).delete());
    Await.until("no operator is left", LIMIT, () -> deployment.pods().isEmpty(), deployment::pods);
  }

  @Override
  public void start() {
    deployment.scale(replicas);
  }

  @Override
  public void replace() {
    deletePods(pod -> client.resource(pod).delete());
  }

  private void deletePods(Consumer<Pod> deletion) {
    List<Pod> doomed = deployment.pods();
    doomed.forEach(pod -> formerLogs.add(logOf(pod, false)));
    doomed.forEach(deletion);
    Await.until(
        "the operator's pods are gone",
        LIMIT,
        () -> doomed.stream().allMatch(pod -> client.resource(pod).get() == null),
        deployment::pods);
  }

  @Override
  public String log() {
    StringBuilder log = new StringBuilder(String.join("", formerLogs));
    deployment.pods().forEach(pod -> log.append(logOf(pod, true)).append(logOf(pod, false)));
    return log.toString();
  }

  private String logOf(Pod pod, boolean previous) {
    try {
      var container = client.pods().resource(pod).inContainer(OperatorDeployment.CONTAINER);
      return Strings.nullToEmpty(previous ? container.terminated().getLog() : container.getLog());
    } catch (KubernetesClientException notThere) {
      return "";
    }
  }

  /** It serves other namespaces too, so it stays, and is started if it was killed. */
  @Override
  public void close() {
    start();
    awaitAvailable();
  }
}
