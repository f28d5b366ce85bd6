package dev.requorum.operator.objects;

import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.operator.spec.Times;
import dev.requorum.ports.kubernetes.Serving;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * How a cluster in plain text moves to TLS and keeps its quorum. First the members restart, one at
 * a time, to serve clients over both, so that the clients can move. Then they restart again to use
 * TLS alone. A member cannot serve its peers over both: the recovery engine lists it under its new
 * URL as soon as it has restarted.
 *
 * @param wanted whether the manifest asks for TLS
 */
record MoveToTls(StatefulSet live, boolean wanted) {

  /** The annotation of a StatefulSet that says how long clients can still use plain text. */
  static final String UNTIL = "operator.etcd.io/plain-text-until";

  /** How members are to serve now: as the template says, or the next step. */
  Serving next(Instant now) {
    Serving is = EtcdContainer.of(live).serving();
    if (!wanted || !isRolledOut()) {
      return is;
    }
    return switch (is) {
      case PLAIN_TEXT -> Serving.BOTH;
      case BOTH -> until().filter(end -> !now.isBefore(end)).isPresent() ? Serving.TLS : is;
      case TLS -> is;
    };
  }

  /** Gives clients this time as soon as all members serve over both. */
  void limitPlainText(
      Serving next, Instant now, Duration overlap, Map<String, String> annotations) {
    if (next != Serving.BOTH) {
      annotations.remove(UNTIL);
    } else if (EtcdContainer.of(live).serving() == Serving.BOTH && isRolledOut()) {
      annotations.putIfAbsent(UNTIL, now.plus(overlap).truncatedTo(ChronoUnit.SECONDS).toString());
    }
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

  /** Whether all its pods are ready and have the current template. */
  private boolean isRolledOut() {
    Integer pods = live.getSpec().getReplicas();
    return StatefulSets.currentStatus(live)
        .filter(status -> Objects.equals(status.getUpdatedReplicas(), pods))
        .filter(status -> Objects.equals(status.getReadyReplicas(), pods))
        .isPresent();
  }
}
