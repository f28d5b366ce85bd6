package dev.requorum.resources.objects;

import dev.requorum.fabric8.objects.Owners;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.Reason;
import dev.requorum.resources.objects.Ensured.Refusal;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.Optional;

/**
 * Recognizes a cluster that etcd-operator runs without a StatefulSet, as it does after 0.2. Its
 * pods and claims have the names that a StatefulSet would give them, but belong to EtcdMember
 * objects.
 */
record ForeignMembers(ClusterApi api) {
  private static final String OWNER = "EtcdMember";

  /** The first such pod, or else the first such claim. Pods without claims have data, too. */
  Optional<HasMetadata> find() {
    return first(api.memberPods()).or(() -> first(api.claims().values()));
  }

  private static Optional<HasMetadata> first(Collection<? extends HasMetadata> objects) {
    return objects.stream()
        .filter(
            object ->
                Owners.controller(object).filter(one -> OWNER.equals(one.getKind())).isPresent())
        .map(HasMetadata.class::cast)
        .findFirst();
  }

  /** Says how to move the data from the member that has this pod or claim. */
  static Refusal refusal(HasMetadata found, ClusterGoal goal) {
    String member = Owners.controller(found).orElseThrow().getName();
    String secret =
        goal.scheme() == ClusterGoal.Scheme.HTTPS
            ? ", secretRef: {name: %s-client-tls}".formatted(goal.cluster().name())
            : "";
    return new Refusal(
        Reason.FOREIGN_MEMBERS,
        "%s belongs to etcd-operator's EtcdMember, so nothing is changed. To move the data, create another EtcdCluster with bootstrap: {etcd: {endpoints: [\"%s\"]%s}}"
            .formatted(member, goal.clientUrl(member), secret));
  }
}
