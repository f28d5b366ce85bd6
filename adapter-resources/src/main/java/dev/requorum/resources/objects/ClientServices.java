package dev.requorum.resources.objects;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.core.clients.ClientRoute;
import dev.requorum.core.engine.Turn;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.resources.api.ClientServiceSpec;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.status.StatusReport;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Keeps the Service {@code <name>-client} of each cluster. A cluster does not need it, so one that
 * cannot be written holds up nothing else. Methods throw {@link PortFailure} if a request failed.
 */
public final class ClientServices {

  /** Tells such a Service from one that a human made, when it has lost its owner. */
  private static final String LABEL = "operator.etcd.io/client-service";

  /** Nodes need this long to learn of a changed Service. */
  private static final Duration SPREAD = Duration.ofSeconds(1);

  private static final Duration TRY_AGAIN = Duration.ofMinutes(1);

  /** To which member alone a Service leads, and since when. */
  private record Route(Optional<String> only, Instant since) {}

  private final ApiServer server;
  private final InstantSource clock;
  private final Function<HasMetadata, Optional<? extends HasMetadata>> watched;
  private final AppliedObjects applied = new AppliedObjects();
  private final Cache<String, Route> routes =
      CacheBuilder.newBuilder().expireAfterAccess(Duration.ofHours(1)).build();
  private final Cache<String, Instant> refusedAt =
      CacheBuilder.newBuilder().expireAfterWrite(Duration.ofHours(1)).build();

  /**
   * @param watched what the watches know of the object of that kind and name
   */
  public ClientServices(
      KubernetesClient client,
      InstantSource clock,
      Function<HasMetadata, Optional<? extends HasMetadata>> watched) {
    this.server = new ApiServer(client);
    this.clock = clock;
    this.watched = watched;
  }

  public static String name(ClusterRef cluster) {
    return cluster.name() + "-client";
  }

  /**
   * Whether a Service that was refused should be tried again. No watch tells when it could succeed.
   */
  public boolean isDue(EtcdCluster cluster) {
    Instant refused = refusedAt.getIfPresent(cluster.uid());
    return refused != null && clock.instant().isAfter(refused.plus(TRY_AGAIN));
  }

  /**
   * Writes the Service, and reports its URL. Returns false while new clients may still come to the
   * resting member, and waiting helps.
   *
   * @param resting the member that is being defragmented, or is about to be
   * @param followed whether the manifest is. If not, only the selector is kept up
   */
  public boolean reconcile(
      EtcdCluster cluster,
      Turn turn,
      Optional<String> resting,
      boolean followed,
      StatusReport report) {
    Optional<String> only = ClientRoute.onlyMember(turn, resting);
    refusedAt.invalidate(cluster.uid());
    try {
      boolean exists = write(new ClusterApi(server, cluster), service(cluster, only), followed);
      report.clientUrl(Optional.of(url(cluster, turn, name(cluster.ref()))).filter(any -> exists));
      return !exists || hasSpread(cluster, only, report);
    } catch (NotWrittenException e) {
      e.result.refusal().ifPresentOrElse(one -> refused(cluster, one, report), report::busy);
      return e.result.refusal().isPresent();
    }
  }

  private void refused(EtcdCluster cluster, Ensured.Refusal refusal, StatusReport report) {
    refusedAt.put(cluster.uid(), clock.instant());
    report.warn(
        "client-service-%x".formatted(refusal.why().hashCode()), refusal.reason(), refusal.why());
    if (refusal.reason() == Reason.NAME_TAKEN) {
      report.clientUrl(Optional.empty());
    }
  }

  private boolean hasSpread(EtcdCluster cluster, Optional<String> only, StatusReport report) {
    if (only.isEmpty()) {
      routes.invalidate(cluster.uid());
      return true;
    }
    report.busy();
    Instant now = clock.instant();
    Route route =
        routes
            .asMap()
            .merge(
                cluster.uid(),
                new Route(only, now),
                (before, next) -> before.only().equals(only) ? before : next);
    return !now.isBefore(route.since().plus(SPREAD));
  }

  /** Returns whether it exists. */
  private boolean write(ClusterApi api, Service wanted, boolean followed) {
    if (applied.matches(wanted, watched.apply(wanted))) {
      return true;
    }
    Optional<Service> live = api.find(wanted);
    live.filter(found -> !isOurs(api.cluster(), found))
        .ifPresent(
            foreign -> {
              String why =
                  "Service %s has another owner, so the cluster has no address of its own for clients. To get one, give that Service another name";
              throw new NotWrittenException(
                  new Ensured.Refusal(
                      Reason.NAME_TAKEN, why.formatted(wanted.getMetadata().getName())));
            });
    if (followed) {
      applied.apply(api, wanted);
      return true;
    }
    Map<String, String> selector = wanted.getSpec().getSelector();
    live.filter(found -> !selector.equals(found.getSpec().getSelector()))
        .ifPresent(found -> api.patch(found, new JsonPatch().set("/spec/selector", selector)));
    return live.isPresent();
  }

  private static boolean isOurs(EtcdCluster cluster, Service live) {
    return Ownership.isOwned(cluster, live)
        || (Ownership.isOrphan(cluster, live) && live.getMetadata().getLabels().containsKey(LABEL));
  }

  private static Service service(EtcdCluster cluster, Optional<String> only) {
    ClientServiceSpec asked =
        Objects.requireNonNullElseGet(cluster.getSpec().clientService, ClientServiceSpec::new);
    return new ServiceBuilder()
        .withNewMetadataLike(Ownership.metadata(cluster, name(cluster.ref())))
        .withAnnotations(asked.annotations)
        .withLabels(asked.labels)
        .addToLabels(Ownership.selector(cluster))
        .addToLabels(Ownership.origin(cluster))
        .addToLabels(LABEL, "true")
        .endMetadata()
        .withNewSpec()
        .withType(Objects.requireNonNullElse(asked.type, "ClusterIP"))
        .withSelector(Ownership.selector(cluster))
        .addToSelector(
            only.map(member -> Map.of("statefulset.kubernetes.io/pod-name", member))
                .orElse(Map.of()))
        .addToPorts(
            new ServicePortBuilder().withName("client").withPort(EtcdPod.CLIENT_PORT).build())
        .endSpec()
        .build();
  }

  /**
   * Where clients reach the cluster: at this Service, or at the headless one if the report says
   * that it is missing.
   */
  public static URI url(EtcdCluster cluster, Turn turn, StatusReport report) {
    return report.clientUrl(cluster).orElseGet(() -> url(cluster, turn, cluster.name()));
  }

  /** On the way to TLS, it has https as soon as all members serve that. */
  private static URI url(EtcdCluster cluster, Turn turn, String service) {
    boolean plain =
        cluster.getSpec().tls == null
            || turn.observation().workload().pods().value().orElse(List.of()).stream()
                .anyMatch(pod -> pod.serving() == Serving.PLAIN_TEXT);
    return URI.create(
        "%s://%s.%s.svc:%d"
            .formatted(
                plain ? "http" : "https", service, cluster.namespace(), EtcdPod.CLIENT_PORT));
  }
}
