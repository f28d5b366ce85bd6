package dev.requorum.resources.objects;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The DNS domain in the names of a cluster's members. Members know each other by these names, so a
 * cluster keeps the domain that it was created with.
 */
public final class MemberDomains implements Function<EtcdCluster, String> {

  private final ApiServer server;
  private final String ofNewClusters;
  private final Cache<String, String> known =
      CacheBuilder.newBuilder().expireAfterAccess(Duration.ofDays(1)).build();

  public MemberDomains(KubernetesClient client, String ofNewClusters) {
    this.server = new ApiServer(client);
    this.ofNewClusters = ofNewClusters;
  }

  @Override
  public String apply(EtcdCluster cluster) {
    String uid = cluster.uid();
    String domain = known.getIfPresent(uid);
    if (domain == null) {
      domain = read(new ClusterApi(server, cluster));
      known.put(uid, domain);
    }
    return domain;
  }

  private String read(ClusterApi api) {
    return api.statefulSet()
        .map(live -> Stream.of(EtcdContainer.of(live)))
        .orElseGet(api::members)
        .flatMap(etcd -> etcd.domain().stream())
        .findFirst()
        .orElse(ofNewClusters);
  }
}
