package dev.requorum.resources.objects;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.ImmutableMap;
import dev.requorum.resources.api.PodTemplate;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Defaults of the members' pods, chosen so that the loss of few nodes does not take a majority. */
public final class PodDefaults {

  /** Any user but root. The image of etcd has no user of its own. */
  private static final long USER = 65532;

  private static final int HEAVIEST = 100;
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private PodDefaults() {}

  /** The restricted pod security standard, with each field replaced that the manifest gives. */
  public static PodSecurityContext podSecurity(PodTemplate.Spec asked) {
    var ours =
        new PodSecurityContextBuilder()
            .withRunAsNonRoot(true)
            .withFsGroupChangePolicy("OnRootMismatch")
            .withNewSeccompProfile(null, "RuntimeDefault");
    if (!asked.hasPlatformUser()) {
      ours.withRunAsUser(USER).withRunAsGroup(USER).withFsGroup(USER);
    }
    return with(asked.securityContext, ours.build());
  }

  public static SecurityContext containerSecurity() {
    return new SecurityContextBuilder()
        .withAllowPrivilegeEscalation(false)
        .withReadOnlyRootFilesystem(true)
        .withNewCapabilities()
        .withDrop("ALL")
        .endCapabilities()
        .build();
  }

  /** Members prefer different nodes. */
  public static Affinity affinity(Map<String, String> members) {
    return new AffinityBuilder()
        .withNewPodAntiAffinity()
        .addNewPreferredDuringSchedulingIgnoredDuringExecution()
        .withWeight(HEAVIEST)
        .withNewPodAffinityTerm()
        .withTopologyKey("kubernetes.io/hostname")
        .withLabelSelector(new LabelSelector(List.of(), members))
        .endPodAffinityTerm()
        .endPreferredDuringSchedulingIgnoredDuringExecution()
        .endPodAntiAffinity()
        .build();
  }

  /** Members are spread over the zones as far as possible. */
  static List<TopologySpreadConstraint> spread(Map<String, String> members) {
    return List.of(
        new TopologySpreadConstraintBuilder()
            .withMaxSkew(1)
            .withTopologyKey("topology.kubernetes.io/zone")
            .withWhenUnsatisfiable("ScheduleAnyway")
            .withLabelSelector(new LabelSelector(List.of(), members))
            .build());
  }

  /**
   * Requests enough for an idle member, so that it is not the first pod to be evicted. There are no
   * limits, because a throttled or killed etcd costs elections.
   */
  static ResourceRequirements resources(PodTemplate.@Nullable Resources given) {
    var idle = ImmutableMap.of("cpu", new Quantity("50m"), "memory", new Quantity("128Mi"));
    return given == null
        ? new ResourceRequirements(List.of(), Map.of(), idle)
        : new ResourceRequirements(List.of(), given.limits, given.requests);
  }

  /** Returns the default, with each field replaced that is given. */
  static <T> T with(@Nullable T given, T ours) {
    try {
      return given == null ? ours : MAPPER.updateValue(ours, given);
    } catch (JsonMappingException e) {
      throw new IllegalStateException("a part of a pod cannot be copied", e);
    }
  }
}
