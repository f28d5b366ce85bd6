package dev.requorum.e2e.scenario;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.status.RecoveryStatus;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.api.EtcdClusterStatus;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An EtcdCluster on a site. Fields of its spec are given as in {@code "size: 1, tls: {}"}. */
public record TestCluster(Site site, String namespace, String name) {
  public static final String VERSION = "3.6.16";

  /** The limit of a wait. It is long enough for a busy machine. */
  public static final Duration LIMIT = Duration.ofMinutes(5);

  private static final String MANIFEST =
      """
      apiVersion: operator.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: %s},
        spec: {size: 3, version: %s, recovery: {gracePeriod: 5s, downGracePeriod: 8s},
          storageSpec: {accessModes: ReadWriteOnce, volumeSizeRequest: 64Mi}}""";

  /** Creates it from the manifest above, with these fields merged into the spec. */
  public void create(String... fields) {
    ObjectNode manifest = Yaml.parse(MANIFEST.formatted(name, VERSION));
    List.of(fields).forEach(more -> Yaml.merge(manifest.withObject("/spec"), Yaml.parse(more)));
    site.apply(namespace, manifest.toString());
  }

  /** Creates it, and waits until it is healthy. */
  public void start(String... fields) {
    create(fields);
    awaitHealthy();
  }

  public void change(String fields) {
    Yaml.patch(resource(), "spec: " + Yaml.parse(fields));
  }

  public void annotate(String annotation, String value) {
    Yaml.patch(resource(), "metadata: {annotations: {%s: '%s'}}".formatted(annotation, value));
  }

  public void acknowledgeLoss() {
    annotate(EtcdCluster.ACKNOWLEDGE_DATA_LOSS, recovery().id);
  }

  public void delete() {
    resource().delete();
  }

  /** A client with all rights, in the cluster's namespace. */
  public KubernetesClient client() {
    return site.client(namespace);
  }

  public Resource<EtcdCluster> resource() {
    return client().resources(EtcdCluster.class).withName(name);
  }

  public Resource<StatefulSet> statefulSet() {
    return client().apps().statefulSets().withName(name);
  }

  public int replicas() {
    return statefulSet().require().getSpec().getReplicas();
  }

  public Resource<ConfigMap> state() {
    return client().configMaps().withName(name + "-state");
  }

  public Resource<Secret> certificate(String use) {
    return client().secrets().withName(name + "-" + use + "-tls");
  }

  public Resource<Pod> restorePod() {
    return client().pods().withName(name + "-restore");
  }

  public List<Event> events(String reason) {
    var about = Map.of("involvedObject.kind", "EtcdCluster", "involvedObject.name", name);
    return client().v1().events().withFields(about).withField("reason", reason).list().getItems();
  }

  public TestMember member(int ordinal) {
    return new TestMember(this, ordinal);
  }

  /** All members that the spec asks for. */
  public List<TestMember> members() {
    return IntStream.range(0, resource().require().getSpec().size).mapToObj(this::member).toList();
  }

  public List<TestMember> members(List<Integer> ordinals) {
    return ordinals.stream().map(this::member).toList();
  }

  /** Asks each member. */
  public <T> List<T> each(Function<TestMember, T> question) {
    return members().stream().map(question).toList();
  }

  /** What a rebuild would change: the StatefulSet's generation, and the uids of pods and claims. */
  public String identity() {
    return statefulSet().require().getMetadata().getGeneration()
        + " "
        + each(member -> member.podUid() + " " + member.claimUid());
  }

  public EtcdClusterStatus status() {
    return Optional.ofNullable(resource().get())
        .map(EtcdCluster::getStatus)
        .orElseGet(EtcdClusterStatus::new);
  }

  public RecoveryStatus recovery() {
    return Objects.requireNonNullElseGet(status().recovery, RecoveryStatus::new);
  }

  /** Empty if there is no incident. */
  public String phase() {
    return Objects.requireNonNullElse(recovery().phase, "");
  }

  public int attempts() {
    return Objects.requireNonNullElse(recovery().attempts, 0);
  }

  /** A condition that is missing has empty fields. */
  public Condition condition(String type) {
    return condition(status(), type);
  }

