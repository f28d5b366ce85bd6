package dev.requorum.fabric8.task;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Azure's webhook gives a workload identity only to pods with a label, and no such pod starts while
 * the webhook is down. So a pod gets the label only if one of its containers asks for it.
 */
public final class AzureIdentity {

  private AzureIdentity() {}

  /** The variable with which a container asks. */
  public static EnvVar request() {
    return TaskPod.variable("REQUORUM_AZURE_IDENTITY", "true");
  }

  /** The labels that a pod needs; none if no container asks. */
  public static Map<String, String> labels(PodSpec pod) {
    boolean asked =
        Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
            .anyMatch(container -> container.getEnv().contains(request()));
    return asked ? Map.of("azure.workload.identity/use", "true") : Map.of();
  }
}
