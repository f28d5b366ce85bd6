package dev.requorum.operator.objects;


import dev.requorum.core.engine.Turn;
import dev.requorum.core.growth.FirstMembers;
import dev.requorum.fabric8.internal.ApiServer;
import dev.requorum.fabric8.internal.EtcdContainer;
import dev.requorum.fabric8.internal.JsonPatch;
import dev.requorum.fabric8.internal.StatefulSets;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.spec.ClusterRequest;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Creates the Service, ConfigMap, StatefulSet and PodDisruptionBudgets of a cluster, and changes
 * them when the manifest does.
 *
 * <p>It never changes an object of another controller, nor what belongs to the recovery engine:
 * {@code <name>-state} once it exists, and the ordinals and the force flag of the StatefulSet. It
 * writes the pod template only if the manifest changed ({@link TemplateHash}). While the cluster is
 * rebuilt, it creates no StatefulSet and changes nothing but a lost owner reference.
 */
public final class ClusterObjects {

  /** The field manager of all server-side applies. */
  public static final String FIELD_MANAGER = "requorum";

  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private final ApiServer api;
  private final InstantSource clock;
  private final Duration overlap;
  private final String operatorImage;
  private final Function<HasMetadata, Optional<? extends HasMetadata>> watched;
  private final AppliedObjects applied = new AppliedObjects();

  /**
   * Without watches, and for clusters without former volumes.
   *
   * @param overlap for how long clients can still use plain text when members begin to serve over
   *     TLS
   */
  public ClusterObjects(KubernetesClient client, InstantSource clock, Duration overlap) {
    this(client, clock, overlap, "", wanted -> Optional.empty());
  }

  /**
   * @param operatorImage its pods read whose data is on former volumes
   * @param watched what the watches know of the object of that kind and name: at least its owners
   *     and version. An object that has not changed since it was applied is not read again
   */
  public ClusterObjects(
      KubernetesClient client,
      InstantSource clock,
      Duration overlap,
      String operatorImage,
      Function<HasMetadata, Optional<? extends HasMetadata>> watched) {
    this.api = new ApiServer(client);
    this.clock = clock;
    this.overlap = overlap;
    this.operatorImage = operatorImage;
    this.watched = watched;
  }

  /**
   * Creates missing objects and changes outdated ones.
   *
   * @param record the recovery record as it is stored
   * @param waits whether members may not be started in another way now. It is asked only if the
   *     manifest wants that
   * @throws PortFailure if the API server could not be asked
   */
  public Ensured ensure(
      EtcdCluster cluster, ClusterRequest request, RecoveryRecord record, BooleanSupplier waits) {
    try {
      Optional<Service> service =
          Optional.of(HeadlessService.of(cluster)).filter(wanted -> !isAsApplied(cluster, wanted));
      LiveObjects live = read(cluster, service);
      if (live.statefulSet()
          .filter(set -> StatefulSetRenewal.isGoing(set, clock.instant()))
          .isPresent()) {
        return new Ensured.Overtaken();
      }
      Optional<HasMetadata> foreign =
          live.all().filter(object -> !isOurs(cluster, object, record)).findFirst();
      if (foreign.isPresent()) {
        return new Ensured.LeftAlone(Reason.NAME_TAKEN, Ownership.nameTaken(foreign.get()));
      }
      Optional<String> refusal = new Refusals(cluster, request, live).first();
      if (refusal.isPresent()) {
        return new Ensured.LeftAlone(Reason.INVALID_SPEC, refusal.get());
      }
      if (live.state().isEmpty() && live.statefulSet().isEmpty()) {
        LiveObjects found = live;
        Optional<Ensured> obstacle =
            new FirstData(api, cluster, request, operatorImage)
                .obstacle(hasLived(record), clock.instant())
                .or(
                    () ->
                        new FormerData(
                                api, cluster, new DataPod(operatorImage, members(cluster, request)))
                            .obstacle(found.inheritedVolumes().directory()));
        if (obstacle.isPresent()) {
          return obstacle.get();
        }
      }
      if (adopt(cluster, live)) {
        live = read(cluster, service);
      }
      write(cluster, request, record, service, live, waits);
      return new Ensured.Done(
          live.statefulSet()
              .flatMap(set -> new MoveToTls(set, cluster.getSpec().tls != null).account()));
    } catch (ApplyFailedException e) {
      return e.meaning();
    }
  }

