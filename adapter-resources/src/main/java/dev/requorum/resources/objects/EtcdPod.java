package dev.requorum.resources.objects;

import static java.util.Objects.requireNonNullElse;

import dev.requorum.core.access.MemberOptions;
import dev.requorum.fabric8.InitialClusterData;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.jetcd.HttpDiskMetrics;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.resources.api.EtcdClusterSpec;
import dev.requorum.resources.api.PodTemplate;
import dev.requorum.resources.validation.ClusterRequest;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSourceBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The pod of a member.
 *
 * @param inOrder whether its StatefulSet is OrderedReady, which only etcd-operator makes. Such a
 *     pod starts when the ones before it are ready, so readiness must not need a quorum. It runs as
 *     the user of the image, who owns its data.
 */
public record EtcdPod(ClusterRequest request, boolean inOrder, Serving serving) {

  public static final String DATA_VOLUME = "etcd-data";

  /** The mount path of the volume. */
  public static final String DATA_DIR = InitialClusterData.MOUNT;

  static final int CLIENT_PORT = 2379;
  static final int PEER_PORT = 2380;

  /** With TLS it serves probes and metrics in plain text, because probes have no certificate. */
  static final int METRICS_PORT = HttpDiskMetrics.PORT_BESIDE_TLS;

  private static final long GRACE_SECONDS = 10;

  PodTemplateSpec template(boolean forceFlag) {
    PodTemplate.Spec asked = spec().pods();
    PodSpecBuilder pod =
        new PodSpecBuilder()
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withTerminationGracePeriodSeconds(GRACE_SECONDS)
            .withSecurityContext(
                runsAsUserOfImage()
                    ? requireNonNullElse(asked.securityContext, new PodSecurityContext())
                    : PodDefaults.podSecurity(asked))
            .withImagePullSecrets(asked.imagePullSecrets)
            .withContainers(container(forceFlag));
    if (!spec().hasOwnClaims()) {
      pod.addToVolumes(sharedOrEphemeralVolume());
    }
    if (isSecure()) {
      pod.addAllToVolumes(EtcdTls.volumes(request.cluster()));
    }
    if (hasTokenKey()) {
      pod.addToVolumes(EtcdTokens.volume(request.cluster()));
    }
    pod.addAllToVolumes(requireNonNullElse(asked.volumes, List.of()));
    requireNonNullElse(asked.sidecars, List.<Container>of()).forEach(one -> addSidecar(pod, one));
    return placing(new PodTemplateSpec(null, pod.build()));
  }

  /** Kubernetes runs an init container that always restarts as a sidecar. */
  private static void addSidecar(PodSpecBuilder pod, Container given) {
    SecurityContext security =
        PodDefaults.with(given.getSecurityContext(), PodDefaults.containerSecurity());
    Container sidecar = given.edit().withSecurityContext(security).build();
    if ("Always".equals(sidecar.getRestartPolicy())) {
      pod.addToInitContainers(sidecar);
    } else {
      pod.addToContainers(sidecar);
    }
  }

  /** A template that differs from this one only in how members serve. */
  PodTemplateSpec serving(PodTemplateSpec live) {
    EtcdContainer etcd = EtcdContainer.of(live.getSpec().getContainers());
    boolean tokens = hasTokenKey() && EtcdTokens.areTakenBy(etcd);
    ContainerBuilder changed = etcd.container().edit().withArgs(args(tokens, etcd.isForced()));
    var pod = live.edit().editSpec();
    if (etcd.serving() == Serving.PLAIN_TEXT) {
      pod.addAllToVolumes(EtcdTls.volumes(request.cluster()));
      changed.addAllToVolumeMounts(EtcdTls.mounts()).addAllToEnv(etcdctlVariables());
      changed.withReadinessProbe(changed.hasReadinessProbe() ? readiness() : null);
    }
    return pod.setToContainers(etcd.index(), changed.build()).endSpec().build();
  }

