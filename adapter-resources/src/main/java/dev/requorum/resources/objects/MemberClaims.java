package dev.requorum.resources.objects;

import static dev.requorum.fabric8.objects.ClusterReader.claimName;

import com.google.common.base.Strings;
import dev.requorum.core.bootstrap.Bootstrap;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Phase;
import dev.requorum.resources.objects.Ensured.Refusal;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Brings the members' claims to the size and class in the manifest. No member restarts. */
record MemberClaims(ClusterApi api, Turn turn) {

  /**
   * Has new claims made as the manifest asks, or says why not. If the manifest has changed, the
   * StatefulSet is {@linkplain StatefulSetRenewal renewed}. Then claims that never had a volume are
   * deleted, and the new StatefulSet makes them again.
   */
  Optional<Refusal> correctNewOnes(Instant now) {
    StatefulSet live = isSafe() ? api.statefulSet().orElse(null) : null;
    if (live == null || live.isMarkedForDeletion()) {
      return Optional.empty();
    }
    Optional<StatefulSet> next = ClaimTemplate.corrected(live, api.cluster().getSpec(), now);
    if (next.isEmpty()) {
      deleteUnused(live);
      return Optional.empty();
    }
    Optional<Refusal> shrinking = shrinking(live);
    try {
      if (shrinking.isEmpty()) {
        new StatefulSetRenewal(api).begin(live, next.get(), now);
      }
      return shrinking;
    } catch (NotWrittenException e) {
      return e.result.refusal();
    }
  }

  /** Expands the claims that are too small, or says why one cannot grow. */
  Optional<Refusal> expand() {
    if (!api.cluster().getSpec().hasOwnClaims()) {
      return Optional.empty();
    }
    long bytes = asked().getNumericalAmount().longValue();
    return volumes()
        .filter(volume -> volume.capacity().orElse(bytes) < bytes)
        .flatMap(volume -> expand(api, volume.claim(), asked()).stream())
        .findFirst()
        .map(
            why ->
                new Refusal(
                    Reason.VOLUMES_NOT_EXPANDED,
                    "Only new volumes get %s (volumeSizeRequest). The others cannot grow: %s"
                        .formatted(asked(), why)));
  }

  /** Asks for at least this size. Returns why Kubernetes refuses that, if it does. */
  static Optional<String> expand(ClusterApi api, String name, Quantity size) {
    var claims = api.server().client().persistentVolumeClaims();
    var claim = claims.inNamespace(api.cluster().namespace()).withName(name);
    try {
      PersistentVolumeClaim live = claim.get();
      if (live != null && ClaimTemplate.size(live).compareTo(size) < 0) {
        String patch = "{\"spec\": {\"resources\": {\"requests\": {\"storage\": \"%s\"}}}}";
        claim.patch(PatchContext.of(PatchType.JSON_MERGE), patch.formatted(size));
      }
      return Optional.empty();
    } catch (KubernetesClientException e) {
      if (e.getCode() != 403 && e.getCode() != 422) {
        throw new PortFailure("expand claim " + name, e);
      }
      return Optional.of(ApiFailure.inWords(e));
    }
  }

  /**
   * A larger size can be taken back if a volume still has the former one. Otherwise new members
   * would get less room than all others, whose volumes cannot shrink.
   */
  private Optional<Refusal> shrinking(StatefulSet live) {
    if (ClaimTemplate.size(StatefulSets.claimTemplate(live).orElseThrow()).compareTo(asked())
        <= 0) {
      return Optional.empty();
    }
    String why =
        "spec.storageSpec.volumeSizeRequest must be %s or more, because no volume can shrink";
    return api.claimsWithData().values().stream()
        .map(ClaimTemplate::size)
        .min(Quantity::compareTo)
        .filter(smallest -> smallest.compareTo(asked()) > 0)
        .map(smallest -> new Refusal(Reason.INVALID_SPEC, why.formatted(smallest)));
  }

  /**
   * Deletes claims that the StatefulSet would make in another way now, and in the next round the
   * pods that waited for them. None of these pods ever ran.
   */
  private void deleteUnused(StatefulSet live) {
    volumes()
        .filter(volume -> !volume.bound())
        .flatMap(volume -> api.find(PersistentVolumeClaim.class, volume.claim()).stream())
        .filter(claim -> Ownership.isLabelled(api.cluster(), claim) && !hadVolume(claim))
        .filter(claim -> !ClaimTemplate.isOf(live, claim))
        .forEach(api::deleteIfUnchanged);
    WorkloadView seen = turn.observation().workload();
    seen.pods().value().orElseGet(List::of).stream()
        .filter(pod -> pod.node().isEmpty() && !pod.terminating())
        .filter(pod -> seen.volumes().isKnown() && seen.volume(pod.name()).isEmpty())
        .filter(pod -> api.find(PersistentVolumeClaim.class, claimName(pod.name())).isEmpty())
        .flatMap(pod -> api.find(Pod.class, pod.name()).stream())
        .filter(
            pod -> pod.getSpec().getNodeName() == null && Ownership.isLabelled(api.cluster(), pod))
        .forEach(api::deleteIfUnchanged);
  }

  /** With a quorum and outside of a rebuild, or before there ever was a quorum. */
  private boolean isSafe() {
    boolean serves =
        turn.assessment().verdict() == Verdict.QUORATE
            && turn.record().ongoing().filter(now -> now.phase() != Phase.SCALING_OUT).isEmpty();
    var seen = turn.observation().workload().statefulSet().value().flatMap(found -> found);
    return (serves || !Bootstrap.hasLived(turn.record()))
        && seen.filter(set -> !set.armed() && set.storage() == Storage.CLAIM_PER_MEMBER)
            .isPresent();
  }

  private Stream<VolumeView> volumes() {
    return turn.observation().workload().volumes().value().orElseGet(List::of).stream()
        .filter(volume -> !volume.terminating());
  }

  private Quantity asked() {
    return api.cluster().getSpec().storageSpec.volumeSizeRequest;
  }

  static boolean mayHaveData(PersistentVolumeClaim claim) {
    return hadVolume(claim) && !ReservedClaim.is(claim);
  }

  /**
   * Kubernetes never removes the name of the volume that a claim was bound to. One that is made
   * from a snapshot gets its volume when a pod needs it.
   */
  private static boolean hadVolume(PersistentVolumeClaim claim) {
    return !Strings.isNullOrEmpty(claim.getSpec().getVolumeName())
        || claim.getSpec().getDataSource() != null
        || claim.getSpec().getDataSourceRef() != null;
  }
}
