package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.fabric8.spec.ValidationRules;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.List;
import java.util.Map;

/** {@code spec.podTemplate} of an EtcdCluster. */
public class PodTemplate implements SparseJson {
  public static final String INVALID_ENV =
      "each of spec.podTemplate.spec.env must have a name such as GOMAXPROCS, and not POD_NAME, POD_NAMESPACE, ETCD_* or ETCDCTL_*. Use spec.etcdOptions for the options of etcd";
  public static final String INVALID_VOLUMES =
      "each of spec.podTemplate.spec.volumes must have a name such as logs, and not etcd-data, server-secret, peer-secret or token-key, which are the operator's";
  public static final String INVALID_MOUNTS =
      "each of spec.podTemplate.spec.volumeMounts must have a mountPath such as /var/log/etcd, outside of /var/lib/etcd, where the data is";
  public static final String INVALID_SIDECARS =
      "each of spec.podTemplate.spec.sidecars must have an image, and a name such as exporter, not etcd";

  @JsonPropertyDescription("Labels and annotations of the pods.")
  public Metadata metadata;

  @JsonPropertyDescription(
      "Where the pods may run and what they need. Each field replaces the default of the"
          + " operator.")
  public Spec spec;

  public static class Metadata implements SparseJson {
    public Map<String, String> annotations;
    public Map<String, String> labels;
  }

  /** The fields of a pod that can be set. */
  public static class Spec implements SparseJson {

    @JsonPropertyDescription("Without a podAntiAffinity the members prefer different nodes.")
    public Affinity affinity;

    public Map<String, String> nodeSelector;

    public List<Toleration> tolerations;

    @JsonPropertyDescription("The default spreads the members over the zones as far as possible.")
    @Size(max = 8)
    @ValidationRule(
        value =
            "self.all(c, has(c.maxSkew) && c.maxSkew >= 1 && has(c.topologyKey) &&"
                + " has(c.labelSelector) && has(c.whenUnsatisfiable) &&"
                + " c.whenUnsatisfiable in ['DoNotSchedule', 'ScheduleAnyway'])",
        message =
            "each of spec.podTemplate.spec.topologySpreadConstraints must have these four: maxSkew:"
                + " 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule"
                + " or ScheduleAnyway, labelSelector: {matchLabels: {app: <the cluster's name>}}")
    public List<TopologySpreadConstraint> topologySpreadConstraints;

    @JsonPropertyDescription(
        "The requests and limits of the container of etcd. The default requests 50m of CPU and"
            + " 128Mi of memory, without limits.")
    public Resources resources;

    @Size(max = 253)
    @ValidationRule(
        value = "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')",
        message =
            "spec.podTemplate.spec.priorityClassName must be the name of a PriorityClass, such as"
                + " high-priority")
    public String priorityClassName;

    @JsonPropertyDescription("Secrets for image registries that need a login.")
    @Size(max = 16)
    @ValidationRule(
        value = "self.all(s, has(s.name) && s.name != '')",
        message =
            "each of spec.podTemplate.spec.imagePullSecrets must name a Secret, such as {name:"
                + " registry-login}")
    public List<LocalObjectReference> imagePullSecrets;

    @JsonPropertyDescription(
        "The security context of the pods. By default the members run as user and group 65532,"
            + " to which their volumes are given.")
    @ValidationRule(
        value =
            "!has(self.runAsUser) || self.runAsUser != 0 || (has(self.runAsNonRoot) &&"
                + " !self.runAsNonRoot)",
        message =
            "spec.podTemplate.spec.securityContext with runAsUser: 0 (root) must also have"
                + " runAsNonRoot: false")
    public PodSecurityContext securityContext;

    @JsonPropertyDescription(
        "With true, no pod of the cluster has a default user or group. For a platform that assigns them, such as OpenShift.")
    public Boolean runAsPlatformUser;

    public String schedulerName;

    @JsonPropertyDescription("Its token is not mounted.")
    public String serviceAccountName;

    @JsonPropertyDescription("More variables for the container of etcd.")
    @Size(max = 64)
    @ValidationRule(
        value =
            ValidationRules.UNCHANGED
                + "self.all(e, has(e.name) && !(e.name in ['', 'POD_NAME', 'POD_NAMESPACE']) && !e.name.startsWith('ETCD_') && !e.name.startsWith('ETCDCTL_'))",
        optionalOldSelf = true,
        message = INVALID_ENV)
    public List<EnvVar> env;

    @JsonPropertyDescription("More volumes, for volumeMounts and sidecars.")
    @Size(max = 16)
    @ValidationRule(
        value =
            ValidationRules.UNCHANGED
                + "self.all(v, has(v.name) && !(v.name in ['', 'etcd-data', 'server-secret', 'peer-secret', 'token-key']))",
        optionalOldSelf = true,
        message = INVALID_VOLUMES)
    public List<Volume> volumes;

    @JsonPropertyDescription("More mounts for the container of etcd.")
    @Size(max = 16)
    @ValidationRule(
        value =
            ValidationRules.UNCHANGED
                + "self.all(m, has(m.mountPath) && m.mountPath.startsWith('/') && m.mountPath != '/var/lib/etcd' && !m.mountPath.startsWith('/var/lib/etcd/'))",
        optionalOldSelf = true,
        message = INVALID_MOUNTS)
    public List<VolumeMount> volumeMounts;

    @JsonPropertyDescription(
        "Containers beside etcd. One with restartPolicy: Always starts before etcd.")
    @Size(max = 8)
    @ValidationRule(
        value =
            ValidationRules.UNCHANGED
                + "self.all(c, has(c.name) && !(c.name in ['', 'etcd']) && has(c.image) && c.image != '')",
        optionalOldSelf = true,
        message = INVALID_SIDECARS)
    public List<Container> sidecars;

    public boolean hasPlatformUser() {
      return Boolean.TRUE.equals(runAsPlatformUser);
    }
  }

  /** Of cpu, memory and ephemeral-storage, what a container requests, and the most that it gets. */
  @ValidationRule(
      value =
          "[has(self.requests) ? self.requests : {}, has(self.limits) ? self.limits : {}].all(r,"
              + " r.all(k, isQuantity(string(r[k]))))",
      message =
          "spec.podTemplate.spec.resources must have quantities in requests and limits, such as"
              + " {cpu: 500m, memory: 1Gi}")
  @ValidationRule(
      value =
          "!has(self.requests) || !has(self.limits) || self.requests.all(k, !(k in self.limits) ||"
              + " !isQuantity(string(self.requests[k])) || !isQuantity(string(self.limits[k])) ||"
              + " quantity(string(self.requests[k])).compareTo(quantity(string(self.limits[k]))) <="
              + " 0)",
      message =
          "spec.podTemplate.spec.resources.requests must not be greater than limits, such as"
              + " memory: 1Gi in both")
  public static class Resources implements SparseJson {
    @Size(max = 3)
    public Map<String, Quantity> requests;

    @Size(max = 3)
    public Map<String, Quantity> limits;
  }
}