  /**
   * A template that differs from this one only in its metadata, its place, its ServiceAccount and
   * its resources.
   */
  PodTemplateSpec placing(PodTemplateSpec live) {
    Map<String, String> members = Ownership.selector(request.cluster());
    PodTemplate.Spec asked = spec().pods();
    PodTemplate.Metadata given = spec().podTemplate == null ? null : spec().podTemplate.metadata;
    EtcdContainer etcd = EtcdContainer.of(live.getSpec().getContainers());
    var resources = PodDefaults.resources(asked.resources);
    return live.edit()
        .withNewMetadata()
        .withAnnotations(given == null ? null : given.annotations)
        .withLabels(given == null ? null : given.labels)
        .addToLabels(members)
        .endMetadata()
        .editSpec()
        .withAffinity(PodDefaults.with(asked.affinity, PodDefaults.affinity(members)))
        .withTopologySpreadConstraints(
            requireNonNullElse(asked.topologySpreadConstraints, PodDefaults.spread(members)))
        .withNodeSelector(asked.nodeSelector)
        .withTolerations(asked.tolerations)
        .withPriorityClassName(asked.priorityClassName)
        .withSchedulerName(requireNonNullElse(asked.schedulerName, "default-scheduler"))
        .withServiceAccountName(asked.serviceAccountName)
        .withServiceAccount(
            asked.serviceAccountName) // the API server falls back on this former name
        .setToContainers(etcd.index(), etcd.container().edit().withResources(resources).build())
        .endSpec()
        .build();
  }

  private Container container(boolean forceFlag) {
    return new ContainerBuilder()
        .withName(EtcdContainer.NAME)
        .withImage(request.image())
        .withCommand("/usr/local/bin/etcd")
        .withArgs(args(hasTokenKey(), forceFlag))
        .addToEnv(fieldOfPod("POD_NAME", "metadata.name"))
        .addToEnv(fieldOfPod("POD_NAMESPACE", "metadata.namespace"))
        .addAllToEnv(isSecure() ? etcdctlVariables() : List.of())
        .addAllToEnv(hasTokenKey() ? EtcdTokens.etcdctlVariables(request.cluster()) : List.of())
        .addAllToEnv(requireNonNullElse(spec().pods().env, List.of()))
        .addNewEnvFrom()
        .withNewConfigMapRef(InitialClusterData.configMapName(request.cluster().ref()), null)
        .endEnvFrom()
        .withPorts(
            new ContainerPortBuilder().withName("client").withContainerPort(CLIENT_PORT).build(),
            new ContainerPortBuilder().withName("peer").withContainerPort(PEER_PORT).build())
        .addNewVolumeMount()
        .withName(DATA_VOLUME)
        .withMountPath(DATA_DIR)
        .withSubPathExpr("$(POD_NAME)")
        .endVolumeMount()
        .addAllToVolumeMounts(isSecure() ? EtcdTls.mounts() : List.of())
        .addAllToVolumeMounts(hasTokenKey() ? List.of(EtcdTokens.mount()) : List.of())
        .addAllToVolumeMounts(requireNonNullElse(spec().pods().volumeMounts, List.of()))
        .withReadinessProbe(inOrder ? null : readiness())
        .withSecurityContext(runsAsUserOfImage() ? null : PodDefaults.containerSecurity())
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .build();
  }

