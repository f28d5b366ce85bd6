package dev.requorum.resources.validation;

import static com.google.common.base.Strings.isNullOrEmpty;
import static com.google.common.base.Strings.nullToEmpty;
import static java.util.Objects.requireNonNullElse;

import dev.requorum.fabric8.objects.DataPlace;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.resources.api.PodTemplate;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules for what a manifest adds to the members' pods. Kubernetes may accept a StatefulSet
 * whose pods it refuses, and a member would be down before anybody knew.
 */
record PodTemplateRules(Objections objections) {
  private static final String PATH = "spec.podTemplate.spec.";
  private static final String OWN_VARIABLE = "|POD_NAME|POD_NAMESPACE|ETCD(CTL)?_.*";
  private static final Set<String> OWN_VOLUMES =
      Set.of("etcd-data", "server-secret", "peer-secret", "token-key");

  void check(PodTemplate.Spec given) {
    List<String> variables = names("env", given.env, EnvVar::getName);
    objections.require(
        variables.stream().noneMatch(name -> name.matches(OWN_VARIABLE)), PodTemplate.INVALID_ENV);
    List<String> volumes = names("volumes", given.volumes, Volume::getName);
    objections.require(
        volumes.stream().noneMatch(name -> name.isEmpty() || OWN_VOLUMES.contains(name)),
        PodTemplate.INVALID_VOLUMES);
    objections.require(
        names("volumeMounts", given.volumeMounts, VolumeMount::getMountPath).stream()
            .allMatch(path -> path.startsWith("/") && !DataPlace.isInData(path)),
        PodTemplate.INVALID_MOUNTS);
    mountsOnly(volumes, "volumeMounts", given.volumeMounts);
    List<String> names = names("sidecars", given.sidecars, Container::getName);
    objections.require(
        !names.contains("") && !names.contains(EtcdContainer.NAME), PodTemplate.INVALID_SIDECARS);
    for (Container sidecar : requireNonNullElse(given.sidecars, List.<Container>of())) {
      objections.require(!isNullOrEmpty(sidecar.getImage()), PodTemplate.INVALID_SIDECARS);
      mountsOnly(
          Stream.concat(volumes.stream(), OWN_VOLUMES.stream()).toList(),
          "sidecars",
          sidecar.getVolumeMounts());
    }
  }

  /** Objects to a name that stands twice. */
  private <T> List<String> names(String field, @Nullable List<T> given, Function<T, String> name) {
    List<String> all =
        Stream.ofNullable(given)
            .flatMap(List::stream)
            .map(one -> nullToEmpty(name.apply(one)))
            .toList();
    Set<String> seen = new HashSet<>();
    all.forEach(
        one ->
            objections.require(
                seen.add(one), "%s must not have \"%s\" twice".formatted(PATH + field, one)));
    return all;
  }

  private void mountsOnly(List<String> volumes, String field, @Nullable List<VolumeMount> mounts) {
    for (VolumeMount mount : requireNonNullElse(mounts, List.<VolumeMount>of())) {
      objections.require(
          volumes.contains(nullToEmpty(mount.getName())),
          "%s mounts the volume \"%s\": add it to %svolumes"
              .formatted(PATH + field, mount.getName(), PATH));
    }
  }
}
