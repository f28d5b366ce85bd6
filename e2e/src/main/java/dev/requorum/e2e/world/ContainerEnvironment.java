package dev.requorum.e2e.world;

import com.google.common.base.Strings;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The variables of a pod's containers. It knows the sources that the operator uses. */
record ContainerEnvironment(WorldApi api, ObjectMeta pod, String address) {
  private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]+)\\)");

  /** Replaces $(NAME) by the value of the variable if there is one, and $$ by $. */
  static String expand(String text, Map<String, String> variables) {
    return REFERENCE
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    found.group(1) == null
                        ? "$"
                        : variables.getOrDefault(found.group(1), found.group())));
  }

  Map<String, String> read(Container container) {
    Map<String, String> variables = new HashMap<>();
    variables.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    variables.put("HOSTNAME", pod.getName());
    container.getEnvFrom().forEach(source -> variables.putAll(all(source)));
    for (EnvVar variable : container.getEnv()) {
      Optional<String> value =
          variable.getValueFrom() == null
              ? Optional.of(expand(Strings.nullToEmpty(variable.getValue()), variables))
              : one(variable.getValueFrom());
      value.ifPresent(text -> variables.put(variable.getName(), text));
    }
    return variables;
  }

  private Map<String, String> all(EnvFromSource source) {
    String namespace = pod.getNamespace();
    if (source.getSecretRef() != null && Boolean.TRUE.equals(source.getSecretRef().getOptional())) {
      return api.find(Secret.class, namespace, source.getSecretRef().getName())
          .map(WorldApi::decode)
          .orElse(Map.of());
    }
    return source.getSecretRef() == null
        ? api.require(ConfigMap.class, namespace, source.getConfigMapRef().getName()).getData()
        : WorldApi.decode(api.require(Secret.class, namespace, source.getSecretRef().getName()));
  }

  private Optional<String> one(EnvVarSource source) {
    SecretKeySelector key = source.getSecretKeyRef();
    if (key != null && Boolean.TRUE.equals(key.getOptional())) {
      return api.find(Secret.class, pod.getNamespace(), key.getName())
          .map(secret -> WorldApi.decode(secret).get(key.getKey()));
    }
    return switch (source.getFieldRef() == null ? "" : source.getFieldRef().getFieldPath()) {
      case "metadata.name" -> Optional.of(pod.getName());
      case "metadata.namespace" -> Optional.of(pod.getNamespace());
      case "status.podIP" -> Optional.of(address);
      default -> throw new CannotStartException("the local world does not know " + source);
    };
  }
}
