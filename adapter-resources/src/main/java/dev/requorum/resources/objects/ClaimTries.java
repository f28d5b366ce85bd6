package dev.requorum.resources.objects;

import dev.requorum.core.bootstrap.BootstrapTry;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.task.RestorePod;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Keeps the current {@link BootstrapTry} in an annotation of the claim that it restores on. */
record ClaimTries(ClusterApi api, PersistentVolumeClaim claim) {

  /** Its value is the directory of the try. */
  static final String ANNOTATION = "operator.etcd.io/bootstrap-try";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  BootstrapTry next() {
    return current().map(BootstrapTry::next).orElseGet(this::first);
  }

  /** Gives up all earlier tries. Fails if the claim has changed since it was read. */
  void begin(BootstrapTry next) {
    Map<String, String> annotations = new HashMap<>(claim.getMetadata().getAnnotations());
    annotations.put(ANNOTATION, next.directory());
    api.patch(claim, new JsonPatch().set("/metadata/annotations", annotations));
  }

  /** Whether the claim waits for what this pod restores, or has it. */
  boolean counts(Pod pod) {
    Optional<String> named = current().map(BootstrapTry::directory);
    if (named.isEmpty() && BootstrapPod.isOfEarlierRelease(pod)) {
      return true;
    }
    return named
        .or(() -> ClaimAnnotations.of(claim).directory())
        .equals(Optional.of(RestorePod.directory(pod)));
  }

  private Optional<BootstrapTry> current() {
    return Optional.ofNullable(claim.getMetadata().getAnnotations().get(ANNOTATION))
        .flatMap(BootstrapTry::of);
  }

  /** A pod finds its claim by name, so no other claim of that name may have the same series. */
  private BootstrapTry first() {
    Instant created = Instant.parse(api.cluster().getMetadata().getCreationTimestamp());
    String unique = UUID.randomUUID().toString().substring(0, 8);
    return new BootstrapTry(TIME.format(created) + "-" + unique, 1);
  }
}
