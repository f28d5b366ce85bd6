package dev.requorum.resources.objects;

import com.google.common.collect.Maps;
import dev.requorum.core.bootstrap.BootstrapTry;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.task.RestorePod;
import dev.requorum.fabric8.task.TaskResult;
import dev.requorum.ports.bootstrap.BootstrapAct;
import dev.requorum.ports.bootstrap.BootstrapView;
import dev.requorum.ports.bootstrap.BootstrapView.ClaimState;
import dev.requorum.ports.bootstrap.BootstrapView.Source;
import dev.requorum.ports.bootstrap.FirstData;
import dev.requorum.resources.api.BootstrapSpec;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.status.Finding;
import dev.requorum.resources.validation.ClusterRequest;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The claims and the pod of a cluster that has never started, during one round. A pod restores the
 * data that {@code spec.bootstrap} names on the claim of one member. After that, the claim looks as
 * a former cluster of that member alone would have left it, and the cluster goes on from there.
 */
final class BootstrapObjects implements FirstData {

  private final ClusterApi api;
  private final ClusterRequest request;
  private final OperatorImage image;
  private final Map<Integer, PersistentVolumeClaim> claims;
  private final Instant now;
  private Optional<Pod> observedPod = Optional.empty();

  /** Takes the claims of all members, by their ordinals. */
  BootstrapObjects(
      ClusterApi api,
      ClusterRequest request,
      OperatorImage image,
      Map<Integer, PersistentVolumeClaim> claims,
      Instant now) {
    this.api = api;
    this.request = request;
    this.image = image;
    this.claims = claims;
    this.now = now;
  }

  /** Most new clusters have neither {@code spec.bootstrap} nor claims, and need no request. */
  @Override
  public BootstrapView observe() {
    boolean plain = spec().isEmpty() && claims.isEmpty();
    observedPod = plain ? Optional.empty() : api.task(BootstrapPod.name(api.cluster()));
    return view(observedPod);
  }

  private BootstrapView view(Optional<Pod> pod) {
    List<String> withData =
        claims.values().stream()
            .filter(claim -> mayHaveData(claim, pod))
            .map(claim -> claim.getMetadata().getName())
            .toList();
    ClaimState state = target().map(claim -> state(claim, pod)).orElse(ClaimState.MISSING);
    return new BootstrapView(
        spec().map(BootstrapObjects::source),
        new BootstrapView.Claim(claimName(), state),
        withData,
        pod.map(this::view),
        Finding.Type.BOOTSTRAPPED.reasonIn(api.cluster()));
  }

  private BootstrapView.Pod view(Pod pod) {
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

  @Override
  public void perform(BootstrapAct act) {
    Runnable change =
        switch (act) {
          case CREATE_CLAIM -> () -> ReservedClaim.create(api, claimName());
          case RESERVE_CLAIM -> () -> ReservedClaim.reserve(api, target().orElseThrow());
          case DELETE_CLAIM -> () -> api.deleteIfUnchanged(target().orElseThrow());
          case MARK_RESTORED -> () -> markAll(observedPod.orElseThrow());
          case CREATE_POD -> () -> beginTry(target().orElseThrow());
          case DELETE_POD -> () -> delete(observedPod.orElseThrow());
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
    api.launch(pod);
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