  /**
   * Limits evictions of the members, and in a rebuild of the restore pod, to what the cluster can
   * spare now.
   *
   * @param turn the turn of the recovery engine that just ended
   * @return why the API server refused; empty if it did not
   * @throws PortFailure if the API server could not be asked
   */
  public Optional<Refusal> protect(EtcdCluster cluster, Turn turn) {
    try {
      for (PodDisruptionBudget budget : DisruptionBudgets.of(cluster, turn)) {
        if (isAsApplied(cluster, budget)) {
          continue;
        }
        Optional<PodDisruptionBudget> live =
            api.find(Ownership.describe(budget), api.client().resource(budget));
        if (live.isPresent() && !Ownership.isOwned(cluster, live.get())) {
          return Optional.of(new Refusal(Reason.ACT_REFUSED, Ownership.nameTaken(live.get())));
        }
        if (!applied.matches(budget, live)) {
          apply(budget);
        }
      }
      return Optional.empty();
    } catch (ApplyFailedException e) {
      return e.refusal();
    }
  }

  /**
   * Expands the members' claims to the size in the manifest, and has new ones made as it asks.
   *
   * @param turn the turn of the recovery engine that just ended
   * @return why they do not get that size or storage class; empty if they do
   * @throws PortFailure if the API server could not be asked
   */
  public Optional<Refusal> growClaims(EtcdCluster cluster, Turn turn) {
    return correctNewClaims(cluster, turn)
        .or(
            () ->
                ClaimGrowth.grow(
                    api,
                    cluster,
                    turn.observation().workload().volumes().value().orElseGet(List::of)));
  }

  private Optional<Refusal> correctNewClaims(EtcdCluster cluster, Turn turn) {
    try {
      return new NewClaims(api, cluster, turn).correct(clock.instant());
    } catch (ApplyFailedException e) {
      return e.refusal();
    }
  }

  /**
   * Whether the recovery engine can work on this cluster: it has lived, and neither its StatefulSet
   * nor {@code <name>-state} belongs to another controller.
   *
   * @throws PortFailure if the API server could not be asked
   */
  public boolean canBeRecovered(EtcdCluster cluster, RecoveryRecord record) {
    if (!hasLived(record)) {
      return false;
    }
    LiveObjects live = read(cluster, Optional.empty());
    return Stream.of(live.state(), live.statefulSet())
        .flatMap(Optional::stream)
        .allMatch(object -> isOurs(cluster, object, record));
  }

  /** What the manifest asks of the StatefulSet that is not so yet, in words. */
  public Optional<String> pending(EtcdCluster cluster) {
    Optional<StatefulSet> live = EtcdStatefulSet.find(api, cluster);
    if (live.isEmpty()) {
      return Optional.of("Creating the StatefulSet");
    }
    return EtcdStatefulSet.isOutdated(cluster, live.get())
        ? Optional.of("Restarting the members with the changed manifest")
        : Optional.empty();
  }

  /**
   * Whether the StatefulSet says that its pods need these CAs. Then each pod that does not know
   * them {@linkplain dev.requorum.ports.kubernetes.WorkloadView#isToRestart is to be restarted}.
   *
   * @throws PortFailure if the API server could not be asked
   */
  public boolean needs(EtcdCluster cluster, String trust) {
    return EtcdStatefulSet.find(api, cluster)
        .filter(live -> trust.equals(EtcdStatefulSet.trustOf(live)))
        .isPresent();
  }

  /**
   * Whether the members have no use for certificates yet.
   *
   * @throws PortFailure if the API server could not be asked
   */
  public boolean servesPlainText(EtcdCluster cluster) {
    return EtcdStatefulSet.find(api, cluster)
        .filter(live -> MoveToTls.serving(live) == Serving.PLAIN_TEXT)
        .isPresent();
  }

  private static boolean isOurs(EtcdCluster cluster, HasMetadata object, RecoveryRecord record) {
    return Ownership.isOwned(cluster, object)
        || (hasLived(record) && Ownership.isOrphan(cluster, object));
  }

  private static boolean hasLived(RecoveryRecord record) {
    return record.lastKnown().bootstrapped() || record.ongoing().isPresent();
  }

