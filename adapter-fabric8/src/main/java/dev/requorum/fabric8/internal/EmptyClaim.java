package dev.requorum.fabric8.internal;

import dev.requorum.fabric8.InitialClusterData;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.fabric8.objects.Volumes;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.VolumeMarks;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Optional;

/** Deletes the claim of a member only if nothing in Kubernetes suggests that it has data. */
public record EmptyClaim(ClusterReader objects, String member) {

  /** See {@link dev.requorum.ports.kubernetes.Restoration#discardEmptyVolume}. */
  public Outcome discard(StatefulSetView seen, String uid) {
    PersistentVolumeClaim claim = objects.claimOf(member).orElse(null);
    if (claim == null || !claim.getMetadata().getUid().equals(uid)) {
      return Outcome.done();
    }
    Optional<String> doubt = whyItMayHaveData(claim).or(() -> whyEtcdMayStart(seen));
    if (doubt.isPresent()) {
      return Outcome.refused(
          "%s is not deleted: %s".formatted(objects.describeClaim(member), doubt.get()));
    }
    Outcome kept =
        Volumes.retain(objects.api(), Volumes.boundTo(claim).flatMap(objects::persistentVolume));
    // A rebuild marks the claim before it starts a member on it, which changes the claim.
    return kept.isDone() ? objects.api().deleteUnchanged(claim) : kept;
  }

  static Optional<String> whyItMayHaveData(PersistentVolumeClaim claim) {
    if (!ClaimAnnotations.of(claim).equals(VolumeMarks.none())) {
      return Optional.of("its annotations say that it has data");
    }
    if (claim.getSpec().getDataSource() != null || claim.getSpec().getDataSourceRef() != null) {
      return Optional.of("it has a data source");
    }
    Optional<String> firstClaim = Volumes.boundTo(claim).flatMap(PersistentVolumeView::firstClaim);
    return firstClaim.equals(Optional.of(claim.getMetadata().getUid()))
        ? Optional.empty()
        : Optional.of("its volume was not provisioned for it");
  }

  private Optional<String> whyEtcdMayStart(StatefulSetView seen) {
    StatefulSet set = objects.statefulSet().orElse(null);
    if (set == null || !seen.isStill(StatefulSets.view(set))) {
      return Optional.of("the StatefulSet was changed meanwhile");
    }
    boolean sealed =
        objects
            .initialCluster()
            .map(InitialClusterData::parse)
            .filter(InitialCluster::isSealed)
            .isPresent();
    return sealed ? objects.running(set, member) : Optional.of("the membership is not sealed");
  }
}
