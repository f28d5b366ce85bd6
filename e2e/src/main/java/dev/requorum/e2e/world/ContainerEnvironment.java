package dev.requorum.e2e.world;

import com.google.common.base.Strings;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretEnvSource;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The variables of a pod's containers. What is missing is reported in the words of a kubelet. */
final class ContainerEnvironment {
  private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]+)\\)");

  private final WorldNode node;
  private final KubernetesClient client;
  private final ObjectMeta pod;
  private final Map<String, Map<String, String>> lastRead = new HashMap<>();

  ContainerEnvironment(WorldNode node, Pod pod) {
    this.node = node;
    this.client = node.world.client();
    this.pod = pod.getMetadata();
  }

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

  /** Reads ConfigMaps and Secrets for each start. A node that is cut off uses what it read last. */
  Map<String, String> of(Container container, String address) {
    if (node.isConnected()) {
      lastRead.put(container.getName(), read(container, address));
    }
    return Optional.ofNullable(lastRead.get(container.getName()))
        .orElseThrow(() -> new CannotStartException("the API server does not answer"));
  }

  private Map<String, String> read(Container container, String address) {
    Map<String, String> variables = new HashMap<>();
    variables.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    variables.put("HOSTNAME", pod.getName());
    for (EnvFromSource source : container.getEnvFrom()) {
      SecretEnvSource secret = source.getSecretRef();
      var data =
          secret == null
              ? configMap(source.getConfigMapRef().getName())
              : secret(secret.getName(), secret.getOptional());
      data.forEach(
          (key, value) -> variables.put(Strings.nullToEmpty(source.getPrefix()) + key, value));
    }
    for (EnvVar variable : container.getEnv()) {
      EnvVarSource source = variable.getValueFrom();
      String name = variable.getName();
      if (source == null) {
        variables.put(name, expand(Strings.nullToEmpty(variable.getValue()), variables));
      } else if (source.getFieldRef() != null) {
        variables.put(name, field(source.getFieldRef().getFieldPath(), address));
      } else if (source.getSecretKeyRef() != null) {
        secretKey(source.getSecretKeyRef()).ifPresent(value -> variables.put(name, value));
      } else {
        throw new CannotStartException("the local world does not know " + source);
      }
    }
    return variables;
  }

  private String field(String path, String address) {
    return switch (path) {
      case "metadata.name" -> pod.getName();
      case "metadata.namespace" -> pod.getNamespace();
      case "status.podIP" -> address;
      default -> throw new CannotStartException("the local world does not know " + path);
    };
  }

  private Map<String, String> configMap(String name) {
    ConfigMap found = client.configMaps().inNamespace(pod.getNamespace()).withName(name).get();
    if (found == null) {
      throw new CannotStartException("configmap \"%s\" not found".formatted(name));
    }
    return found.getData();
  }

  private Map<String, String> secret(String name, @Nullable Boolean optional) {
    Secret found = client.secrets().inNamespace(pod.getNamespace()).withName(name).get();
    if (found == null && !Objects.equals(optional, true)) {
      throw new CannotStartException("secret \"%s\" not found".formatted(name));
    }
    return found == null ? Map.of() : SecretVolume.decode(found);
  }

  private Optional<String> secretKey(SecretKeySelector key) {
    String value = secret(key.getName(), key.getOptional()).get(key.getKey());
    if (value == null && !Objects.equals(key.getOptional(), true)) {
      throw new CannotStartException(
          "couldn't find key %s in Secret %s/%s"
              .formatted(key.getKey(), pod.getNamespace(), key.getName()));
    }
    return Optional.ofNullable(value);
  }
}
