package dev.requorum.fabric8.objects;

import com.google.common.collect.Streams;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out why pods are missing or do not run. Only Events say why Kubernetes creates no pod,
 * binds no claim or mounts no volume, and only etcd knows why it ended.
 *
 * @param events lists those of an object; none if they cannot be read
 */
public record Causes(StatefulSet set, Function<HasMetadata, List<Event>> events) {

  private static final Pattern CREATED_OR_NOT =
      Pattern.compile(
          "create (?:Claim \\S+ for )?Pod (\\S+) in StatefulSet \\S+ (?:successful|failed error: (.*))");

  /** What names the object that was refused, in front of why it was. */
  private static final Pattern FORBIDDEN =
      Pattern.compile("^(?:failed to create PVC \\S+: )?\\S+ \"[^\"]*\" is forbidden: ");

  /** Events of a claim that wait for nothing but its pod. */
  private static final Set<String> HARMLESS =
      Set.of(
          "WaitForFirstConsumer", "WaitForPodScheduled", "Provisioning", "ProvisioningSucceeded");

  /** Above it, a signal ended the container, and nothing that etcd said explains that. */
  private static final int LAST_EXIT_CODE = 127;

  /** etcd logs JSON. The line that is cut off first may lack its beginning. */
  private static final String ERROR = "\"error\":\"((?:\\\\.|[^\"\\\\])*)\"";

  /** The errors in etcd's log, the most telling first. */
  private static final List<Pattern> ERRORS =
      List.of(
          Pattern.compile("\"level\":\"(?:fatal|panic)\".*?" + ERROR),
          Pattern.compile("(?m)^(?:panic|fatal error): (.+)$"),
          Pattern.compile(ERROR),
          // An option that is not understood is told before the log begins.
          Pattern.compile("\\A\\s*(\\S.*)\\n+Usage:"));

  private static final int LONGEST_QUOTE = 250;

  /** Each matches a secret and what stands before it, which is kept. */
  private static final List<Pattern> SECRETS =
      List.of(
          Pattern.compile("(://)[^/ @]+(?=@)"),
          Pattern.compile(
              "(?i)((?:password|passwd|secret|token|credentials?|api-?key)[\\w-]*[\"']?[=:][\"']?)"
                  + "[^ \"',]+"),
          Pattern.compile("(?i)(bearer )[^ \"',]+"),
          Pattern.compile("()\\beyJ[\\w-]+\\.[\\w.-]+"),
          Pattern.compile("(-----BEGIN )(?:.*-----END [^-]*-----|.*)"));

  /** Returns the known causes. All keys, and the wanted names, are those of pods. */
  public Map<String, String> of(
      Set<String> wanted, Map<String, Pod> pods, Map<String, PersistentVolumeClaim> claims) {
    Map<String, String> causes = new TreeMap<>();
    Instant since = lastCreation(Stream.concat(pods.values().stream(), claims.values().stream()));
    pods.forEach(
        (name, pod) ->
            ofPod(pod, claims.get(name), since).ifPresent(cause -> causes.put(name, cause)));
    List<String> missing = wanted.stream().filter(name -> !pods.containsKey(name)).toList();
    if (!missing.isEmpty()) {
      refusal(missing, since).ifPresent(cause -> missing.forEach(name -> causes.put(name, cause)));
    }
    causes.replaceAll((name, cause) -> quote(cause));
    return causes;
  }

  private static Instant lastCreation(Stream<HasMetadata> objects) {
    return objects
        .flatMap(object -> Stream.ofNullable(object.getMetadata().getCreationTimestamp()))
        .map(Instant::parse)
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  /**
   * Kubernetes tries to create one missing pod, and goes on to the next only after a success.
   *
   * @param since when the StatefulSet last created something. It would have repeated a refusal that
   *     still held then. The Event of a success can be missing, because Kubernetes drops Events of
   *     an object that has many.
   */
  private Optional<String> refusal(List<String> missing, Instant since) {
    return events.apply(set).stream()
        .filter(event -> !at(event).isBefore(since))
        .sorted(Comparator.comparing(Causes::at))
        .map(event -> CREATED_OR_NOT.matcher(String.valueOf(event.getMessage())))
        .filter(Matcher::find)
        .filter(found -> missing.contains(found.group(1)))
        .reduce((earlier, later) -> later)
        .map(found -> found.group(2))
        .map(why -> FORBIDDEN.matcher(why).replaceFirst(""));
  }

  private Optional<String> ofPod(Pod pod, @Nullable PersistentVolumeClaim claim, Instant since) {
    if (Pods.runs(pod) || pod.isMarkedForDeletion()) {
      return Optional.empty();
    }
    if (pod.getSpec().getNodeName() != null) {
      return Pods.isBeingCreated(pod)
          ? lastWarning(events.apply(pod))
          : Pods.lastExit(pod).flatMap(Causes::lastWords);
    }
    if (claim == null) {
      return refusal(List.of(pod.getMetadata().getName()), since);
    }
    return Volumes.boundTo(claim).isEmpty() ? unbound(claim) : Optional.empty();
  }

  private Optional<String> unbound(PersistentVolumeClaim claim) {
    return events.apply(claim).stream()
        .filter(event -> !HARMLESS.contains(String.valueOf(event.getReason())))
        .max(Comparator.comparing(Causes::isWarning).thenComparing(Causes::at))
        .map(Event::getMessage);
  }

  /** Empty if the node has gone on since. */
  static Optional<String> lastWarning(List<Event> ofPod) {
    return ofPod.stream()
        .max(Comparator.comparing(Causes::at).thenComparing(Causes::isWarning))
        .filter(Causes::isWarning)
        .map(Event::getMessage);
  }

  /**
   * Kubernetes keeps the end of the log with {@code terminationMessagePolicy:
   * FallbackToLogsOnError}.
   */
  private static Optional<String> lastWords(ContainerStateTerminated ended) {
    int code = ended.getExitCode() == null ? 0 : ended.getExitCode();
    if (ended.getMessage() == null || code <= 0 || code > LAST_EXIT_CODE) {
      return Optional.empty();
    }
    return ERRORS.stream()
        .flatMap(error -> Streams.findLast(error.matcher(ended.getMessage()).results()).stream())
        .findFirst()
        .map(found -> found.group(1).replaceAll("\\\\[nt]", " ").replaceAll("\\\\(.)", "$1"));
  }

  /**
   * Makes it fit for a terminal: one line, without control characters and secrets, and not too
   * long.
   */
  public static String quote(String said) {
    String line = said.replaceAll("[\\p{C}\\p{Z}]+", " ").strip();
    for (Pattern secret : SECRETS) {
      line = secret.matcher(line).replaceAll("$1***");
    }
    return line.length() <= LONGEST_QUOTE ? line : line.substring(0, LONGEST_QUOTE - 1) + "…";
  }

  private static boolean isWarning(Event event) {
    return "Warning".equals(event.getType());
  }

  /** When it was last seen: each API of events writes that into another field. */
  private static Instant at(Event event) {
    var repeated = event.getSeries() == null ? null : event.getSeries().getLastObservedTime();
    var times = Stream.of(event.getEventTime(), repeated).filter(Objects::nonNull);
    return Stream.concat(Stream.of(event.getLastTimestamp()), times.map(time -> time.getTime()))
        .filter(Objects::nonNull)
        .map(Instant::parse)
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }
}
