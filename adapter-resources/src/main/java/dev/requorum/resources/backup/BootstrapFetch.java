package dev.requorum.resources.backup;

import com.google.common.base.Strings;
import dev.requorum.fabric8.backup.BackupPodSettings;
import dev.requorum.fabric8.backup.ScratchSpace;
import dev.requorum.fabric8.backup.SnapshotFetch;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.ClaimRoom;
import dev.requorum.ports.task.Moment;
import dev.requorum.resources.api.BootstrapSpec;
import dev.requorum.resources.api.EncryptionSpec;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdClusterSpec;
import dev.requorum.resources.objects.OperatorImage;
import dev.requorum.resources.validation.BackupAsked;
import dev.requorum.resources.validation.TaskPodsAsked;
import dev.requorum.resources.validation.Times;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets the pod of a bootstrap fetch what {@code spec.bootstrap} names before its container starts.
 *
 * @param image the operator's
 */
public record BootstrapFetch(ApiServer api, String image) implements OperatorImage.Fetching {

  @Override
  public PodSpec addTo(PodSpec restore, EtcdCluster cluster, ClaimRoom room) {
    BackupPodSettings.Scratch scratch = ManifestBackups.scratch(cluster);
    Optional<Moment> upTo =
        Optional.ofNullable(cluster.getSpec().bootstrap.backup)
            .filter(from -> from.before == null)
            .map(BootstrapFetch::moment);
    boolean expectsLog =
        upTo.filter(
                one ->
                    !one.equals(Moment.LATEST)
                        || BackupAsked.by(cluster).flatMap(BackupAsked::logEvery).isPresent())
            .isPresent();
    return new ScratchSpace(api, cluster.ref(), scratch, TaskPodsAsked.by(cluster).metadata())
        .provide(
            fetching(
                new SnapshotFetch(
                    image, restore, Optional.of(room), keySecrets(cluster.getSpec()), upTo),
                cluster),
            scratch.largestDatabase() * (expectsLog ? 2 : 1));
  }

  private static Moment moment(BootstrapSpec.FromBackup from) {
    return new Moment(
        Optional.ofNullable(from.at).flatMap(Times::instant),
        from.revision == null ? OptionalLong.empty() : OptionalLong.of(from.revision));
  }

  private static List<String> keySecrets(EtcdClusterSpec spec) {
    BootstrapSpec source = spec.bootstrap;
    return Stream.of(
            Optional.ofNullable(source.backup).map(from -> from.encryption),
            Optional.ofNullable(source.snapshot).map(from -> from.encryption),
            Optional.ofNullable(spec.backup).map(own -> own.encryption))
        .flatMap(given -> given.flatMap(EncryptionSpec::secret).stream())
        .toList();
  }

  /** Copies of volumes need nothing: they are on the claim already. */
  private static PodSpec fetching(SnapshotFetch fetch, EtcdCluster cluster) {
    BootstrapSpec source = cluster.getSpec().bootstrap;
    if (source.snapshot != null) {
      return fetch.ofFile(orOwn(source.snapshot.destination, cluster), source.snapshot.file);
    }
    if (source.backup != null) {
      BootstrapSpec.FromBackup from = source.backup;
      String namespace =
          Strings.isNullOrEmpty(from.namespace) ? cluster.namespace() : from.namespace;
      return fetch.ofBackup(
          orOwn(from.destination, cluster),
          new ClusterRef(namespace, from.cluster),
          Optional.ofNullable(from.before).flatMap(Times::instant));
    }
    return source.etcd == null
        ? fetch.restore()
        : fetch.ofEtcd(
            source.etcd.endpoints.get(0),
            Optional.ofNullable(source.etcd.secretRef).map(LocalObjectReference::getName));
  }

  /** Without a destination, a file is where the cluster's own backups are. */
  private static DestinationSpec orOwn(@Nullable DestinationSpec given, EtcdCluster cluster) {
    return given == null ? cluster.getSpec().backup.destination : given;
  }
}
