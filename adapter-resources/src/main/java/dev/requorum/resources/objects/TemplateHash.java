package dev.requorum.resources.objects;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.resources.api.EtcdClusterSpec;
import dev.requorum.resources.api.PodTemplate;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A hash of the fields of a manifest that describe the members' pods: version, imageRegistry,
 * etcdOptions, podTemplate, compaction, and auth if members need other options for it. The
 * StatefulSet carries the hash that its pod template was made for. So the template changes when the
 * manifest does, and not when the operator is upgraded.
 */
final class TemplateHash {

  static final String ANNOTATION = "operator.etcd.io/template-hash";

  private static final ObjectMapper MAPPER = new ObjectMapper();

  private TemplateHash() {}

  /** The hash of a manifest. Empty lists and objects count as absent. */
  static String of(EtcdClusterSpec spec) {
    Map<String, Object> part = new HashMap<>();
    part.put("version", spec.version);
    part.put("imageRegistry", spec.imageRegistry);
    part.put("etcdOptions", spec.etcdOptions);
    part.put("compaction", spec.compaction == null ? null : spec.compaction.options());
    part.put(
        "tokens",
        spec.needsTokens()
            ? "clientCertificates " + !Boolean.FALSE.equals(spec.auth.clientCertificates)
            : null);
    part.put("gateway", spec.closesGateway() ? "closed" : null);
    part.put("podTemplate", MAPPER.convertValue(spec.podTemplate, Map.class));
    return ShortHash.of(Serialization.asJson(sorted(part).orElse("")));
  }

  /**
   * Whether the template was made for another manifest. etcd-operator leaves no hash, so the fields
   * are read back from its template. {@code observedGeneration} proves nothing: etcd-operator
   * writes the template only when it adds or removes a member.
   */
  static boolean isOutdated(StatefulSet live, EtcdClusterSpec asked) {
    return !StatefulSets.annotation(live, ANNOTATION)
        .orElseGet(() -> of(readBack(live.getSpec().getTemplate(), asked)))
        .equals(of(asked));
  }

  private static EtcdClusterSpec readBack(PodTemplateSpec template, EtcdClusterSpec asked) {
    Container etcd = EtcdContainer.of(template.getSpec().getContainers()).container();
    int tag = etcd.getImage().lastIndexOf(':');
    EtcdClusterSpec spec = new EtcdClusterSpec();
    spec.version = etcd.getImage().substring(tag + 1);
    spec.imageRegistry =
        asked.imageRegistry == null ? null : etcd.getImage().substring(0, Math.max(tag, 0));
    spec.etcdOptions =
        etcd.getArgs().stream().filter(arg -> !EtcdClusterSpec.isOwned(arg)).toList();
    spec.podTemplate = new PodTemplate();
    spec.podTemplate.metadata = new PodTemplate.Metadata();
    spec.podTemplate.metadata.annotations = template.getMetadata().getAnnotations();
    spec.podTemplate.metadata.labels = new HashMap<>(template.getMetadata().getLabels());
    spec.podTemplate
        .metadata
        .labels
        .keySet()
        .removeAll(List.of(Ownership.APP, Ownership.CONTROLLER));
    spec.podTemplate.spec = new PodTemplate.Spec();
    spec.podTemplate.spec.affinity = template.getSpec().getAffinity();
    spec.podTemplate.spec.nodeSelector = template.getSpec().getNodeSelector();
    spec.podTemplate.spec.tolerations = template.getSpec().getTolerations();
    return spec;
  }

  private static Optional<Object> sorted(Object json) {
    if (json instanceof Map<?, ?> map) {
      Map<String, Object> sorted = new TreeMap<>();
      map.forEach((key, value) -> sorted(value).ifPresent(part -> sorted.put((String) key, part)));
      return sorted.isEmpty() ? Optional.empty() : Optional.of(sorted);
    }
    if (json instanceof List<?> list) {
      List<Object> parts = list.stream().flatMap(part -> sorted(part).stream()).toList();
      return parts.isEmpty() ? Optional.empty() : Optional.of(parts);
    }
    return Optional.ofNullable(json);
  }
}
