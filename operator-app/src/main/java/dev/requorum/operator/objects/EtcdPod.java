package dev.requorum.operator.objects;


import dev.requorum.fabric8.InitialClusterData;
import dev.requorum.fabric8.internal.EtcdContainer;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.api.EtcdClusterSpec;
import dev.requorum.operator.api.PodTemplate;
import dev.requorum.operator.api.StorageSpec;
import dev.requorum.operator.spec.ClusterRequest;
import dev.requorum.ports.kubernetes.Serving;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The pod of a member. */
public final class EtcdPod {

  public static final String DATA_VOLUME = "etcd-data";

  /** The mount path of the volume. */
  public static final String DATA_DIR = InitialClusterData.MOUNT;

  static final int CLIENT_PORT = 2379;
  static final int PEER_PORT = 2380;

  private static final long GRACE_SECONDS = 10;

  private final EtcdCluster cluster;
  private final ClusterRequest request;
  private final boolean inOrder;
  private final Serving serving;

  /**
   * Describes the pod.
   *
   * @param inOrder whether its StatefulSet is OrderedReady, which only etcd-operator makes. Such a
   *     pod starts when the ones before it are ready, so readiness must not need a quorum. It runs
   *     as the user of the image, who owns its data.
   */
  EtcdPod(EtcdCluster cluster, ClusterRequest request, boolean inOrder, Serving serving) {
    this.cluster = cluster;
    this.request = request;
    this.inOrder = inOrder;
    this.serving = serving;
  }

  PodTemplateSpec template(boolean forceFlag) {
    Map<String, String> members = Ownership.selector(cluster);
    PodTemplate.Spec asked = asked();
    PodSpecBuilder spec =
        new PodSpecBuilder()
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withTerminationGracePeriodSeconds(GRACE_SECONDS)
            .withSecurityContext(
                PodDefaults.with(
                    asked.securityContext,
                    inOrder ? new PodSecurityContext() : PodSecurity.ofPod()))
            .withAffinity(PodDefaults.with(asked.affinity, PodDefaults.affinity(members)))
            .withTopologySpreadConstraints(
                asked.topologySpreadConstraints == null
                    ? List.of(PodDefaults.spread(members))
                    : asked.topologySpreadConstraints)
            .withNodeSelector(asked.nodeSelector)
            .withTolerations(asked.tolerations)
            .withPriorityClassName(asked.priorityClassName)
            .withImagePullSecrets(asked.imagePullSecrets)
            .withContainers(container(forceFlag));
    sharedOrEphemeralVolume().ifPresent(spec::addToVolumes);
    if (isSecure()) {
      spec.addAllToVolumes(EtcdTls.volumes(cluster));
    }
    return new PodTemplateSpecBuilder()
        .withNewMetadata()
        .withLabels(labels())
        .withAnnotations(metadata().map(given -> given.annotations).orElse(null))
        .endMetadata()
        .withSpec(spec.build())
        .build();
  }

  /** A template that differs from this one only in how members serve. */
  PodTemplateSpec serving(PodTemplateSpec live) {
    EtcdContainer etcd = EtcdContainer.of(live.getSpec().getContainers());
    ContainerBuilder changed =
        new ContainerBuilder(etcd.container())
            .withArgs(args(EtcdContainer.forced(live.getSpec().getContainers())));
    PodTemplateSpecBuilder template = new PodTemplateSpecBuilder(live);
    if (etcd.serving() == Serving.PLAIN_TEXT) {
      changed.addAllToVolumeMounts(EtcdTls.mounts());
      template.editSpec().addAllToVolumes(EtcdTls.volumes(cluster)).endSpec();
      if (changed.hasReadinessProbe()) {
        changed.withReadinessProbe(readiness());
      }
    }
    return template.editSpec().setToContainers(etcd.index(), changed.build()).endSpec().build();
  }

  /**
   * A template that differs from this one only in where Kubernetes lets the pod run, and with which
   * resources.
   */
  PodTemplateSpec placing(PodTemplateSpec live) {
    PodTemplateSpec asked = template(false);
    EtcdContainer etcd = EtcdContainer.of(live.getSpec().getContainers());
    return new PodTemplateSpecBuilder(live)
        .withMetadata(asked.getMetadata())
        .editSpec()
        .withAffinity(asked.getSpec().getAffinity())
        .withTopologySpreadConstraints(asked.getSpec().getTopologySpreadConstraints())
        .withNodeSelector(asked.getSpec().getNodeSelector())
        .withTolerations(asked.getSpec().getTolerations())
        .withPriorityClassName(asked.getSpec().getPriorityClassName())
        .setToContainers(
            etcd.index(), new ContainerBuilder(etcd.container()).withResources(resources()).build())
        .endSpec()
        .build();
  }

