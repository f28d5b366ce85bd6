package dev.requorum.e2e.world;

import com.google.common.base.Strings;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The directories behind the volumes of a pod, and the termination messages of its containers. */
final class PodVolumes {
  private final WorldNode node;
  private final Pod pod;
  private final Path ephemeral;
  private final Map<String, Path> directories = new ConcurrentHashMap<>();
  private final List<SecretVolume> secrets = new ArrayList<>();

  PodVolumes(WorldNode node, Pod pod) {
    this.node = node;
    this.pod = pod;
    this.ephemeral = Layout.DISKS.resolve("pods").resolve(pod.getMetadata().getUid());
  }

  /** The files for a start of the container, by the paths at which it sees them. */
  Map<String, Path> mounts(Container container, Map<String, String> variables) {
    for (Volume volume : pod.getSpec().getVolumes()) {
      if (volume.getProjected() == null) { // No pod here needs the token of its ServiceAccount.
        directories.computeIfAbsent(volume.getName(), name -> prepare(volume));
      }
    }
    Map<String, Path> mounts = new TreeMap<>();
    for (VolumeMount mount : container.getVolumeMounts()) {
      String subPath =
          mount.getSubPathExpr() == null
              ? Strings.nullToEmpty(mount.getSubPath())
              : ContainerEnvironment.expand(mount.getSubPathExpr(), variables);
      directory(mount.getName())
          .map(volume -> Layout.makeDirectory(volume.resolve(subPath)))
          .ifPresent(source -> mounts.put(mount.getMountPath(), source));
    }
    mounts.put(container.getTerminationMessagePath(), Layout.write(messageFile(container), ""));
    return mounts;
  }

  private Path prepare(Volume volume) {
    String namespace = pod.getMetadata().getNamespace();
    if (volume.getPersistentVolumeClaim() != null) {
      String claim = volume.getPersistentVolumeClaim().getClaimName();
      return node.world
          .disks
          .directory(namespace, claim)
          .orElseThrow(() -> new CannotStartException("claim " + claim + " is not bound"));
    }
    Path directory = Layout.makeDirectory(ephemeral.resolve(volume.getName()));
    if (volume.getSecret() != null) {
      String name = volume.getSecret().getSecretName();
      Secret secret = node.world.client().secrets().inNamespace(namespace).withName(name).get();
      if (secret == null) {
        throw new CannotStartException("secret \"%s\" not found".formatted(name));
      }
      secrets.add(new SecretVolume(secret, directory));
    } else if (volume.getEmptyDir() == null) {
      throw new CannotStartException("the local world does not know " + volume);
    }
    return directory;
  }

  /** Brings changed Secrets to the pod. The files of a deleted Secret stay. */
  void refresh() {
    for (SecretVolume volume : secrets) {
      Secret secret = node.world.api.secrets.getStore().getByKey(volume.key);
      if (secret != null && node.isConnected()) {
        volume.update(secret);
      }
    }
  }

  Optional<Path> directory(String volume) {
    return Optional.ofNullable(directories.get(volume));
  }

  /** Cut as by a kubelet: to its last 4 KiB, then to its share of 12 KiB for the pod. */
  String terminationMessage(Container container) {
    String all = Layout.read(messageFile(container));
    int begin = Math.max(0, all.length() - 4096);
    int share = 12 * 1024 / (pod.getSpec().getInitContainers().size() + 1);
    return all.substring(begin, Math.min(all.length(), begin + share));
  }

  /** No volume has a dot in its name. */
  private Path messageFile(Container container) {
    return ephemeral.resolve(container.getName() + ".message");
  }

  void removeEphemeral() {
    Command.run("rm", "-rf", ephemeral.toString());
  }
}
