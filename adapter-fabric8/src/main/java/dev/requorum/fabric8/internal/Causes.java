package dev.requorum.fabric8.internal;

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
record Causes(StatefulSet set, Function<HasMetadata, List<Event>> events) {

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

  /** Returns the known causes. All keys, and the wanted names, are those of pods. */
  Map<String, String> of(
      Set<String> wanted, Map<String, Pod> pods, Map<String, PersistentVolumeClaim> claims) {
    Map<String, String> causes = new TreeMap<>();
    pods.forEach(
        (name, pod) -> ofPod(pod, claims.get(name)).ifPresent(cause -> causes.put(name, cause)));
    List<String> missing = wanted.stream().filter(name -> !pods.containsKey(name)).toList();
    if (!missing.isEmpty()) {
      refusal(missing).ifPresent(cause -> missing.forEach(name -> causes.put(name, cause)));
    }
    causes.replaceAll((name, cause) -> Quotation.of(cause));
    return causes;
  }

  /** Kubernetes tries one of them, and the others only once that one is created. */
  private Optional<String> refusal(List<String> missing) {
    return events.apply(set).stream()
        .sorted(Comparator.comparing(Causes::at))
        .map(event -> CREATED_OR_NOT.matcher(String.valueOf(event.getMessage())))
        .filter(Matcher::find)
        .filter(found -> missing.contains(found.group(1)))
        .reduce((earlier, later) -> later)
        .map(found -> found.group(2))
        .map(why -> FORBIDDEN.matcher(why).replaceFirst(""));
  }

  private Optional<String> ofPod(Pod pod, @Nullable PersistentVolumeClaim claim) {
    if (Pods.runs(pod) || pod.isMarkedForDeletion()) {
      return Optional.empty();
    }
    if (pod.getSpec().getNodeName() != null) {
      return Pods.isBeingCreated(pod) ? lastWarning(events.apply(pod)) : Pods.lastWords(pod);
    }
    if (claim == null) {
      return refusal(List.of(pod.getMetadata().getName()));
    }
    return Claims.volumeName(claim).isEmpty() ? unbound(claim) : Optional.empty();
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
