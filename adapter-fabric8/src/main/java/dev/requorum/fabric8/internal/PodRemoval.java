package dev.requorum.fabric8.internal;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes or evicts the pod of a member, if it still has the uid that was seen. */
public record PodRemoval(ApiServer api, ClusterRef cluster, String pod, String uid) {

  private static final Logger LOG = LoggerFactory.getLogger(PodRemoval.class);

  /**
   * Part of what the API server says if it never evicts this pod, or this operator has the roles of
   * an earlier release. It has no reasons for them that a program could read.
   */
  private static final List<String> CANNOT_ASK =
      List.of("more than one PodDisruptionBudget", "cannot create resource \"pods/eviction\"");

  /** An orphaned pod goes at once. If the nodes cannot be listed, it gets its grace period. */
  public Outcome delete() {
    if (cluster.ordinalOf(pod).isEmpty()) {
      return Outcome.refused("%s is no member's pod of EtcdCluster %s".formatted(pod, cluster));
    }
    Pod live = api.find(Pod.class, cluster.namespace(), pod).orElse(null);
    if (live == null) {
      return Outcome.done();
    }
    if (live.getMetadata().getUid().equals(uid)) {
      boolean orphaned =
          ApiServer.fact(() -> Nodes.isOrphaned(live, api.nodes())).value().orElse(false);
      if ((live.isMarkedForDeletion() && !orphaned) || api.delete(live, orphaned)) {
        return Outcome.done();
      }
    }
    return Outcome.refused(
        "Pod %s/%s is not the one of uid %s any more".formatted(cluster.namespace(), pod, uid));
  }

  /** Evicts it if its PodDisruptionBudget allows that. Deletes it if the budget cannot be asked. */
  public Outcome evict() {
    return askBudget(List.of()).orElseGet(this::delete);
  }

  /** Answers as {@link #evict} would, and changes nothing. */
  Outcome rehearse() {
    return askBudget(List.of("All")).orElseGet(Outcome::done);
  }

  private Optional<Outcome> askBudget(List<String> dryRun) {
    String path = "/api/v1/namespaces/%s/pods/%s/eviction".formatted(cluster.namespace(), pod);
    Eviction eviction = new Eviction();
    eviction.setMetadata(new ObjectMetaBuilder().withName(pod).build());
    eviction.setDeleteOptions(
        new DeleteOptionsBuilder().withDryRun(dryRun).withNewPreconditions(null, uid).build());
    try {
      api.client().raw(path, "POST", eviction);
      return Optional.of(Outcome.done());
    } catch (KubernetesClientException e) {
      List<String> budgets = refusingBudgets(e);
      if (!budgets.isEmpty()) {
        return Optional.of(Outcome.refused(String.join("; ", budgets)));
      }
      String why = ApiFailure.inWords(e);
      if (CANNOT_ASK.stream().anyMatch(why::contains)) {
        String name = cluster.namespace() + "/" + pod;
        LOG.warn("{} is restarted though its PodDisruptionBudget cannot be asked: {}", name, why);
        return Optional.empty();
      }
      return switch (e.getCode()) {
        case HttpURLConnection.HTTP_NOT_FOUND -> Optional.of(Outcome.done());
        case HttpURLConnection.HTTP_CONFLICT -> Optional.of(Outcome.refused(why));
        default -> throw ApiServer.failure("evict pod " + pod, e);
      };
    }
  }

  private static List<String> refusingBudgets(KubernetesClientException e) {
    return Optional.ofNullable(e.getStatus()).map(status -> status.getDetails()).stream()
        .flatMap(details -> details.getCauses().stream())
        .filter(cause -> "DisruptionBudget".equals(cause.getReason()))
        .map(cause -> cause.getMessage())
        .toList();
  }
}