  private Container container(boolean forceFlag) {
    return new ContainerBuilder()
        .withName(EtcdContainer.NAME)
        .withImage(request.image())
        .withCommand("/usr/local/bin/etcd")
        .withArgs(args(forceFlag))
        .withEnv(
            fieldOfPod("POD_NAME", "metadata.name"),
            fieldOfPod("POD_NAMESPACE", "metadata.namespace"))
        .addNewEnvFrom()
        .withNewConfigMapRef()
        .withName(StateConfigMap.name(cluster))
        .endConfigMapRef()
        .endEnvFrom()
        .addNewPort()
        .withName("client")
        .withContainerPort(CLIENT_PORT)
        .endPort()
        .addNewPort()
        .withName("peer")
        .withContainerPort(PEER_PORT)
        .endPort()
        .addNewVolumeMount()
        .withName(DATA_VOLUME)
        .withMountPath(DATA_DIR)
        .withSubPathExpr("$(POD_NAME)")
        .endVolumeMount()
        .addAllToVolumeMounts(isSecure() ? EtcdTls.mounts() : List.of())
        .withResources(resources())
        .withReadinessProbe(inOrder ? null : readiness())
        .withSecurityContext(inOrder ? null : PodSecurity.ofContainer())
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .build();
  }

  private ResourceRequirements resources() {
    PodTemplate.Resources asked = asked().resources;
    return asked == null
        ? PodDefaults.resources()
        : new ResourceRequirementsBuilder()
            .withRequests(asked.requests)
            .withLimits(asked.limits)
            .build();
  }

  /** The force flag comes last, after the options in the manifest. */
  private List<String> args(boolean forceFlag) {
    String host =
        "$(POD_NAME)."
            + cluster.getMetadata().getName()
            + ".$(POD_NAMESPACE).svc."
            + request.goal().domain();
    String scheme = serving == Serving.TLS ? "https://" : "http://";
    List<String> args = new ArrayList<>();
    args.add("--name=$(POD_NAME)");
    args.add("--listen-peer-urls=" + scheme + "0.0.0.0:" + PEER_PORT);
    args.add(
        "--listen-client-urls="
            + (serving == Serving.BOTH ? "https://0.0.0.0:" + CLIENT_PORT + "," : "")
            + scheme
            + "0.0.0.0:"
            + CLIENT_PORT);
    args.add("--initial-advertise-peer-urls=" + scheme + host + ":" + PEER_PORT);
    args.add("--advertise-client-urls=" + scheme + host + ":" + CLIENT_PORT);
    if (isSecure()) {
      args.addAll(EtcdTls.args());
    }
    if (spec().etcdOptions != null) {
      args.addAll(spec().etcdOptions);
    }
    if (forceFlag) {
      args.add(EtcdContainer.FORCE);
    }
    return args;
  }

  private static EnvVar fieldOfPod(String variable, String path) {
    return new EnvVarBuilder()
        .withName(variable)
        .withNewValueFrom()
        .withNewFieldRef()
        .withFieldPath(path)
        .endFieldRef()
        .endValueFrom()
        .build();
  }

  /** A member is ready when etcd says so: it knows a leader and can read. */
  private Probe readiness() {
    return new ProbeBuilder()
        .withNewHttpGet()
        .withPath("/readyz")
        .withNewPort(isSecure() ? EtcdTls.METRICS_PORT : CLIENT_PORT)
        .endHttpGet()
        .withPeriodSeconds(1)
        .withTimeoutSeconds(1)
        .withFailureThreshold(3)
        .build();
  }

  private Optional<Volume> sharedOrEphemeralVolume() {
    StorageSpec storage = spec().storageSpec;
    if (storage == null) {
      return Optional.of(
          new VolumeBuilder().withName(DATA_VOLUME).withNewEmptyDir().endEmptyDir().build());
    }
    if (StorageSpec.READ_WRITE_MANY.equals(storage.accessModes)) {
      return Optional.of(
          new VolumeBuilder()
              .withName(DATA_VOLUME)
              .withNewPersistentVolumeClaim()
              .withClaimName(storage.pvcName)
              .endPersistentVolumeClaim()
              .build());
    }
    return Optional.empty();
  }

  private Map<String, String> labels() {
    Map<String, String> labels = new LinkedHashMap<>();
    metadata().map(given -> given.labels).ifPresent(labels::putAll);
    labels.putAll(Ownership.selector(cluster));
    return labels;
  }

  private boolean isSecure() {
    return serving != Serving.PLAIN_TEXT;
  }

  private EtcdClusterSpec spec() {
    return cluster.getSpec();
  }

  private Optional<PodTemplate.Metadata> metadata() {
    return Optional.ofNullable(spec().podTemplate).map(template -> template.metadata);
  }

  private PodTemplate.Spec asked() {
    return Optional.ofNullable(spec().podTemplate)
        .map(template -> template.spec)
        .orElseGet(PodTemplate.Spec::new);
  }
}
