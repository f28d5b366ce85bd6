package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.fabric8.spec.ValidationRules;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;

/** {@code spec.taskPods} of an EtcdCluster. */
public class TaskPodsSpec implements SparseJson {

  private static final String WORD = "[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
  private static final String DNS_LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
  private static final String DOMAIN = DNS_LABEL + "([.]" + DNS_LABEL + ")*";

  // What Kubernetes accepts, in RE2 and Java.
  public static final String KEY = "^(" + DOMAIN + "/)?" + WORD + "$";
  public static final String LABEL_VALUE = "^(" + WORD + ")?$";
  public static final String CLASS_NAME = "^" + DOMAIN + "$";

  public static final String INVALID_LABELS =
      "spec.taskPods.metadata.labels must have labels that Kubernetes accepts, such as {team:"
          + " storage}, and not controller, which marks the members";
  public static final String INVALID_ANNOTATIONS =
      "spec.taskPods.metadata.annotations must have keys that Kubernetes accepts, such as"
          + " linkerd.io/inject";
  public static final String INVALID_SIZE =
      "spec.taskPods.scratch.size must be at least 1Mi, such as 20Gi";
  public static final String INVALID_CLASS =
      "spec.taskPods.scratch.storageClassName must be the name of a StorageClass, such as standard";
  public static final String INVALID_RESOURCES =
      "spec.taskPods.resources must have only cpu of at least 1m and memory of at least 64Mi in"
          + " requests and limits, such as {cpu: 200m, memory: 256Mi}";
  public static final String ABOVE_LIMIT =
      "spec.taskPods.resources.requests must not be greater than limits, such as memory: 256Mi in"
          + " both";

  @JsonPropertyDescription("Their labels and annotations. They get none of podTemplate.")
  public Metadata metadata;

  @JsonPropertyDescription("Where they keep a snapshot while they work on it.")
  public Scratch scratch;

  @JsonPropertyDescription(
      "For the containers that run the operator's image. By default a pod requests 100m of CPU if"
          + " there is room, and 64Mi of memory with a limit of 256Mi.")
  public Resources resources;

  @ValidationRule(
      value =
          ValidationRules.UNCHANGED
              + "[has(self.requests) ? self.requests : {}, has(self.limits) ? self.limits : {}].all(r,"
              + " r.all(k, k in ['cpu', 'memory'] && isQuantity(string(r[k])) &&"
              + " quantity(string(r[k])).compareTo(quantity(k == 'cpu' ? '1m' : '64Mi')) >= 0))",
      optionalOldSelf = true,
      message = INVALID_RESOURCES)
  @ValidationRule(
      value =
          ValidationRules.UNCHANGED
              + "!has(self.requests) || !has(self.limits) || self.requests.all(k, !(k in self.limits) ||"
              + " !isQuantity(string(self.requests[k])) || !isQuantity(string(self.limits[k])) ||"
              + " quantity(string(self.requests[k])).compareTo(quantity(string(self.limits[k]))) <= 0)",
      optionalOldSelf = true,
      message = ABOVE_LIMIT)
  public static class Resources implements SparseJson {
    @Size(max = 3)
    public Map<String, Quantity> requests;

    @Size(max = 3)
    public Map<String, Quantity> limits;
  }

  public static class Metadata implements SparseJson {

    @Size(max = 32)
    @ValidationRule(
        value =
            ValidationRules.UNCHANGED
                + "self.all(k, k != 'controller' && k.matches('"
                + KEY
                + "') && self[k].matches('"
                + LABEL_VALUE
                + "'))",
        optionalOldSelf = true,
        message = INVALID_LABELS)
    public Map<String, @Size(max = 63) String> labels;

    @Size(max = 32)
    @ValidationRule(
        value = ValidationRules.UNCHANGED + "self.all(k, k.matches('" + KEY + "'))",
        optionalOldSelf = true,
        message = INVALID_ANNOTATIONS)
    public Map<String, @Size(max = 4096) String> annotations;
  }

  public static class Scratch implements SparseJson {

    @JsonPropertyDescription(
        "With it, each pod gets a claim of this class, which is deleted with the pod. Without it,"
            + " the pod requests room on the disk of its node.")
    @Size(max = 253)
    @ValidationRule(
        value = ValidationRules.UNCHANGED + "self.matches('" + CLASS_NAME + "')",
        optionalOldSelf = true,
        message = INVALID_CLASS)
    public String storageClassName;

    @JsonPropertyDescription("How much room a pod asks for. The default follows from the database.")
    @ValidationRule(
        value =
            ValidationRules.UNCHANGED
                + "isQuantity(string(self)) && quantity(string(self)).compareTo(quantity('1Mi')) >= 0",
        optionalOldSelf = true,
        message = INVALID_SIZE)
    public Quantity size;
  }
}
