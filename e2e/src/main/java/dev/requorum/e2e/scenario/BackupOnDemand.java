package dev.requorum.e2e.scenario;

import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.operator.api.EtcdBackup;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;

/** Backs up a cluster with an EtcdBackup. */
public record BackupOnDemand(TestCluster cluster) {
  /** The fields of a cluster that is backed up to a claim, and only on demand. */
  public static final String TO_CLAIM =
      "backup: {every: 30d, destination: {provider: volume, volume: {claimName: backups}}}";

  private static final String CLAIM =
      """
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: backups}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
      """;
  private static final String BACKUP =
      """
      apiVersion: operator.etcd.io/v1alpha1
      kind: EtcdBackup
      metadata: {name: %1$s}
      spec: {clusterRef: %1$s}
      """;

  /** Gives the cluster a claim for its backups, and {@link #make makes} one. */
  public long makeOnClaim() {
    cluster.site().apply(cluster.namespace(), CLAIM);
    cluster.change(TO_CLAIM);
    return make();
  }

  /** Makes a backup, waits until the cluster counts as backed up, and returns its revision. */
  public long make() {
    long revision = request("Succeeded").stored.revision;
    cluster.awaitCondition("BackedUp", "True");
    return revision;
  }

  /** Creates the EtcdBackup, and waits for this phase of it. */
  public EtcdBackup.Status request(String phase) {
    cluster.await("the operator has read the spec", () -> cluster.status().backup != null);
    cluster.site().apply(cluster.namespace(), BACKUP.formatted(cluster.name()));
    var backup = cluster.client().resources(EtcdBackup.class).withName(cluster.name());
    return Await.untilPresent(
        "the EtcdBackup is " + phase,
        TestCluster.LIMIT,
        () -> Optional.ofNullable(backup.get().getStatus()).filter(now -> phase.equals(now.phase)),
        () -> Serialization.asYaml(backup.get()));
  }
}
