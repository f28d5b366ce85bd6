package dev.requorum.core.trust;

import dev.requorum.core.model.Look;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.etcd.ServedCertificates;
import dev.requorum.ports.kubernetes.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Three members whose CA {@code old} is replaced by {@code new}. Clients have an hour after each
 * step.
 */
abstract class CaFixture {

  static final Duration HOUR = Duration.ofHours(1);
  static final Instant BEGUN = Look.AT;
  static final Instant LATER = BEGUN.plus(HOUR);
  static final Set<String> BOTH = Set.of("old", "new");
  static final CaReplacement<String> ASKED =
      new CaReplacement<>(Set.of("old"), Set.of("new"), false, BEGUN);
  static final CaReplacement<String> TRUSTED =
      new CaReplacement<>(BOTH, Set.of("new"), false, BEGUN);
  static final CaReplacement<String> IN_USE = new CaReplacement<>(BOTH, Set.of("new"), true, BEGUN);

  Look members = Look.of("3 voters");
  Set<String> namedByStatefulSet = BOTH;

  /** The members that still present a certificate of the old CA to their peers. */
  Set<String> withOldCertificate = Set.of();

  int looks;

  CaReplacement<String> advance(CaReplacement<String> state, Instant at) {
    return engine().advance(state, at, namedByStatefulSet::equals, "new"::equals);
  }

  CaEngine engine() {
    Interceptor kubernetes =
        call -> {
          looks++;
          return members.seen().workload();
        };
    ServedCertificates served =
        (member, url) ->
            Optional.of(
                withOldCertificate.contains(member.name()) && !url.equals(member.clientUrl())
                    ? "old"
                    : "new");
    return new CaEngine(
        Look.CLUSTER,
        kubernetes.wrap(Workload.class, Sandbox.of(1).ports().workload()),
        served,
        HOUR);
  }
}
