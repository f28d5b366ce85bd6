package dev.requorum.resources.move;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.core.bootstrap.Bootstrap;
import dev.requorum.core.engine.MoveEngine;
import dev.requorum.core.engine.MovePorts;
import dev.requorum.core.engine.MoveTurn;
import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.core.move.AllowedHosts;
import dev.requorum.core.move.MoveGoal;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.JetcdMemberProbe;
import dev.requorum.jetcd.JetcdMembership;
import dev.requorum.jetcd.JetcdSourceEtcd;
import dev.requorum.jetcd.Tokens;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.resources.api.BootstrapSpec;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdClusterSpec;
import dev.requorum.resources.certificates.UserCertificates;
import dev.requorum.resources.database.UpkeepAsked;
import dev.requorum.resources.objects.ClusterApi;
import dev.requorum.resources.objects.Ownership;
import dev.requorum.resources.objects.SourceLogin;
import dev.requorum.resources.validation.ClusterRequest;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Connects the {@link MoveEngine} with {@code spec.bootstrap.join}. Methods throw {@link
 * PortFailure} if a request failed.
 *
 * <p>Each move has connections of its own. Those of the operator are logged in to other clusters,
 * and a manifest can name any address.
 */
public final class ClusterMoves implements AutoCloseable {
  private static final Duration IDLE = Duration.ofMinutes(2);

  private record Caller(String uid, Optional<SourceLogin> login) {}

  private final ApiServer api;
  private final Ports ports;
  private final TurnListener listener;
  private final AllowedHosts hosts;
  private final Function<Tokens, EtcdChannels> channels;
  private final Cache<Caller, EtcdChannels> connections =
      CacheBuilder.newBuilder()
          .expireAfterAccess(IDLE)
          .<Caller, EtcdChannels>removalListener(
              idle -> Optional.ofNullable(idle.getValue()).ifPresent(EtcdChannels::close))
          .build();

  /**
   * @param channels makes new connections that log in with these tokens
   */
  public ClusterMoves(
      ApiServer api,
      Ports ports,
      TurnListener listener,
      AllowedHosts hosts,
      Function<Tokens, EtcdChannels> channels) {
    this.api = api;
    this.ports = ports;
    this.listener = listener;
    this.hosts = hosts;
    this.channels = channels;
  }

  /**
   * Whether this class takes the turns of the cluster, and not the recovery engine. No move begins
   * beside members or data.
   */
  public boolean isInCharge(EtcdCluster cluster, RecoveryRecord record) {
    connections.cleanUp();
    ClusterApi objects = new ClusterApi(api, cluster);
    return cluster
        .move()
        .map(move -> move.phase() != MoveRecord.Phase.MOVED_IN)
        .orElseGet(
            () ->
                cluster.join().isPresent()
                    && !Bootstrap.hasLived(record)
                    && objects
                        .statefulSet()
                        .filter(set -> Ownership.isOwned(cluster, set))
                        .isEmpty()
                    && objects.claimsWithData().isEmpty());
  }

  /** Why a move cannot go on with this manifest, which is valid otherwise. */
  public Optional<String> refusal(ClusterRequest request) {
    EtcdCluster cluster = request.cluster();
    if (cluster.join().isEmpty()) {
      return Optional.of(
          "spec.bootstrap.join must stay until the move has ended. To go back, set goBack: true in it");
    }
    return SourceLogin.secret(cluster)
        .filter(any -> login(cluster).isEmpty())
        .map(
            name ->
                "spec.bootstrap.join.secretRef must name a Secret with one of the keys %s, and %s is none"
                    .formatted(String.join(", ", SourceLogin.PASSWORD_KEYS), name))
        .or(() -> cluster.move().flatMap(goal(request)::refusal));
  }

  /** See {@link MoveEngine#turn}. */
  public Optional<MoveTurn> turn(ClusterRequest request) {
    EtcdChannels own =
        connections
            .asMap()
            .computeIfAbsent(
                new Caller(request.cluster().uid(), login(request.cluster())), this::connect);
    MovePorts source =
        new MovePorts(
            new JetcdMemberProbe(own),
            new JetcdMembership(own),
            new JetcdSourceEtcd(own),
            new SourceReader(api),
            new StoredMoves(api));
    return new MoveEngine(ports, source, listener).turn(goal(request), request.policy());
  }

  private EtcdChannels connect(Caller caller) {
    return channels.apply(
        caller
            .login()
            .map(login -> Tokens.ofUser(login.user(), login.password()))
            .orElse(Tokens.none()));
  }

  private Optional<SourceLogin> login(EtcdCluster cluster) {
    return SourceLogin.read(new ClusterApi(api, cluster));
  }

  private MoveGoal goal(ClusterRequest request) {
    EtcdCluster cluster = request.cluster();
    EtcdClusterSpec spec = cluster.getSpec();
    BootstrapSpec.Join join = cluster.join().orElseThrow();
    var members =
        new MoveGoal.NewMembers(
            request.version(),
            UpkeepAsked.quota(cluster).bytes(),
            spec.storageSpec.volumeSizeRequest.getNumericalAmount().longValue(),
            spec.asksForAuthentication(),
            Optional.of(UserCertificates.OPERATOR).filter(any -> spec.demandsCertificates()),
            spec.networkPolicy != null,
            Ownership.selector(cluster));
    return new MoveGoal(
        request.goal(),
        members,
        join.endpoints.stream().map(URI::create).toList(),
        hosts,
        cluster.annotation(MoveGoal.APPROVED_BY),
        Boolean.TRUE.equals(join.goBack),
        spec.backup != null && cluster.backupRecord().newest().isEmpty());
  }

  @Override
  public void close() {
    connections.invalidateAll();
  }
}
