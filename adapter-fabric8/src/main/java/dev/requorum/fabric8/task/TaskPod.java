package dev.requorum.fabric8.task;

import static java.util.Objects.requireNonNullElseGet;

import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.EtcdContainer;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.SecretVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.List;
import java.util.Map;

/**
 * Builds a pod that runs once as the user of the members: to restore, copy, check, remove or back
 * up their data. {@link TaskResult} reads its result.
 */
public final class TaskPod {

  /** The name of the volume with its scratch space. */
  public static final String SCRATCH = "scratch";

  private final PodSpec members;
  private final Container etcd;
  private final PodSpecBuilder spec;

  /**
   * A pod with the user, ServiceAccount, scheduler, tolerations and image pull secrets of the
   * members' pods.
   */
  public TaskPod(PodSpec members) {
    this(
        members,
        new PodSpecBuilder()
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withSecurityContext(members.getSecurityContext())
            .withTolerations(members.getTolerations())
            .withSchedulerName(members.getSchedulerName())
            .withServiceAccountName(members.getServiceAccountName())
            .withImagePullSecrets(members.getImagePullSecrets()));
  }

  private TaskPod(PodSpec members, PodSpecBuilder spec) {
    this.members = members;
    this.etcd = EtcdContainer.of(members.getContainers()).container();
    this.spec = spec.withRestartPolicy("Never");
  }

  /** A pod with all settings, containers and volumes of this one. */
  public static TaskPod copyOf(PodSpec pod) {
    return new TaskPod(pod, new PodSpecBuilder(pod));
  }

  /** Labels by which no Service and no StatefulSet takes the pod for a member. */
  public static Map<String, String> labels(String component, String cluster) {
    return Map.of(
        "app.kubernetes.io/name", "requorum",
        "app.kubernetes.io/component", component,
        "app.kubernetes.io/instance", cluster);
  }

  /**
   * Escapes text for an argument or a variable of a container. The kubelet would replace {@code
   * $(NAME)} in it by the value of that variable, which may be a key.
   */
  public static String literal(String text) {
    return text.replace("$", "$$");
  }

  /** A variable that has exactly this value. */
  public static EnvVar variable(String name, String value) {
    return new EnvVar(name, literal(value), null);
  }

  /** The pod so far. */
  public PodSpecBuilder spec() {
    return spec;
  }

  /** The pod that runs a command of the operator's image, with a member's data at this path. */
  public PodSpecBuilder onClaim(String image, String member, String path, List<String> command) {
    VolumeMount data = claim(ClusterReader.CLAIM_TEMPLATE, ClusterReader.claimName(member), path);
    data.setSubPath(member);
    return spec.withPriorityClassName(members.getPriorityClassName())
        .withContainers(operator(image, command).withVolumeMounts(data).build());
  }

  /** A container that runs a program of the members' image, such as etcdutl. */
  public ContainerBuilder etcd(String name, String program) {
    return container(name, etcd.getImage())
        .withImagePullPolicy(etcd.getImagePullPolicy())
        .withCommand("/usr/local/bin/" + program)
        .withSecurityContext(etcd.getSecurityContext())
        .withResources(etcd.getResources());
  }

  /** A container that runs a command of the operator's image, and gets its words as they are. */
  public ContainerBuilder operator(String image, List<String> command) {
    return container(command.get(0), image)
        .withImagePullPolicy("IfNotPresent")
        .withArgs(command.stream().map(TaskPod::literal).toList())
        .withSecurityContext(dataOwner())
        .withResources(TaskResources.defaults());
  }

  private static ContainerBuilder container(String name, String image) {
    return new ContainerBuilder()
        .withName(name)
        .withImage(image)
        .withTerminationMessagePolicy("FallbackToLogsOnError");
  }

  /**
   * If the members' pods neither name a user nor forbid root, they run as root, as etcd's image
   * does.
   */
  private SecurityContext dataOwner() {
    var user = new SecurityContextBuilder(etcd.getSecurityContext());
    var ofPod = requireNonNullElseGet(members.getSecurityContext(), PodSecurityContext::new);
    boolean named = user.hasRunAsUser() || ofPod.getRunAsUser() != null;
    boolean notRoot =
        Boolean.TRUE.equals(
            user.hasRunAsNonRoot() ? user.getRunAsNonRoot() : ofPod.getRunAsNonRoot());
    return named || notRoot ? user.build() : user.withRunAsUser(0L).build();
  }

  /** Adds a claim to the pod, and returns its mount. */
  public VolumeMount claim(String volume, String claim, String path) {
    return mount(volume, path, new VolumeBuilder().withNewPersistentVolumeClaim(claim, null));
  }

  /** Adds a Secret to the pod, and returns its mount. */
  public VolumeMount secret(String volume, String secret, String path) {
    return secret(volume, path, new SecretVolumeSourceBuilder().withSecretName(secret));
  }

  /** The same for a Secret that may be missing. Its directory is empty then. */
  public VolumeMount optionalSecret(String volume, String secret, String path) {
    return secret(
        volume, path, new SecretVolumeSourceBuilder().withSecretName(secret).withOptional(true));
  }

  private VolumeMount secret(String volume, String path, SecretVolumeSourceBuilder source) {
    return mount(volume, path, new VolumeBuilder().withSecret(source.build()))
        .edit()
        .withReadOnly(true)
        .build();
  }

  /** Adds scratch space that all containers share, and returns its mount. */
  public VolumeMount scratch(String path) {
    return mount(SCRATCH, path, new VolumeBuilder().withNewEmptyDir().endEmptyDir());
  }

  private VolumeMount mount(String volume, String path, VolumeBuilder source) {
    if (!spec.hasMatchingVolume(added -> added.getName().equals(volume))) {
      spec.addToVolumes(source.withName(volume).build());
    }
    return new VolumeMountBuilder().withName(volume).withMountPath(path).build();
  }
}
