package dev.requorum.resources.objects;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.NetworkPolicySpec;
import dev.requorum.resources.objects.Ensured.Refusal;
import dev.requorum.resources.status.StatusReport;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;

/**
 * Keeps the NetworkPolicy of each cluster that asks for one, and removes it from the others. A
 * policy that cannot be written holds up nothing else.
 *
 * <p>No watch reports their changes, because the roles of earlier releases allow none. So a policy
 * is read in each round, and at least once an hour. For a cluster that does not ask, each process
 * looks once.
 *
 * <p>RBAC: {@code networkpolicies} get, create, patch, delete.
 */
public final class NetworkPolicies {

  private static final Duration LOOK_AGAIN = Duration.ofHours(1);

  private final ApiServer server;
  private final InstantSource clock;
  private final Optional<String> operatorNamespace;
  private final AppliedObjects applied = new AppliedObjects();

  /** By the uid of the cluster, when its policy was last read; empty if it has and needs none. */
  private final Cache<String, Optional<Instant>> readAt =
      CacheBuilder.newBuilder().expireAfterAccess(Duration.ofDays(1)).build();

  public NetworkPolicies(
      KubernetesClient client, InstantSource clock, Optional<String> operatorNamespace) {
    this.server = new ApiServer(client);
    this.clock = clock;
    this.operatorNamespace = operatorNamespace;
  }

  /** Whether it is time to look if the cluster's policy was changed or deleted. */
  public boolean isDue(EtcdCluster cluster) {
    return Optional.ofNullable(readAt.getIfPresent(cluster.uid()))
        .flatMap(Function.identity())
        .filter(at -> clock.instant().isAfter(at.plus(LOOK_AGAIN)))
        .isPresent();
  }

  /**
   * Writes or removes the policy, or reports why it cannot.
   *
   * @throws PortFailure if a request failed, and was not refused
   */
  public void reconcile(EtcdCluster cluster, StatusReport report) {
    ClusterApi api = new ClusterApi(server, cluster);
    NetworkPolicySpec asked = cluster.getSpec().networkPolicy;
    try {
      if (asked == null) {
        remove(api);
      } else {
        write(api, asked);
      }
    } catch (NotWrittenException e) {
      e.result.refusal().ifPresentOrElse(one -> refused(one, report), report::busy);
    } catch (PortFailure e) {
      if (ApiFailure.forbidden(e).isEmpty()) {
        throw e;
      }
      String why =
          "spec.networkPolicy needs the right to get, create, patch and delete NetworkPolicies in namespace %s. Grant it as docs/security.md says";
      refused(new Refusal(Reason.ACT_REFUSED, why.formatted(cluster.namespace())), report);
    }
  }

  private void write(ClusterApi api, NetworkPolicySpec asked) {
    readAt.put(api.cluster().uid(), Optional.of(clock.instant()));
    if (operatorNamespace.isEmpty()) {
      String why =
          "spec.networkPolicy would lock the operator out. Run it in a pod, with its namespace in POD_NAMESPACE";
      throw new NotWrittenException(new Refusal(Reason.ACT_REFUSED, why));
    }
    MemberNetworkPolicy policy = new MemberNetworkPolicy(api.cluster());
    Optional<NetworkPolicy> live = api.find(NetworkPolicy.class, policy.name());
    if (live.isPresent()
        && !policy.isOurs(live.get())
        && !Ownership.isLeft(api.cluster(), live.get())) {
      throw new NotWrittenException(Ownership.nameRefused(live.get()));
    }
    NetworkPolicy wanted = policy.build(asked, operatorNamespace.get());
    if (!applied.matches(wanted, live)) {
      applied.apply(api, wanted);
    }
  }

  private void remove(ClusterApi api) {
    Optional<Instant> known = readAt.getIfPresent(api.cluster().uid());
    if (known != null && known.isEmpty()) {
      return;
    }
    findOwn(api)
        .ifPresent(
            live ->
                NotWrittenException.write(
                    live, () -> api.resource(live).lockResourceVersion().delete()));
    readAt.put(api.cluster().uid(), Optional.empty());
  }

  /** An operator that may not read policies has made none. */
  private static Optional<NetworkPolicy> findOwn(ClusterApi api) {
    MemberNetworkPolicy policy = new MemberNetworkPolicy(api.cluster());
    try {
      return api.find(NetworkPolicy.class, policy.name()).filter(policy::isOurs);
    } catch (PortFailure e) {
      if (ApiFailure.forbidden(e).isEmpty()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private static void refused(Refusal refusal, StatusReport report) {
    report.stuck(refusal.reason(), refusal.why());
    report.warn(
        "network-policy-%x".formatted(refusal.why().hashCode()), refusal.reason(), refusal.why());
  }
}