  /** Restores lost owner references. Returns whether there were any. */
  private boolean adopt(EtcdCluster cluster, LiveObjects live) {
    List<HasMetadata> orphans =
        live.all().filter(object -> !Ownership.isOwned(cluster, object)).toList();
    for (HasMetadata orphan : orphans) {
      ApplyFailedException.write(
          orphan,
          () -> api.client().resource(orphan).patch(MERGE, Ownership.adoption(cluster, orphan)));
    }
    return !orphans.isEmpty();
  }

  /** The StatefulSet comes last, because its pods need the other objects to start. */
  private void write(
      EtcdCluster cluster,
      ClusterRequest request,
      RecoveryRecord record,
      Optional<Service> service,
      LiveObjects live,
      BooleanSupplier waits) {
    boolean rebuilding =
        record.ongoing().filter(incident -> incident.phase() == Phase.REBUILDING).isPresent();
    service
        .filter(
            wanted ->
                live.service().isEmpty()
                    || (!rebuilding && !applied.matches(wanted, live.service())))
        .ifPresent(this::apply);
    FirstMembers first =
        new FirstMembers(
            request.goal(),
            record,
            live.inheritedVolumes().ordinals(),
            live.inheritedVolumes().directory());
    OrdinalWindow window = live.statefulSet().map(StatefulSets::window).orElseGet(first::window);
    if (live.state().isEmpty()) {
      apply(StateConfigMap.of(cluster, first.initialCluster(window)));
    }
    live.statefulSet().ifPresent(found -> SurplusPods.delete(api, found));
    if (rebuilding) {
      return;
    }
    StatefulSetRenewal renewal = new StatefulSetRenewal(api, cluster);
    if (live.statefulSet().isPresent()) {
      change(cluster, request, renewal.end(live.statefulSet().get()), waits);
    } else {
      apply(
          renewal
              .next()
              .orElseGet(() -> EtcdStatefulSet.create(cluster, request, window, serving(cluster))));
    }
  }

  private static PodSpec members(EtcdCluster cluster, ClusterRequest request) {
    return new EtcdPod(cluster, request, false, Serving.PLAIN_TEXT).template(false).getSpec();
  }

  /** As the pods that a deleted StatefulSet left; without them as the manifest asks. */
  private Serving serving(EtcdCluster cluster) {
    Serving asked = cluster.getSpec().tls == null ? Serving.PLAIN_TEXT : Serving.TLS;
    return EtcdStatefulSet.left(api, cluster).stream()
        .map(EtcdContainer::serving)
        .min(Comparator.naturalOrder())
        .orElse(asked);
  }

  private LiveObjects read(EtcdCluster cluster, Optional<Service> service) {
    return LiveObjects.read(api, cluster, service, known(cluster, StateConfigMap.named(cluster)));
  }

  private boolean isAsApplied(EtcdCluster cluster, HasMetadata wanted) {
    return applied.matches(wanted, known(cluster, wanted));
  }

  /** The object of that kind and name, if it belongs to the cluster and a watch knows it. */
  private Optional<? extends HasMetadata> known(EtcdCluster cluster, HasMetadata wanted) {
    return watched.apply(wanted).filter(live -> Ownership.isOwned(cluster, live));
  }

  private void apply(HasMetadata wanted) {
    HasMetadata stored =
        ApplyFailedException.write(
            wanted,
            () ->
                api.client()
                    .resource(wanted)
                    .fieldManager(FIELD_MANAGER)
                    .forceConflicts()
                    .serverSideApply());
    applied.remember(wanted, stored);
  }

  private void change(
      EtcdCluster cluster, ClusterRequest request, StatefulSet live, BooleanSupplier waits) {
    JsonPatch patch =
        EtcdStatefulSet.isOutdated(cluster, live) && waits.getAsBoolean()
            ? EtcdStatefulSet.placing(cluster, request, live)
            : EtcdStatefulSet.changes(
                cluster,
                request,
                live,
                clock.instant(),
                overlap,
                () -> EtcdStatefulSet.pods(api, live));
    if (!patch.isEmpty()) {
      ApplyFailedException.write(
          live, () -> api.client().resource(live).patch(JsonPatch.CONTEXT, patch.lockedTo(live)));
    }
  }

  public Ensured ensure(ClusterRequest request, RecoveryRecord record, BooleanSupplier waits) {
    return ensure(request.cluster(), request, record, waits);
  }
}
