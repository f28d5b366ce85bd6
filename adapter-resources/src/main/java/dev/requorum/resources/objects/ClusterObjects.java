package dev.requorum.resources.objects;

import dev.requorum.core.bootstrap.Bootstrap;
import dev.requorum.core.bootstrap.BootstrapStep;
import dev.requorum.core.disk.FullVolume;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.growth.FirstMembers;
import dev.requorum.fabric8.InitialClusterData;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.bootstrap.FirstData;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.Ensured.Refusal;
import dev.requorum.resources.status.Finding;
import dev.requorum.resources.validation.ClusterRequest;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Creates the Service, ConfigMap, StatefulSet and PodDisruptionBudgets of a cluster, and changes
 * them when the manifest does.
 *
 * <p>It never changes an object of another controller, nor what belongs to the recovery engine:
 * {@code <name>-state} once it exists, and the ordinals and the force flag of the StatefulSet. It
 * writes the pod template only if the manifest changed ({@link TemplateHash}). While the cluster is
 * rebuilt, it creates no StatefulSet and changes nothing but a lost owner reference.
 *
 * <p>All methods throw {@link PortFailure} if the API server could not be asked.
 */
public final class ClusterObjects {

  /** The field manager of all server-side applies. */
  public static final String FIELD_MANAGER = "requorum";

  private final ApiServer server;
  private final InstantSource clock;
  private final Duration overlap;
  private final OperatorImage image;
  private final Function<HasMetadata, Optional<? extends HasMetadata>> watched;
  private final AppliedObjects applied = new AppliedObjects();

  /**
   * @param overlap for how long clients can still use plain text when members serve over TLS too
   * @param watched what the watches know of the object of that kind and name: at least its owners
   *     and version. An object that has not changed since it was applied is not read again
   */
  public ClusterObjects(
      KubernetesClient client,
      InstantSource clock,
      Duration overlap,
      OperatorImage image,
      Function<HasMetadata, Optional<? extends HasMetadata>> watched) {
    this.server = new ApiServer(client);
    this.clock = clock;
    this.overlap = overlap;
    this.image = image;
    this.watched = watched;
  }

  /**
   * Creates missing objects and changes outdated ones.
   *
   * @param waits whether members must keep starting as they do. Asked only if the manifest changed
   */
  public Ensured ensure(ClusterRequest request, RecoveryRecord record, BooleanSupplier waits) {
    ClusterApi api = api(request.cluster());
    SupportingObjects wanted = new SupportingObjects(request.cluster());
    LiveObjects live =
        read(api, find(api, wanted.service())).withoutLeftovers(api, Bootstrap.hasLived(record));
    boolean hasSet = live.statefulSet().isPresent();
    Map<Integer, PersistentVolumeClaim> claims =
        hasSet && live.state().isPresent() ? Map.of() : api.claims();
    FormerData former = FormerData.among(claims, api, hasSet);
    try {
      Optional<Ensured> obstacle =
          obstacle(
              request,
              record,
              live,
              new BootstrapObjects(api, request, image, claims, clock.instant()));
      if (obstacle.isPresent()) {
        return obstacle.get();
      }
      Optional<String> directory =
          hasSet || live.state().isPresent()
              ? former.directory()
              : former.survey(request, image.name(), record);
      live = live.adopt(api);
      boolean frozen = isRebuilding(record) && live.service().isPresent();
      if (!frozen && !applied.matches(wanted.service(), live.service())) {
        applied.apply(api, wanted.service());
      }
      var first = new FirstMembers(request.goal(), record, former.claims().keySet(), directory);
      Optional<StatefulSet> set = live.statefulSet();
      OrdinalWindow window = set.map(StatefulSets::window).orElseGet(first::window);
      if (live.state().isEmpty()) {
        applied.apply(api, wanted.state(InitialClusterData.render(first.initialCluster(window))));
      }
      claims.values().stream()
          .filter(ReservedClaim::is)
          .forEach(claim -> ReservedClaim.release(api, claim));
      set.ifPresent(found -> EtcdStatefulSet.deleteSurplusPods(api, found));
      if (!isRebuilding(record)) { // last, because its pods need the other objects to start
        set.ifPresentOrElse(found -> change(request, found, waits), () -> create(request, window));
      }
      boolean tls = request.cluster().getSpec().tls != null;
      return new Ensured.Done(
          set.flatMap(found -> new MoveToTls(found, tls).account()),
          set.map(StatefulSet::getStatus).map(StatefulSetStatus::getObservedGeneration).orElse(0L));
    } catch (NotWrittenException e) {
      return e.result;
    }
  }

