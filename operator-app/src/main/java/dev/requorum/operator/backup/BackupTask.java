package dev.requorum.operator.backup;

import dev.requorum.fabric8.internal.ClusterReader;
import dev.requorum.fabric8.internal.OneRun;
import dev.requorum.jetcd.TlsIdentities;
import dev.requorum.operator.api.EtcdBackup;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.objects.ClusterApi;
import dev.requorum.operator.objects.Ownership;
import dev.requorum.operator.spec.BackupAsked;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.kubernetes.RestoreView.State;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts and follows the {@link BackupPod} of a cluster on the API server. */
record BackupTask(ClusterApi api, String image, TlsIdentities identities) {

  /** Says which EtcdBackups a pod is for, by their uids. */
  private static final String REQUESTS = "operator.etcd.io/requested-by";

  /** Kubernetes takes annotations of 256 KB. */
  private static final int MOST_REQUESTS = 5000;

  /** New nodes and volumes may take some minutes. */
  private static final Duration START_LIMIT = Duration.ofMinutes(5);

  /** The words say what a pod does or why it failed. If it succeeded, they are its result. */
  record Progress(State state, String words) {}

  EtcdCluster cluster() {
    return api.cluster();
  }

  Optional<Pod> find() {
    Optional<Pod> pod = api.find(Pod.class, BackupPod.name(cluster()));
    if (pod.isPresent() && !Ownership.isOwned(cluster(), pod.get())) {
      throw new PortFailure("make a backup", Ownership.nameTaken(pod.get()));
    }
    return pod;
  }

  void start(BackupAsked asked, BackupMembers members, List<EtcdBackup> requests, Instant now) {
    StatefulSet live =
        api.statefulSet()
            .orElseThrow(() -> new PortFailure("make a backup", "the StatefulSet does not exist"));
    Pod pod = new BackupPod(cluster(), asked, members, now).build(live, image);
    if (!requests.isEmpty()) {
      var uids = requests.stream().limit(MOST_REQUESTS).map(one -> one.getMetadata().getUid());
      pod.getMetadata().setAnnotations(Map.of(REQUESTS, String.join(",", uids.toList())));
    }
    var resource = api.server().client().resource(pod);
    identify(api.server().call("create " + Ownership.describe(pod), resource::create));
  }

  static boolean isFor(EtcdBackup request, Pod pod) {
    String uids = pod.getMetadata().getAnnotations().getOrDefault(REQUESTS, "");
    return uids.contains(request.getMetadata().getUid());
  }

  /** A pod that cannot start has failed after some minutes. */
  Progress progress(Pod pod, Instant now) {
    OneRun run = OneRun.of(pod);
    if (run.state() != State.UNDER_WAY) {
      return new Progress(
          run.state(), run.state() == State.SUCCEEDED ? run.result() : run.failure());
    }
    Optional<String> step = BackupPod.step(pod);
    if (step.isPresent()) {
      return new Progress(State.UNDER_WAY, step.get());
    }
    Instant latest = Instant.parse(pod.getMetadata().getCreationTimestamp()).plus(START_LIMIT);
    State troubled = now.isAfter(latest) ? State.FAILED : State.UNDER_WAY;
    return new ClusterReader(api.server(), cluster().ref())
        .startTrouble(pod)
        .map(trouble -> new Progress(troubled, "its pod does not start: " + trouble))
        .orElse(new Progress(State.UNDER_WAY, "its pod starts"));
  }

  /**
   * Gives a pod the operator's certificate, if members serve over TLS. It may read all data, so its
   * Secret is deleted with the pod.
   */
  void identify(Pod pod) {
    var own =
        cluster().getSpec().tls == null ? null : identities.find(cluster().ref()).orElse(null);
    if (own == null) {
      return;
    }
    Secret secret = new Secret();
    secret.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(cluster().namespace())
            .withName(pod.getMetadata().getName())
            .build());
    secret.addOwnerReference(pod);
    secret.setType("kubernetes.io/tls");
    secret.setStringData(
        Map.of("tls.crt", own.certificate(), "tls.key", own.key(), "ca.crt", own.trusted()));
    api.server().create("create " + Ownership.describe(secret), secret);
  }
}