  /**
   * Of two options, etcd takes the later one. So no manifest opens the gateway or undoes the force
   * flag.
   */
  private List<String> args(boolean tokens, boolean forceFlag) {
    String host = host();
    String scheme = serving == Serving.TLS ? "https://" : "http://";
    List<String> args = new ArrayList<>();
    args.add("--name=$(POD_NAME)");
    args.add("--listen-peer-urls=" + scheme + "0.0.0.0:" + PEER_PORT);
    String alsoTls = serving == Serving.BOTH ? "https://0.0.0.0:" + CLIENT_PORT + "," : "";
    args.add("--listen-client-urls=" + alsoTls + scheme + "0.0.0.0:" + CLIENT_PORT);
    args.add("--initial-advertise-peer-urls=" + scheme + host + ":" + PEER_PORT);
    args.add("--advertise-client-urls=" + scheme + host + ":" + CLIENT_PORT);
    if (isSecure()) {
      (spec().demandsCertificates()
              ? EtcdTls.clientArgs()
              : EtcdTls.clientArgsWithoutCertificates())
          .forEach(args::add);
      EtcdTls.peerArgs().forEach(args::add);
      request.secrets().peerName().map(EtcdTls::peerNameArg).ifPresent(args::add);
    }
    if (!isSecure() && hasOldPeersOverTls()) {
      args.add("--peer-auto-tls");
    }
    if (hasMetricsPort()) {
      args.add("--listen-metrics-urls=http://0.0.0.0:" + METRICS_PORT);
    }
    if (tokens) {
      args.add(EtcdTokens.arg());
    } else if (spec().closesGateway()) {
      args.add(EtcdTokens.lifetimeArg());
    }
    if (spec().compaction != null) {
      args.addAll(spec().compaction.options());
    }
    args.addAll(requireNonNullElse(spec().etcdOptions, List.of()));
    if (spec().closesGateway() && !MemberOptions.servesGateway(serving)) {
      args.add(EtcdTls.closedGatewayArg());
    }
    if (forceFlag) {
      args.add(EtcdContainer.FORCE);
    }
    return args;
  }

  /** The member's own name is the only one that the certificates of all providers have. */
  private List<EnvVar> etcdctlVariables() {
    return EtcdTls.etcdctlVariables("https://" + host() + ":" + CLIENT_PORT);
  }

  private String host() {
    return "$(POD_NAME).%s.$(POD_NAMESPACE).svc.%s"
        .formatted(request.cluster().name(), request.goal().domain());
  }

  private static EnvVar fieldOfPod(String variable, String path) {
    return new EnvVar(
        variable, null, new EnvVarSourceBuilder().withNewFieldRef(null, path).build());
  }

  private Probe readiness() {
    return MemberReadiness.probe(hasMetricsPort() ? METRICS_PORT : CLIENT_PORT);
  }

  /** The volume of members without claims of their own. */
  private Volume sharedOrEphemeralVolume() {
    VolumeBuilder volume = new VolumeBuilder().withName(DATA_VOLUME);
    return spec().storageSpec == null
        ? volume.withNewEmptyDir().endEmptyDir().build()
        : volume.withNewPersistentVolumeClaim(spec().storageSpec.pvcName, null).build();
  }

  /** On the way to TLS, a member cannot demand certificates yet. */
  boolean hasTokenKey() {
    return spec().needsTokens() || (spec().auth != null && serving != Serving.TLS);
  }

  private boolean runsAsUserOfImage() {
    return inOrder && !spec().pods().hasPlatformUser();
  }

  /** With the v2 API, etcd 3.5 serves no /readyz at its port for clients. */
  private boolean hasMetricsPort() {
    return isSecure()
        || requireNonNullElse(spec().etcdOptions, List.<String>of()).stream()
            .anyMatch(option -> option.matches("--?enable-v2(=(1|[tT].*))?"));
  }

  /**
   * No member restarts after a move only to lose that option, so {@link TemplateHash} leaves it
   * out.
   */
  private boolean hasOldPeersOverTls() {
    return request.cluster().move().stream()
        .flatMap(move -> move.members().stream())
        .anyMatch(old -> "https".equals(old.peerUrl().getScheme()));
  }

  private boolean isSecure() {
    return serving != Serving.PLAIN_TEXT;
  }

  private EtcdClusterSpec spec() {
    return request.cluster().getSpec();
  }
}