  private static Condition condition(EtcdClusterStatus status, String type) {
    return Stream.ofNullable(status.conditions)
        .flatMap(List::stream)
        .filter(condition -> condition.getType().equals(type))
        .findFirst()
        .orElse(new Condition("", "", 0L, "", "", type));
  }

  /** The reason why the recovery is blocked. Empty if it is not. */
  public String blocked() {
    Condition blocked = condition("RecoveryBlocked");
    return blocked.getStatus().equals("True") ? blocked.getReason() : "";
  }

  /** Whether the operator says that all members are healthy voters, and nothing is left to do. */
  public boolean isHealthy() {
    EtcdCluster stored = resource().require();
    EtcdClusterStatus status = stored.getStatus();
    return status != null
        && status.recovery != null
        && status.recovery.lastKnown != null
        && Boolean.TRUE.equals(status.recovery.lastKnown.bootstrapped)
        && Objects.equals(stored.getSpec().size, status.readyReplicas)
        && Objects.equals(stored.getSpec().size, status.memberCount)
        && condition(status, "Available").getStatus().equals("True")
        && condition(status, "Progressing").getStatus().equals("False");
  }

  /** Ends the processes of members, and keeps them from running. Their volumes stay. */
  public void holdDown(List<Integer> ordinals) {
    site.holdDown(namespace, members(ordinals).stream().map(TestMember::name).toList());
  }

  public void release(List<Integer> ordinals) {
    site.release(namespace, members(ordinals).stream().map(TestMember::name).toList());
  }

  /** Holds members down until the cluster is rebuilt without them. */
  public void loseProcesses(List<Integer> ordinals) {
    holdDown(ordinals);
    awaitPhase("ScalingOut");
    release(ordinals);
  }

  /** Deletes the pods and claims of members until a rebuild has begun. */
  public void loseDisks(List<Integer> ordinals) {
    try (HeldDown held = HeldDown.of(this, ordinals)) {
      held.awaitRebuilding();
    }
  }

  /** Deletes the claims and pods of all members, once. */
  public void loseAllDisks() {
    members().forEach(member -> member.claim().delete());
    members().forEach(member -> member.pod().delete());
  }

  /** Waits for a condition. An exception means "not yet", as when a member restarts. */
  public void await(String what, BooleanSupplier condition) {
    AtomicReference<String> lastFailure = new AtomicReference<>("");
    BooleanSupplier holds =
        () -> {
          try {
            return condition.getAsBoolean();
          } catch (RuntimeException notYet) {
            lastFailure.set("\nlast failure: " + notYet);
            return false;
          }
        };
    Await.until(name + ": " + what, LIMIT, holds, () -> describe() + lastFailure);
  }

  public void awaitHealthy() {
    await("all members are healthy", this::isHealthy);
  }

  public void awaitPhase(String... anyOf) {
    await("phase " + List.of(anyOf), () -> List.of(anyOf).contains(phase()));
  }

  public void awaitCompleted() {
    awaitPhase("Completed");
    awaitHealthy();
  }

  public void awaitReason(String reason) {
    await("reason " + reason, () -> reason.equals(recovery().reason));
  }

  public Condition awaitCondition(String type, String status) {
    await(type + " is " + status, () -> condition(type).getStatus().equals(status));
    return condition(type);
  }

  public Condition awaitMessage(String type, String words) {
    await(type + " says: " + words, () -> condition(type).getMessage().contains(words));
    return condition(type);
  }

  public List<Event> awaitEvents(String reason) {
    await("an Event " + reason, () -> !events(reason).isEmpty());
    return events(reason);
  }

  /** Its status and pods, for the message of a failure. The first line is a summary. */
  public String describe() {
    StringBuilder text = new StringBuilder(condition("Available").getMessage());
    text.append('\n').append(Serialization.asYaml(status()));
    for (Pod pod : client().pods().list().getItems()) {
      text.append(
          "\n%s on %s: ".formatted(pod.getMetadata().getName(), pod.getSpec().getNodeName()));
      pod.getStatus()
          .getContainerStatuses()
          .forEach(container -> text.append(container.getState()));
    }
    return text.toString();
  }
}
