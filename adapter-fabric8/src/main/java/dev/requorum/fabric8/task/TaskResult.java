package dev.requorum.fabric8.task;

import static com.google.common.base.Strings.nullToEmpty;

import com.google.common.collect.Lists;
import dev.requorum.fabric8.objects.Pods;
import dev.requorum.ports.kubernetes.RestoreView.State;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The result of a pod that runs once. That is the result of its own last container: a sidecar that
 * a service mesh adds may fail, end or run for ever.
 *
 * @param words why it failed, in its own last words; or empty
 * @param why why it does not run or how it ended, in the words of Kubernetes; or empty
 * @param result the termination message of its container; empty before it has ended
 * @param exitCode of the container that failed; empty if none has
 */
public record TaskResult(
    State state, String words, String why, String result, OptionalInt exitCode) {

  /** A container that waits for one of these reasons never starts. */
  private static final Set<String> HOPELESS =
      Set.of(
          "CreateContainerConfigError",
          "ErrImageNeverPull",
          "InvalidImageName",
          "RunContainerError");

  /** These last until a human fixes the image or the way to its registry. */
  private static final Set<String> NO_IMAGE =
      Set.of("ErrImagePull", "ImagePullBackOff", "RegistryUnavailable");

  /** How container runtimes say that the image has no etcdutl. */
  private static final Pattern NO_ETCDUTL =
      Pattern.compile("no such file or directory|executable file not found");

  /** kubectl also shows the log of this container. */
  private static final String OWN_CONTAINER = "kubectl.kubernetes.io/default-container";

  /** The annotations by which its own container is found among those that are added later. */
  public static Map<String, String> annotations(PodSpec pod) {
    return Map.of(OWN_CONTAINER, pod.getContainers().get(0).getName());
  }

  public static TaskResult of(Pod pod) {
    PodStatus status = Pods.status(pod);
    List<ContainerStatus> all = new ArrayList<>(own(pod));
    // The latest first: a sidecar is killed when a container after it fails.
    all.addAll(Lists.reverse(status.getInitContainerStatuses()));
    var waiting = states(all, ContainerState::getWaiting).toList();
    var ended = states(own(pod), ContainerState::getTerminated).toList();
    State state = State.UNDER_WAY;
    if (!ended.isEmpty()) {
      state = ended.stream().anyMatch(TaskResult::hasFailed) ? State.FAILED : State.SUCCEEDED;
    } else if ("Failed".equals(status.getPhase())
        || waiting.stream().anyMatch(TaskResult::isHopeless)) {
      state = State.FAILED;
    } else if (waiting.stream().anyMatch(one -> NO_IMAGE.contains(nullToEmpty(one.getReason())))) {
      state = State.STALLED;
    }
    List<ContainerStatus> failed = all.stream().filter(one -> failure(one).isPresent()).toList();
    return new TaskResult(
        state,
        first(failed.stream().map(TaskResult::lastWords)),
        Pods.detail(pod),
        first(ended.stream().map(exit -> nullToEmpty(exit.getMessage()))),
        states(failed, ContainerState::getTerminated)
            .mapToInt(ContainerStateTerminated::getExitCode)
            .findFirst());
  }

  /** Whether it is at work. */
  public static boolean runs(Pod pod) {
    return !hasEnded(pod)
        && (anyRuns(Pods.status(pod).getInitContainerStatuses()) || anyRuns(own(pod)));
  }

  /** Whether its own container has ended. It never starts again. */
  public static boolean hasEnded(Pod pod) {
    return states(own(pod), ContainerState::getTerminated).findAny().isPresent();
  }

  /** Whether only a sidecar keeps the pod from ending. */
  public static boolean isKeptBySidecar(Pod pod) {
    return hasEnded(pod) && anyRuns(Pods.status(pod).getContainerStatuses());
  }

  /** The status of its own container; in a pod of an earlier release, those of all. */
  private static List<ContainerStatus> own(Pod pod) {
    Optional<String> name =
        Optional.ofNullable(pod.getMetadata())
            .map(metadata -> metadata.getAnnotations().get(OWN_CONTAINER));
    return Pods.status(pod).getContainerStatuses().stream()
        .filter(one -> name.stream().allMatch(one.getName()::equals))
        .toList();
  }

  private static boolean anyRuns(List<ContainerStatus> containers) {
    return states(containers, ContainerState::getRunning).findAny().isPresent();
  }

  /** The names of the containers that run or have ended. */
  public static List<String> started(Pod pod) {
    return Pods.containers(pod)
        .filter(one -> one.getState() != null && one.getState().getWaiting() == null)
        .map(ContainerStatus::getName)
        .toList();
  }

  /** The termination message of one container; empty text before it has ended. */
  public static String messageOf(Pod pod, String container) {
    var named = Pods.containers(pod).filter(one -> container.equals(one.getName())).toList();
    return first(
        states(named, ContainerState::getTerminated).map(exit -> nullToEmpty(exit.getMessage())));
  }

  /** Whether one container has ended with an error. */
  public static boolean hasFailed(Pod pod, String container) {
    return Pods.containers(pod)
        .anyMatch(one -> container.equals(one.getName()) && failure(one).isPresent());
  }

  /** Its own words if it has any, otherwise those of Kubernetes. */
  public String failure() {
    return words.isEmpty() ? why : words;
  }

  /** Both, its own words first. */
  public String detail() {
    return words.isEmpty() || why.isEmpty() ? failure() : words + " (" + why + ")";
  }

  private static <T> Stream<T> states(List<ContainerStatus> all, Function<ContainerState, T> kind) {
    return all.stream().flatMap(one -> Optional.ofNullable(one.getState()).map(kind).stream());
  }

  private static boolean hasFailed(ContainerStateTerminated exit) {
    return !Integer.valueOf(0).equals(exit.getExitCode());
  }

  private static boolean isHopeless(ContainerStateWaiting waiting) {
    return HOPELESS.contains(nullToEmpty(waiting.getReason()))
        || NO_ETCDUTL.matcher(nullToEmpty(waiting.getMessage())).find();
  }

  private static Optional<ContainerStateTerminated> failure(ContainerStatus container) {
    return Optional.ofNullable(container.getState())
        .map(ContainerState::getTerminated)
        .filter(TaskResult::hasFailed);
  }

  private static String lastWords(ContainerStatus container) {
    String log = failure(container).map(ContainerStateTerminated::getMessage).orElse("");
    return LastWords.of(container.getName(), log);
  }

  private static String first(Stream<String> messages) {
    return messages.filter(message -> !message.isBlank()).findFirst().orElse("");
  }
}
