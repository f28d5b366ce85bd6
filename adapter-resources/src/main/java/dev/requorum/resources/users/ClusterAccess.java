package dev.requorum.resources.users;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Comparators;
import dev.requorum.core.access.AccessEngine;
import dev.requorum.core.access.Authentication;
import dev.requorum.core.access.Authorities;
import dev.requorum.core.access.MemberOptions;
import dev.requorum.core.access.SecretRotation;
import dev.requorum.core.engine.Turn;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.access.Accounts;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdUser;
import dev.requorum.resources.certificates.ClusterCertificates;
import dev.requorum.resources.certificates.UserCertificates;
import dev.requorum.resources.objects.ClientServices;
import dev.requorum.resources.objects.ClusterApi;
import dev.requorum.resources.objects.ClusterObjects;
import dev.requorum.resources.objects.Ensured;
import dev.requorum.resources.objects.EtcdTls;
import dev.requorum.resources.objects.EtcdTokens;
import dev.requorum.resources.objects.SecretVersions;
import dev.requorum.resources.status.StatusReport;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Connects the {@link AccessEngine} with {@code spec.auth} and the EtcdUsers of all clusters. It
 * leaves the users of a cluster without {@code spec.auth} alone.
 *
 * <p>RBAC: that of {@link AuthSecrets}; {@code etcdusers} list, watch; {@code etcdusers/status}
 * patch.
 */
public final class ClusterAccess {

  /** Nothing tells of a change that somebody made by hand in etcd. */
  private static final Duration LOOK_AGAIN = Duration.ofHours(1);

  /**
   * What the last round left of a cluster.
   *
   * @param users their versions
   * @param administered what the administrators were last checked for
   * @param logins the Secrets of the users that are Ready
   */
  private record Known(
      Optional<Set<String>> users,
      Instant next,
      Administered administered,
      List<SecretVersions.Seen> logins) {}

  /** To check the administrators costs a login, so that is done only when one of these changes. */
  private record Administered(
      Optional<Authentication> wanted,
      boolean guarded,
      Optional<String> directory,
      Optional<SecretRotation> rotation,
      Instant hour) {}

  /**
   * What a rotation has to know.
   *
   * @param restarted whether all members have started with the Secrets as they are now
   * @param overlap how long clients have to read their Secrets again
   */
  public record Secrets(Authorities cas, BooleanSupplier restarted, Duration overlap) {}

  private final ApiServer api;
  private final InstantSource clock;
  private final AuthSecrets keys;
  private final ClusterCertificates certificates;
  private final Function<MemberEndpoint, Accounts> accounts;
  private final UserWatch users;
  private final SecretVersions logins;
  private final Cache<String, Known> byUid =
      CacheBuilder.newBuilder().expireAfterAccess(LOOK_AGAIN).build();

  /**
   * @param accounts speaks to a cluster through this member
   */
  public ClusterAccess(
      KubernetesClient client,
      InstantSource clock,
      AuthSecrets keys,
      ClusterCertificates certificates,
      Function<MemberEndpoint, Accounts> accounts) {
    this.api = new ApiServer(client);
    this.clock = clock;
    this.keys = keys;
    this.certificates = certificates;
    this.accounts = accounts;
    this.users = new UserWatch(api, clock);
    this.logins = new SecretVersions(api, clock);
  }

  static boolean asksForAuthentication(EtcdCluster cluster) {
    return cluster.hasAuth() && cluster.getSpec().asksForAuthentication();
  }

  /** For the controller of EtcdUsers, which finds clusters in the watch. */
  public Reconciler<EtcdUser> reconciler(Function<ClusterRef, Optional<EtcdCluster>> clusters) {
    users.findClustersWith(clusters);
    return users;
  }

  /** Call it when that controller has started. No user is made or removed before. */
  public void usersAreKnown() {
    users.hasAll();
  }

  /** Starts a round of each cluster that a new EtcdUser names. */
  public EventSource<?, EtcdCluster> rounds() {
    return users.rounds;
  }

  /**
   * Reads or makes the Secret that members and the operator need. Call it before members are asked.
   *
   * @throws PortFailure if the API server could not be asked
   */
  public Ensured ensureKeys(EtcdCluster cluster) {
    return keys.ensure(cluster);
  }

  /** {@code <name>-auth} as {@link #ensureKeys} has left it, without its data. */
  public Optional<Secret> secret(EtcdCluster cluster) {
    return keys.secret(cluster.ref());
  }

  /** Identifies the key of tokens, and then the former ones. Makes no request. */
  public List<String> tokenKeys(EtcdCluster cluster) {
    return keys.ids(cluster.ref());
  }

  /**
   * Whether {@link #reconcile} should be called, though no object of the cluster has changed. Reads
   * the Secrets that are due.
   */
  public boolean isDue(EtcdCluster cluster) {
    Known known = byUid.getIfPresent(cluster.uid());
    return keys.hasChanged(cluster.ref())
        || (known != null
            && (!clock.instant().isBefore(known.next())
                || !known.users().equals(versions(users.of(cluster.ref())))
                || !logins.changed(known.logins()).isEmpty()));
  }