  /** Limits evictions to what the cluster can spare after this turn, or says why it cannot. */
  public Optional<Refusal> protect(EtcdCluster cluster, Turn turn) {
    ClusterApi api = api(cluster);
    try {
      for (HasMetadata budget : new SupportingObjects(cluster).budgets(turn)) {
        Optional<HasMetadata> live =
            find(api, budget)
                .map(found -> Ownership.isLeft(cluster, found) ? api.adopt(found) : found);
        if (live.isPresent() && !Ownership.isOwned(cluster, live.get())) {
          return Optional.of(new Refusal(Reason.ACT_REFUSED, Ownership.nameTaken(live.get())));
        }
        if (!applied.matches(budget, live)) {
          applied.apply(api, budget);
        }
      }
      return Optional.empty();
    } catch (NotWrittenException e) {
      return e.result.refusal();
    }
  }

  /** Gives the members' claims the size and class in the manifest, or says why it cannot. */
  public Optional<Refusal> growClaims(EtcdCluster cluster, Turn turn) {
    MemberClaims claims = new MemberClaims(api(cluster), turn);
    return claims.correctNewOnes(clock.instant()).or(claims::expand);
  }

  /** See {@link SecretsOfData#keep}. */
  public Optional<Refusal> keepWithClaims(EtcdCluster cluster, Turn turn, List<Secret> secrets) {
    return new SecretsOfData(api(cluster), turn.observation().workload()).keep(secrets);
  }

  /** Grows the volumes that are full if it may, and says what they need; empty if none is full. */
  public Optional<Finding> growFullVolumes(EtcdCluster cluster, Turn turn, boolean mayGrow) {
    FullVolumes volumes = new FullVolumes(api(cluster), mayGrow);
    return FullVolume.among(turn.disks()).stream()
        .map(volumes::grow)
        .reduce((first, other) -> first);
  }

  /** Whether the cluster has lived, and no other controller has its StatefulSet or its state. */
  public boolean canBeRecovered(EtcdCluster cluster, RecoveryRecord record) {
    return Bootstrap.hasLived(record)
        && read(api(cluster), Optional.empty()).foreign(cluster, true).isEmpty();
  }

  /**
   * Why nothing of a cluster may be touched, if its members belong to etcd-operator. Makes no
   * request if a watch knows the cluster's StatefulSet.
   */
  public Optional<Refusal> foreignMembers(EtcdCluster cluster, Supplier<ClusterGoal> goal) {
    ClusterApi api = api(cluster);
    var set = new StatefulSetBuilder().withMetadata(Ownership.metadata(cluster, cluster.name()));
    return known(api, set.build()).isPresent()
        ? Optional.empty()
        : new ForeignMembers(api).find().map(found -> ForeignMembers.refusal(found, goal.get()));
  }

  /** Whether the StatefulSet names these secrets, so that it lists each pod that has others. */
  public boolean namesSecrets(ClusterRequest request) {
    return api(request.cluster())
        .statefulSet()
        .filter(
            live -> !new RestartMarks(request, EtcdContainer.of(live).serving()).differFrom(live))
        .isPresent();
  }

  /** Whether the cluster has a StatefulSet of its own. */
  public boolean hasMembers(EtcdCluster cluster) {
    return api(cluster)
        .statefulSet()
        .filter(found -> Ownership.isOwned(cluster, found))
        .isPresent();
  }

  /** What the manifest asks of the StatefulSet that is not so yet, in words. */
  public Optional<String> pending(EtcdCluster cluster) {
    Optional<StatefulSet> live = api(cluster).statefulSet();
    if (live.isEmpty()) {
      return Optional.of("Creating the StatefulSet");
    }
    if (StatefulSets.downgrade(live.get()).isPresent()) {
      return Optional.of("Continuing the downgrade");
    }
    return TemplateHash.isOutdated(live.get(), cluster.getSpec())
        ? Optional.of("Restarting the members with the changed manifest")
        : Optional.empty();
  }

