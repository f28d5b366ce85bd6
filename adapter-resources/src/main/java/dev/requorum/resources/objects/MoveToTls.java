package dev.requorum.resources.objects;

import dev.requorum.core.trust.TlsSteps;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.resources.validation.Times;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Reads what {@link TlsSteps} needs from the StatefulSet, and stores and explains its result.
 *
 * @param wanted whether the manifest asks for TLS
 */
record MoveToTls(StatefulSet live, boolean wanted) {

  /** The annotation of a StatefulSet that says how long clients can still use plain text. */
  static final String UNTIL = "operator.etcd.io/plain-text-until";

  Serving next(Instant now) {
    return steps().next(now);
  }

  /** An end that somebody has written stays, even if it cannot be read. */
  void limitPlainText(
      Serving next, Instant now, Duration overlap, Map<String, String> annotations) {
    if (next == Serving.BOTH) {
      steps()
          .firstEnd(now, overlap)
          .ifPresent(end -> annotations.putIfAbsent(UNTIL, end.toString()));
    } else {
      annotations.remove(UNTIL);
    }
  }

  private TlsSteps steps() {
    return new TlsSteps(
        EtcdContainer.of(live).serving(), wanted, EtcdStatefulSet.isRolledOut(live), until());
  }

  /** Which URLs clients can use on the way to TLS; empty if the cluster is not on it. */
  Optional<String> account() {
    if (!wanted || EtcdContainer.of(live).serving() == Serving.TLS) {
      return Optional.empty();
    }
    if (StatefulSets.annotation(live, UNTIL).isEmpty()) {
      return Optional.of(
          "Clients still use http:// URLs, until all members have restarted to serve https:// too.");
    }
    String timed = "Clients can use http:// and https:// URLs until %s, and then https:// alone.";
    String unreadable =
        "Clients can use http:// and https:// URLs. Annotation %s of the StatefulSet must say until when, such as 2026-01-31T12:00:00Z.";
    return Optional.of(until().map(timed::formatted).orElse(unreadable.formatted(UNTIL)));
  }

  private Optional<Instant> until() {
    return StatefulSets.annotation(live, UNTIL).flatMap(Times::instant);
  }
}
