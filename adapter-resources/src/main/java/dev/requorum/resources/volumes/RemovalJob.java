package dev.requorum.resources.volumes;

import static dev.requorum.ports.task.DirectoryNames.TOP;

import com.google.common.base.Preconditions;
import dev.requorum.core.upkeep.CalmVolumes.FormerDirectory;
import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.task.Task;
import dev.requorum.fabric8.task.TaskResult;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.kubernetes.RestoreView.State;
import dev.requorum.ports.task.DirectoryNames;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.resources.objects.ClusterApi;
import dev.requorum.resources.objects.EtcdPod;
import dev.requorum.resources.objects.Ownership;
import dev.requorum.resources.validation.TaskPodsAsked;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinity;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Job that removes a directory from a member's claim. A cluster has one at a time. Methods
 * throw {@link PortFailure} if a request failed.
 *
 * <p>RBAC: {@code jobs} get, create, delete; {@code pods} list; {@code statefulsets} get.
 */
record RemovalJob(ClusterApi api, String image) {

  private static final String CLAIM_UID = "operator.etcd.io/claim-uid";
  private static final String DIRECTORY = "operator.etcd.io/removed-directory";
  private static final int RETRIES = 3;
  private static final long LIMIT_SECONDS = 600;

  String name() {
    return api.cluster().name() + "-remove-kept";
  }

  /** Empty also if the Job of that name does not belong to the cluster. */
  Optional<Job> find() {
    return api.find(Job.class, name()).filter(job -> Ownership.isOwned(api.cluster(), job));
  }

  static boolean removes(Job job, FormerDirectory former) {
    Map<String, String> annotations = job.getMetadata().getAnnotations();
    String directory = former.name().orElse(TOP);
    return former.volume().uid().equals(annotations.get(CLAIM_UID))
        && directory.equals(annotations.get(DIRECTORY))
        && former.name().stream().allMatch(DirectoryNames::isLeaf);
  }

  /** Creates the Job. Returns why that was not possible; empty if it was. */
  Optional<String> start(FormerDirectory former, Optional<String> inUse, boolean besideMember) {
    Preconditions.checkArgument(!former.name().equals(inUse), "%s is in use", former);
    var members = api.statefulSet().map(live -> live.getSpec().getTemplate().getSpec());
    if (members.isEmpty()) {
      return Optional.of("the StatefulSet does not exist");
    }
    String member = former.volume().member();
    List<String> command =
        List.of(
            TaskCommands.REMOVE_DIRECTORY,
            EtcdPod.DATA_DIR,
            former.name().orElse(TOP),
            inUse.orElse(TOP));
    var pod = Task.REMOVAL.draft(members.get()).onClaim(image, member, EtcdPod.DATA_DIR, command);
    pod.withAffinity(besideMember ? beside(member) : null);
    try {
      api.server().client().resource(job(former, pod.build())).create();
      return Optional.empty();
    } catch (KubernetesClientException e) {
      if (e.getCode() / 100 == 4 && !ApiFailure.isTooBusy(e)) {
        return Optional.of("Job %s is refused: %s".formatted(name(), ApiFailure.inWords(e)));
      }
      throw new PortFailure("create Job " + name(), e);
    }
  }

  private Job job(FormerDirectory former, PodSpec pod) {
    ObjectMeta ofPod = new ObjectMeta();
    ofPod.setLabels(Task.REMOVAL.labels(api.cluster().ref()));
    TaskPodsAsked.by(api.cluster()).metadata().addTo(ofPod, pod);
    return new JobBuilder()
        .withNewMetadataLike(Ownership.metadata(api.cluster(), name()))
        .addToAnnotations(CLAIM_UID, former.volume().uid())
        .addToAnnotations(DIRECTORY, former.name().orElse(TOP))
        .endMetadata()
        .withNewSpec()
        .withBackoffLimit(RETRIES)
        .withActiveDeadlineSeconds(LIMIT_SECONDS)
        .withNewTemplate()
        .withMetadata(ofPod)
        .withSpec(pod)
        .endTemplate()
        .endSpec()
        .build();
  }

  /** A ReadWriteOnce volume is mounted on one node at a time. */
  private static Affinity beside(String member) {
    PodAffinityTerm sameNode = new PodAffinityTerm();
    sameNode.setTopologyKey("kubernetes.io/hostname");
    sameNode.setLabelSelector(
        new LabelSelector(List.of(), Map.of("statefulset.kubernetes.io/pod-name", member)));
    return new Affinity(null, new PodAffinity(List.of(), List.of(sameNode)), null);
  }

  /** Deletes the Job and its pods. Does nothing if it is gone, or replaced by another one. */
  void delete(Job job) {
    String uid = job.getMetadata().getUid();
    if (find().filter(live -> live.getMetadata().getUid().equals(uid)).isPresent()) {
      var withPods =
          api.server().client().resource(job).withPropagationPolicy(DeletionPropagation.BACKGROUND);
      api.server().call("delete Job " + name(), withPods::delete);
    }
  }

  /** How a Job has ended. {@code failure} is empty if it has succeeded. */
  record End(Optional<String> failure) {}

  /**
   * Empty while it is under way. Kubernetes does not count a pod as long as a sidecar runs in it.
   */
  Optional<End> end(Job job) {
    if (condition(job, "Complete").isPresent()) {
      return Optional.of(new End(Optional.empty()));
    }
    var all = api.server().client().pods().inNamespace(api.cluster().namespace());
    var own = all.withLabel("batch.kubernetes.io/controller-uid", job.getMetadata().getUid());
    List<Pod> pods = api.server().call("list the pods of Job " + name(), own::list).getItems();
    if (pods.stream().anyMatch(pod -> TaskResult.of(pod).state() == State.SUCCEEDED)) {
      return Optional.of(new End(Optional.empty()));
    }
    Optional<JobCondition> failed = condition(job, "Failed");
    return failed.isPresent() || pods.stream().anyMatch(TaskResult::isKeptBySidecar)
        ? Optional.of(new End(Optional.of(why(pods, failed))))
        : Optional.empty();
  }

  /** The condition of this type, if it is true. */
  private static Optional<JobCondition> condition(Job job, String type) {
    return job.getStatus().getConditions().stream()
        .filter(one -> type.equals(one.getType()) && "True".equals(one.getStatus()))
        .findFirst();
  }

  /** The last words of the Job's pods, or else what the Job itself says. */
  private static String why(List<Pod> pods, Optional<JobCondition> failed) {
    Stream<String> lastWords = pods.stream().map(pod -> TaskResult.of(pod).words());
    return Stream.concat(lastWords, failed.map(JobCondition::getMessage).stream())
        .map(String::strip)
        .filter(message -> !message.isEmpty())
        .findFirst()
        .orElse("Kubernetes does not say why");
  }
}
