package dev.requorum.core.trust;

import dev.requorum.core.internal.Endpoints;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.ServedCertificates;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Looks at the members of one cluster, as far as the replacement of its CA needs that, and lets
 * {@link CaReplacement} decide. It changes nothing.
 *
 * @param overlap how long clients have to read their files again, after each step
 */
public record CaEngine(
    ClusterRef cluster, Workload workload, ServedCertificates served, Duration overlap) {

  /**
   * Returns the state after the step that is due, or the same state.
   *
   * @param templateTrusts tells whether the StatefulSet names these CAs
   * @param isNew whether a certificate in PEM comes from the newest CAs
   */
  public <C> CaReplacement<C> advance(
      CaReplacement<C> state,
      Instant now,
      Predicate<Set<C>> templateTrusts,
      Predicate<String> isNew) {
    if (!state.awaitsMembers(now, overlap)) {
      return state.next(new TrustObservation(now, Optional.empty(), false, Set.of()), overlap);
    }
    // First, because the pods that have to restart are listed when the CAs are named.
    boolean named = templateTrusts.test(state.trusted());
    WorkloadView seen = workload.observe(cluster);
    Set<String> presenting = state.newestInUse() ? presenting(seen, isNew) : Set.of();
    return state.next(new TrustObservation(now, Optional.of(seen), named, presenting), overlap);
  }

  /** Whether each member presents such a certificate, in PEM, at its port for peers. */
  public boolean allPeersPresent(Predicate<String> wanted) {
    WorkloadView seen = workload.observe(cluster);
    List<MemberEndpoint> members = Endpoints.of(cluster, seen);
    return seen.pods().value().filter(pods -> pods.size() == members.size()).isPresent()
        && members.stream()
            .allMatch(
                member ->
                    member
                        .peerUrl()
                        .flatMap(url -> served.certificate(member, url))
                        .filter(wanted)
                        .isPresent());
  }

  /**
   * One member that does not present a new certificate decides, and each question may take seconds.
   */
  private Set<String> presenting(WorkloadView seen, Predicate<String> isNew) {
    return Endpoints.of(cluster, seen).stream()
        .takeWhile(
            member ->
                Stream.concat(Stream.of(member.clientUrl()), member.peerUrl().stream())
                    .allMatch(url -> served.certificate(member, url).filter(isNew).isPresent()))
        .map(MemberEndpoint::name)
        .collect(Collectors.toSet());
  }
}