  /**
   * Turns authentication on or off, keeps the users, and reports it. Leaves them alone without a
   * leader, or in a rebuild, before the new directory is on record.
   *
   * @param followed whether the manifest is. If not, only the users are kept
   * @param secrets with them it also takes the next step of a rotation, and removes former keys of
   *     tokens that no member has
   * @throws PortFailure if a request failed
   */
  public void reconcile(
      EtcdCluster cluster,
      Turn turn,
      boolean followed,
      Optional<Secrets> secrets,
      StatusReport report) {
    RotationRound.Users kept = RotationRound.Users.unknown();
    try {
      kept = keepUsers(cluster, turn, followed, report);
    } catch (PortFailure e) { // a rotation begins and is reported even then
      report.failing(e);
    }
    if (secrets.isPresent()) {
      BooleanSupplier restarted = secrets.get().restarted();
      if (tokenKeys(cluster).size() > 1 && restarted.getAsBoolean()) {
        keys.forgetFormerKeys(cluster);
      }
      new RotationRound(cluster, report, clock.instant(), secrets.get().overlap())
          .run(secrets.get().cas(), kept, restarted);
    }
  }

  private RotationRound.Users keepUsers(
      EtcdCluster cluster, Turn turn, boolean followed, StatusReport report) {
    if (!cluster.hasAuth()) {
      return RotationRound.Users.none();
    }
    Optional<MemberEndpoint> leader =
        turn.assessment()
            .leader()
            .flatMap(turn.assessment()::voter)
            .flatMap(voter -> turn.observation().etcd().answer(voter.name()))
            .map(MemberAnswer::endpoint);
    if (leader.isEmpty() || ClusterObjects.isRebuilding(turn.record())) {
      return RotationRound.Users.unknown();
    }
    Optional<List<EtcdUser>> all = users.of(cluster.ref());
    Optional<UserCertificates> tls = certificates.ofUsers(cluster);
    AccessEngine engine = new AccessEngine(accounts.apply(leader.get()));
    List<MemberOptions> members = tls.isPresent() ? options(cluster) : List.of();
    Administered administered =
        new Administered(
            followed
                ? wanted(cluster, MemberOptions.allowSharedUser(members), tls)
                : Optional.empty(),
            MemberOptions.areGuarded(
                members,
                cluster.getSpec().closesGateway(),
                tls.filter(UserCertificates::areOfIssuer).isPresent()),
            turn.record().lastKnown().dataDirectory(),
            cluster.rotation(),
            clock.instant().truncatedTo(ChronoUnit.HOURS));
    boolean on = administer(cluster, engine, administered);
    new AccessFindings(cluster, turn, report).set(on, administered.guarded());
    SecretRotation.Logins rotated =
        on || asksForAuthentication(cluster)
            ? SecretRotation.Logins.BEHIND
            : SecretRotation.Logins.NEW;
    List<EtcdUser> kept = all.filter(any -> on && asksForAuthentication(cluster)).orElse(List.of());
    if (on && all.isPresent() && asksForAuthentication(cluster)) {
      URI url = ClientServices.url(cluster, turn, report);
      UserRound round =
          new UserRound(api, engine, Offer.of(cluster, turn, url, tls), clock, logins);
      rotated = cluster.rotation().map(last -> round.logins(all.get(), last)).orElse(rotated);
      if (!round.run(all.get())) {
        report.busy();
      }
    }
    byUid.put(
        cluster.uid(),
        new Known(versions(all), next(kept), administered, UserRound.secretsOf(kept)));
    return new RotationRound.Users(
        rotated, administered.wanted().map(engine::madeByHand).orElse(List.of()));
  }

  /** Keeps the administrators, and returns whether authentication is on. */
  private boolean administer(EtcdCluster cluster, AccessEngine engine, Administered now) {
    Known before = byUid.getIfPresent(cluster.uid());
    boolean settled =
        engine.wasOn() == asksForAuthentication(cluster)
            && before != null
            && before.administered().equals(now);
    Authentication wanted = now.wanted().orElse(null);
    if (settled || wanted == null) {
      return engine.wasOn();
    }
    if (engine.wasOn() && wanted.on() && now.guarded()) {
      wanted
          .shared()
          .filter(user -> !wanted.operators().contains(user))
          .ifPresent(engine::addShared);
    }
    return engine.follow(wanted, () -> knowOperator(cluster));
  }

  /** Of the pods, and of the template from which the next ones are made. */
  private List<MemberOptions> options(EtcdCluster cluster) {
    ClusterApi objects = new ClusterApi(api, cluster);
    return Stream.concat(objects.members(), objects.statefulSet().map(EtcdContainer::of).stream())
        .map(EtcdTls::options)
        .toList();
  }

  private Optional<Authentication> wanted(
      EtcdCluster cluster, boolean allowsShared, Optional<UserCertificates> tls) {
    Optional<String> shared =
        tls.filter(any -> allowsShared && cluster.getSpec().demandsCertificates())
            .map(UserCertificates::shared);
    // also in plain text, because a cluster with TLS may start from one of its backups
    Set<String> operators =
        tls.map(UserCertificates::operators).orElse(Set.of(UserCertificates.OPERATOR));
    return keys.administrator(cluster.ref())
        .map(
            password ->
                new Authentication(asksForAuthentication(cluster), operators, shared, password));
  }

  /** Those that run, and those that will be started. */
  private boolean knowOperator(EtcdCluster cluster) {
    ClusterApi objects = new ClusterApi(api, cluster);
    return objects
            .statefulSet()
            .map(EtcdContainer::of)
            .filter(EtcdTokens::knowsOperator)
            .isPresent()
        && objects.members().allMatch(EtcdTokens::knowsOperator);
  }

  private Instant next(List<EtcdUser> kept) {
    Instant now = clock.instant();
    return kept.stream()
        .flatMap(user -> new UserStatus(user).nextLook().stream())
        .reduce(now.plus(LOOK_AGAIN), Comparators::min);
  }

  private static Optional<Set<String>> versions(Optional<List<EtcdUser>> users) {
    return users.map(
        all ->
            all.stream()
                .map(user -> user.getMetadata().getResourceVersion())
                .collect(Collectors.toSet()));
  }
}
