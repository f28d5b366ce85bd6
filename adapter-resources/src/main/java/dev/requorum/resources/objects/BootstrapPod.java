package dev.requorum.resources.objects;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import dev.requorum.core.bootstrap.BootstrapTry;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.fabric8.task.RestorePod;
import dev.requorum.fabric8.task.SessionEnd;
import dev.requorum.fabric8.task.Task;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.task.ClaimRoom;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdClusterSpec;
import dev.requorum.resources.validation.ClusterRequest;
import dev.requorum.resources.validation.TaskPodsAsked;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Builds the pod that restores what {@code spec.bootstrap} names on the claim of one member. It
 * first removes what earlier tries wrote, so that they do not fill the claim. A backup lacks the
 * last writes of its cluster, so its sessions are ended.
 *
 * @param ordinal of that member
 */
record BootstrapPod(
    ClusterRequest request, OperatorImage image, int ordinal, BootstrapTry attempt) {

  /** A hash of the fields of the manifest that the pod was made for. */
  private static final String MADE_FOR = "operator.etcd.io/bootstrap-hash";

  static String name(EtcdCluster cluster) {
    return Task.BOOTSTRAP.podName(cluster.name());
  }

  /** Whether an operator made it that did not reserve the claim, nor note the manifest. */
  static boolean isOfEarlierRelease(Pod pod) {
    return !pod.getMetadata().getAnnotations().containsKey(MADE_FOR);
  }

  static boolean isOutdated(Pod pod, EtcdClusterSpec spec) {
    return !isOfEarlierRelease(pod)
        && !hash(spec).equals(pod.getMetadata().getAnnotations().get(MADE_FOR));
  }

  private static String hash(EtcdClusterSpec spec) {
    var destination = spec.backup == null ? null : spec.backup.destination;
    String fields =
        Serialization.asJson(
            Arrays.asList(
                spec.bootstrap,
                destination,
                spec.version,
                spec.imageRegistry,
                spec.podTemplate,
                spec.taskPods));
    return Hashing.sha256().hashString(fields, UTF_8).toString();
  }

  Pod build(PersistentVolumeClaim claim) {
    EtcdCluster cluster = request.cluster();
    RestoreOrder order = order(claim);
    StatefulSet members =
        EtcdStatefulSet.create(request, new OrdinalWindow(0, 0), Serving.PLAIN_TEXT);
    Pod pod = new RestorePod(cluster.ref(), members, order).build(Task.BOOTSTRAP, image.name());
    pod.getMetadata().setOwnerReferences(List.of(Owners.controlledBy(cluster)));
    pod.getMetadata().getAnnotations().put(MADE_FOR, hash(cluster.getSpec()));
    ClaimRoom room =
        new ClaimRoom(claim.getMetadata().getName(), size(claim).getNumericalAmount().longValue());
    PodSpec restore =
        attempt.number() == 1 ? pod.getSpec() : removingEarlierTries(pod.getSpec(), order);
    pod.setSpec(image.firstData().addTo(restore, cluster, room));
    request
        .goal()
        .recovery()
        .longestSession()
        .filter(any -> cluster.getSpec().bootstrap.backup != null)
        .ifPresent(
            ttl ->
                pod.setSpec(SessionEnd.addTo(pod.getSpec(), image.name(), order.directory(), ttl)));
    TaskPodsAsked.by(cluster).metadata().addTo(pod.getMetadata(), pod.getSpec());
    return pod;
  }

  private RestoreOrder order(PersistentVolumeClaim claim) {
    EtcdCluster cluster = request.cluster();
    boolean copies = cluster.getSpec().bootstrap.volumes != null;
    String directory = attempt.directory();
    return new RestoreOrder(
        cluster.ref().memberName(ordinal),
        "",
        copies ? ClaimAnnotations.of(claim).directory() : Optional.empty(),
        directory,
        Optional.of(
            new RestoreOrder.NewCluster(
                "requorum-%s-%s".formatted(cluster.uid(), directory),
                request.goal().peerUrl(ordinal),
                request.policy().revisionBump())),
        copies ? Optional.empty() : Optional.of(directory));
  }

  /** Its volume may be larger than what it asks for. */
  private static Quantity size(PersistentVolumeClaim claim) {
    return claim.getStatus().getCapacity().getOrDefault("storage", ClaimTemplate.size(claim));
  }

  private PodSpec removingEarlierTries(PodSpec restore, RestoreOrder order) {
    Container etcdutl = restore.getContainers().get(0);
    VolumeMount data =
        etcdutl
            .getVolumeMounts()
            .get(0)
            .edit()
            .withSubPathExpr(null)
            .withSubPath(order.survivor())
            .build();
    var command =
        List.of(TaskCommands.REMOVE_EARLIER_TRIES, data.getMountPath(), order.directory());
    TaskPod pod = TaskPod.copyOf(restore);
    Container remove = pod.operator(image.name(), command).withVolumeMounts(data).build();
    return pod.spec().addToInitContainers(remove).build();
  }
}
