package dev.requorum.operator.objects;

import com.google.common.collect.Maps;
import dev.requorum.core.growth.Bootstrap;
import dev.requorum.core.growth.BootstrapStep;
import dev.requorum.core.growth.BootstrapTry;
import dev.requorum.core.growth.BootstrapView;
import dev.requorum.core.growth.BootstrapView.ClaimState;
import dev.requorum.core.growth.BootstrapView.Source;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.task.RestorePod;
import dev.requorum.fabric8.task.TaskResult;
import dev.requorum.operator.api.BootstrapSpec;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.spec.ClusterRequest;
import dev.requorum.operator.status.Finding;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Looks at the claims and the pod of a cluster that has never started, and does what {@link
 * Bootstrap} decides. A pod restores the data that {@code spec.bootstrap} names on the claim of one
 * member. After that, the claim looks as a former cluster of that member alone would have left it,
 * and the cluster goes on from there.
 *
 * @param claims those of all members, by their ordinals
 */
record FirstData(
    ClusterApi api,
    ClusterRequest request,
    OperatorImage image,
    Map<Integer, PersistentVolumeClaim> claims) {

  /** Does what is next, and tells why no member may start yet; empty if they may. */
  Optional<Ensured> obstacle(Instant now) {
    if (spec().isEmpty() && claims.isEmpty()) {
      return Optional.empty(); // most new clusters: no request is needed
    }
    Optional<Pod> pod = api.find(Pod.class, BootstrapPod.name(api.cluster()));
    BootstrapStep step = Bootstrap.decide(view(pod, now));
    step.acts().forEach(act -> perform(act, pod));
    return step.next() instanceof BootstrapStep.Hold hold
        ? Optional.of(new Ensured.Bootstrapping(hold))
        : Optional.empty();
  }

  private BootstrapView view(Optional<Pod> pod, Instant now) {
    List<String> withData =
        claims.values().stream()
            .filter(claim -> mayHaveData(claim, pod))
            .map(claim -> claim.getMetadata().getName())
            .toList();
    ClaimState state = target().map(claim -> state(claim, pod)).orElse(ClaimState.MISSING);
    return new BootstrapView(
        spec().map(FirstData::source),
        new BootstrapView.Claim(claimName(), state),
        withData,
        pod.map(found -> view(found, now)),
        Finding.Type.BOOTSTRAPPED.reasonIn(api.cluster()));
  }

  private BootstrapView.Pod view(Pod pod, Instant now) {
    boolean counts = target().filter(claim -> new ClaimTries(api, claim).counts(pod)).isPresent();
    return new BootstrapResult(api, pod, claimName(), counts, now).view();
  }

  private static Source source(BootstrapSpec spec) {
    if (spec.volumes != null) {
      return Source.COPY;
    }
    boolean mayBeEmpty = spec.backup != null && Boolean.TRUE.equals(spec.backup.emptyIfNone);
    return mayBeEmpty ? Source.BACKUP_OR_EMPTY : Source.FETCHED;
  }

  private ClaimState state(PersistentVolumeClaim claim, Optional<Pod> pod) {
    EtcdCluster cluster = api.cluster();
    if (Ownership.hasDataOf(cluster, claim) && ClaimAnnotations.of(claim).directory().isPresent()) {
      return ClaimState.RESTORED;
    }
    if (!ReservedClaim.is(claim)) {
      return mayHaveData(claim, pod) ? ClaimState.USED : ClaimState.UNUSED;
    }
    if (claim.isMarkedForDeletion()) {
      return ClaimState.GOING;
    }
    if (!Ownership.isLabelled(cluster, claim)) {
      return ClaimState.LENT;
    }
    return ReservedClaim.fits(claim, cluster) ? ClaimState.RESERVED : ClaimState.OUTDATED;
  }

  /** An earlier release reserved no claim. Its pod shows that it made this one for a bootstrap. */
  private boolean mayHaveData(PersistentVolumeClaim claim, Optional<Pod> pod) {
    boolean madeForPod =
        Ownership.hasDataOf(api.cluster(), claim)
            && ClaimAnnotations.of(claim).directory().isEmpty()
            && pod.filter(found -> Ownership.isOwned(api.cluster(), found))
                .filter(BootstrapPod::isOfEarlierRelease)
                .isPresent();
    return MemberClaims.mayHaveData(claim) && !madeForPod;
  }

  private void perform(BootstrapStep.Act act, Optional<Pod> pod) {
    Runnable change =
        switch (act) {
          case CREATE_CLAIM -> () -> ReservedClaim.create(api, claimName());
          case RESERVE_CLAIM -> () -> ReservedClaim.reserve(api, target().orElseThrow());
          case DELETE_CLAIM -> () -> api.deleteIfUnchanged(target().orElseThrow());
          case MARK_RESTORED -> () -> markAll(pod.orElseThrow());
          case CREATE_POD -> () -> beginTry(target().orElseThrow());
          case DELETE_POD -> () -> delete(pod.orElseThrow());
        };
    change.run();
  }

  /** A changed claim starts a round, so a pod that is refused must not change it each time. */
  private void beginTry(PersistentVolumeClaim claim) {
    ClaimTries tries = new ClaimTries(api, claim);
    BootstrapTry next = tries.next();
    Pod pod = new BootstrapPod(request, image, ordinal(), next).build(claim);
    NotWrittenException.write(pod, api.resource(pod).dryRun()::create);
    tries.begin(next);
    api.create(pod);
  }

  /**
   * The next try removes what this one wrote, so the node has to confirm the end of one that runs.
   */
  private void delete(Pod pod) {
    api.server().delete(pod, !TaskResult.runs(pod));
  }

  /** The others first: with the mark on the target, all is done. */
  private void markAll(Pod pod) {
    Maps.filterKeys(claims, one -> one != ordinal()).values().forEach(claim -> mark(claim, pod));
    mark(target().orElseThrow(), pod);
  }

  /** Names the restored directory on a claim, in place of a reservation or the marks of a copy. */
  private void mark(PersistentVolumeClaim claim, Pod pod) {
    var marks =
        Map.of(
            ClaimAnnotations.DIRECTORY,
            RestorePod.directory(pod),
            ClaimAnnotations.CLUSTER,
            api.cluster().uid());
    api.patch(claim, new JsonPatch().set("/metadata/annotations", marks));
  }

  private Optional<BootstrapSpec> spec() {
    return Optional.ofNullable(api.cluster().getSpec().bootstrap);
  }

  private int ordinal() {
    return spec().map(given -> given.volumes).map(copies -> copies.ordinal).orElse(0);
  }

  private String claimName() {
    return ClusterReader.claimName(api.cluster().ref().memberName(ordinal()));
  }

  private Optional<PersistentVolumeClaim> target() {
    return Optional.ofNullable(claims.get(ordinal()));
  }
}
