package dev.requorum.fabric8.objects;

import static com.google.common.base.Strings.isNullOrEmpty;
import static com.google.common.base.Strings.nullToEmpty;
import static dev.requorum.fabric8.InitialClusterData.MOUNT;
import static dev.requorum.fabric8.objects.ClusterReader.CLAIM_TEMPLATE;

import com.google.common.io.Files;
import dev.requorum.fabric8.InitialClusterData;
import dev.requorum.ports.ClusterRef;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what makes etcd keep its files elsewhere than a rebuild expects them: on the member's
 * claim, in the directory that {@code <name>-state} names. It cannot see what an image or a script
 * does.
 */
public record DataPlace(ClusterRef cluster, StatefulSet set) {

  private static final List<String> OPTIONS = List.of("data-dir", "wal-dir", "config-file");

  /** What is wrong in the pod template, and how to correct it. */
  public Optional<String> ofTemplate() {
    return of(EtcdContainer.of(set));
  }

  /** The same for a pod. It may have an older template, or a webhook may have changed it. */
  public Optional<String> ofPod(Pod pod) {
    EtcdContainer etcd = EtcdContainer.of(pod);
    return of(etcd).or(() -> otherSubPath(etcd)).or(() -> otherClaim(pod));
  }

  /** Whether a mount at this path hides files of etcd. */
  public static boolean isInData(String mountPath) {
    return (Files.simplifyPath(mountPath) + "/").startsWith(MOUNT + "/");
  }

  private Optional<String> of(EtcdContainer etcd) {
    return noState(etcd).or(() -> option(etcd)).or(() -> noMount(etcd)).or(() -> hidden(etcd));
  }

  private Optional<String> noState(EtcdContainer etcd) {
    String name = InitialClusterData.configMapName(cluster);
    return etcd.container().getEnvFrom().stream()
            .filter(source -> source.getConfigMapRef() != null && isNullOrEmpty(source.getPrefix()))
            .anyMatch(source -> name.equals(source.getConfigMapRef().getName()))
        ? Optional.empty()
        : Optional.of(
            "etcd does not take its environment from ConfigMap %s, which names its data directory. Add the ConfigMap to envFrom"
                .formatted(name));
  }

  private Optional<String> option(EtcdContainer etcd) {
    return OPTIONS.stream()
        .filter(name -> setsVariable(etcd, name) || setsFlag(etcd, name))
        .findFirst()
        .map(
            name ->
                "etcd has --%s or %s. Remove it: ConfigMap %s names the data directory"
                    .formatted(
                        name,
                        EtcdContainer.variable(name),
                        InitialClusterData.configMapName(cluster)));
  }

  private static boolean setsVariable(EtcdContainer etcd, String option) {
    return etcd.container().getEnv().stream()
        .anyMatch(one -> EtcdContainer.variable(option).equals(one.getName()));
  }

  /** A script may pass the variable on as a flag. */
  private static boolean setsFlag(EtcdContainer etcd, String option) {
    return !etcd.option(option).matches("|\\$[({]?" + EtcdContainer.variable(option) + "[)}]?");
  }

  private static Optional<String> noMount(EtcdContainer etcd) {
    return data(etcd).isPresent()
        ? Optional.empty()
        : Optional.of(
            "etcd writes to %s, and volume %s is not mounted there. Set its mountPath to %1$s"
                .formatted(MOUNT, CLAIM_TEMPLATE));
  }

  private static Optional<String> hidden(EtcdContainer etcd) {
    return mounts(etcd)
        .filter(mount -> isInData(mount.getMountPath()) && !isData(mount))
        .findFirst()
        .map(
            mount ->
                "volume %s is mounted at %s, where the data is. Mount it outside of %s"
                    .formatted(mount.getName(), mount.getMountPath(), MOUNT));
  }

  private Optional<String> otherSubPath(EtcdContainer etcd) {
    Optional<String> own = data(etcd).map(DataPlace::subPath);
    return data(EtcdContainer.of(set))
        .map(DataPlace::subPath)
        .filter(path -> !own.equals(Optional.of(path)))
        .map(
            path ->
                "volume %s has the subPath \"%s\", and in the pod template \"%s\". Make them equal"
                    .formatted(CLAIM_TEMPLATE, own.orElse(""), path));
  }

  private Optional<String> otherClaim(Pod pod) {
    String claim = ClusterReader.claimName(pod.getMetadata().getName());
    boolean mounted =
        pod.getSpec().getVolumes().stream()
            .filter(volume -> CLAIM_TEMPLATE.equals(volume.getName()))
            .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
            .anyMatch(source -> claim.equals(source.getClaimName()));
    return mounted || StatefulSets.claimTemplate(set).isEmpty()
        ? Optional.empty()
        : Optional.of(
            "volume %s is not claim %s. Find out what has changed the pod"
                .formatted(CLAIM_TEMPLATE, claim));
  }

  private static Optional<VolumeMount> data(EtcdContainer etcd) {
    return mounts(etcd).filter(DataPlace::isData).findFirst();
  }

  private static boolean isData(VolumeMount mount) {
    return CLAIM_TEMPLATE.equals(mount.getName())
        && Files.simplifyPath(mount.getMountPath()).equals(MOUNT);
  }

  private static String subPath(VolumeMount mount) {
    return nullToEmpty(mount.getSubPath()) + nullToEmpty(mount.getSubPathExpr());
  }

  private static Stream<VolumeMount> mounts(EtcdContainer etcd) {
    return etcd.container().getVolumeMounts().stream();
  }
}
