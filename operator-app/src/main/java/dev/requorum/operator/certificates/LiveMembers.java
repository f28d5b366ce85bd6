package dev.requorum.operator.certificates;

import dev.requorum.core.internal.Endpoints;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.jetcd.PresentedCertificates;
import dev.requorum.operator.objects.ClusterApi;
import dev.requorum.operator.objects.EtcdStatefulSet;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Asks Kubernetes and the ports of the members. */
record LiveMembers(ClusterApi api, Workload workload, PresentedCertificates presented)
    implements TlsRound.Members {

  @Override
  public boolean servePlainText() {
    return api.statefulSet()
        .filter(live -> StatefulSets.view(live).serving() == Serving.PLAIN_TEXT)
        .isPresent();
  }

  /** The StatefulSet names the CAs, and lists the pods that started before it did. */
  @Override
  public boolean trust(String id) {
    Optional<String> named =
        api.statefulSet().flatMap(live -> StatefulSets.annotation(live, EtcdStatefulSet.TRUST));
    return named.equals(Optional.of(id)) && allPods((seen, pod) -> !seen.isToRestart(pod));
  }

  @Override
  public boolean present(Predicate<X509Certificate> wanted) {
    return allPods(
        (seen, pod) ->
            Endpoints.of(api.cluster().ref(), seen).stream()
                .anyMatch(member -> member.name().equals(pod.name()) && presents(member, wanted)));
  }

  private boolean presents(MemberEndpoint member, Predicate<X509Certificate> wanted) {
    return Stream.concat(Stream.of(member.clientUrl()), member.peerUrl().stream())
        .allMatch(url -> presented.at(member, url).filter(wanted).isPresent());
  }

  private boolean allPods(BiPredicate<WorkloadView, PodView> rule) {
    WorkloadView seen = workload.observe(api.cluster().ref());
    List<PodView> pods = seen.pods().value().orElseGet(List::of);
    return !pods.isEmpty() && pods.stream().allMatch(pod -> rule.test(seen, pod));
  }
}