  public static boolean isRebuilding(RecoveryRecord record) {
    return record.ongoing().filter(incident -> incident.phase() == Phase.REBUILDING).isPresent();
  }

  /** Why the objects must not be written now. */
  private Optional<Ensured> obstacle(
      ClusterRequest request, RecoveryRecord record, LiveObjects live, FirstData first) {
    Optional<StatefulSet> set = live.statefulSet();
    if (set.isPresent() && StatefulSetRenewal.isGoing(set.get(), clock.instant())) {
      return Optional.of(new Ensured.Overtaken());
    }
    Optional<Ensured> refusal =
        live.foreign(request.cluster(), Bootstrap.hasLived(record))
            .map(Ownership::nameRefused)
            .or(new ForbiddenChanges(request, set)::first);
    if (refusal.isPresent() || live.state().isPresent() || set.isPresent()) {
      return refusal;
    }
    return Bootstrap.advance(first, record) instanceof BootstrapStep.Hold hold
        ? Optional.of(new Ensured.Bootstrapping(hold))
        : Optional.empty();
  }

  private void create(ClusterRequest request, OrdinalWindow window) {
    ClusterApi api = api(request.cluster());
    Optional<StatefulSet> next = new StatefulSetRenewal(api).next();
    VersionChange version = new VersionChange(request, next);
    StatefulSet set =
        next.orElseGet(() -> adopting(api.memberPods(), version.forTemplate(), window));
    version
        .marking(set.getMetadata().getAnnotations(), clock.instant())
        .ifPresent(set.getMetadata()::setAnnotations);
    applied.apply(api, set);
  }

  /** Serves and probes as the pods that a deleted StatefulSet left, if there are any. */
  private static StatefulSet adopting(
      List<Pod> pods, ClusterRequest request, OrdinalWindow window) {
    Serving asked = request.cluster().getSpec().tls == null ? Serving.PLAIN_TEXT : Serving.TLS;
    Serving serving =
        pods.stream()
            .map(pod -> EtcdContainer.of(pod).serving())
            .min(Serving::compareTo)
            .orElse(asked);
    StatefulSet set = EtcdStatefulSet.create(request, window, serving);
    MemberReadiness.keepFormerProbe(set, pods);
    return set;
  }

  private void change(ClusterRequest asked, StatefulSet found, BooleanSupplier waits) {
    VersionChange version = new VersionChange(asked, Optional.of(found));
    ClusterRequest request = version.forTemplate();
    ClusterApi api = api(request.cluster());
    StatefulSet marked =
        version
            .marking(found.getMetadata().getAnnotations(), clock.instant())
            .map(all -> api.patch(found, new JsonPatch().set("/metadata/annotations", all)))
            .orElse(found);
    StatefulSet live = new StatefulSetRenewal(api).end(marked);
    JsonPatch patch =
        EtcdStatefulSet.isOutdated(request, live) && waits.getAsBoolean()
            ? EtcdStatefulSet.placing(request, live)
            : EtcdStatefulSet.changes(
                request, live, clock.instant(), overlap, () -> api.pods(live));
    if (!patch.isEmpty()) {
      api.patch(live, patch);
    }
  }

  private LiveObjects read(ClusterApi api, Optional<HasMetadata> service) {
    Optional<StatefulSet> statefulSet = api.statefulSet();
    var state = known(api, new SupportingObjects(api.cluster()).state(Map.of())).or(api::state);
    return new LiveObjects(service, state, statefulSet);
  }

  /** Reads the live object, unless a watch shows that it is as it was applied. */
  private Optional<HasMetadata> find(ClusterApi api, HasMetadata wanted) {
    Optional<HasMetadata> known = known(api, wanted);
    return applied.matches(wanted, known) ? known : api.find(wanted);
  }

  /** The object of that kind and name, if it belongs to the cluster and a watch knows it. */
  private Optional<HasMetadata> known(ClusterApi api, HasMetadata wanted) {
    Optional<HasMetadata> seen = watched.apply(wanted).map(HasMetadata.class::cast);
    return seen.filter(live -> Ownership.isOwned(api.cluster(), live));
  }

  private ClusterApi api(EtcdCluster cluster) {
    return new ClusterApi(server, cluster);
  }
}
