package dev.requorum.resources.validation;

import static java.util.Objects.requireNonNullElse;

import com.google.common.base.Strings;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.resources.api.AuthSpec;
import dev.requorum.resources.api.BootstrapSpec;
import dev.requorum.resources.api.CompactionSpec;
import dev.requorum.resources.api.EncryptionSpec;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdClusterSpec;
import dev.requorum.resources.api.NetworkPolicySpec;
import dev.requorum.resources.api.StorageSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the fields that the operator uses as they are given. The CustomResourceDefinition
 * has most of them too, but the installed one may be that of etcd-operator.
 */
record SpecRules(Objections objections) {

  private static final Quantity SMALLEST_VOLUME = new Quantity("1Mi");

  static boolean hasSize(EtcdClusterSpec spec) {
    return spec.size != null && spec.size >= 1 && spec.size <= EtcdClusterSpec.LARGEST;
  }

  void check(EtcdCluster cluster) {
    EtcdClusterSpec spec = cluster.getSpec();
    objections.require(
        hasSize(spec),
        "spec.size must be from 1 to %d, not %s".formatted(EtcdClusterSpec.LARGEST, spec.size));
    EtcdRelease version = EtcdRelease.parse(Strings.nullToEmpty(spec.version)).orElse(null);
    if (version == null || version.major() != 3) {
      objections.add("spec.version must be a version of etcd such as v3.6.16, not " + spec.version);
      return;
    }
    objections.require(
        version.atLeast(3, 5, 11), // the first one with /readyz
        "spec.version must be 3.5.11 or newer, not " + version);
    List<String> options = requireNonNullElse(spec.etcdOptions, List.of());
    String owned = String.join(", ", options.stream().filter(EtcdClusterSpec::isOwned).toList());
    objections.require(
        owned.isEmpty(),
        "spec.etcdOptions must not set %s: the operator sets it itself".formatted(owned));
    options.forEach(option -> RemovedOptions.refusal(option, version).ifPresent(objections::add));
    TlsAsked.by(cluster).flatMap(TlsAsked::refusal).ifPresent(objections::add);
    cluster
        .annotation(EtcdCluster.ROTATE_SECRETS)
        .ifPresent(
            text ->
                objections.time(
                    "metadata.annotations[%s]".formatted(EtcdCluster.ROTATE_SECRETS),
                    text,
                    "2026-12-21T03:00:00Z"));
    objections.require(
        spec.tls == null || options.stream().noneMatch(o -> o.matches("--?listen-metrics-urls.*")),
        "spec.etcdOptions must not set --listen-metrics-urls together with spec.tls: the operator"
            + " sets it to port 2381");
    objections.require(
        !spec.needsTokens() || options.stream().noneMatch(o -> o.matches(AuthSpec.TOKEN_OPTION)),
        AuthSpec.NO_TOKEN_OPTION);
    if (spec.compaction != null) {
      compaction(spec.compaction, options);
    }
    if (spec.storageSpec != null) {
      storage(spec.storageSpec);
    }
    new PodTemplateRules(objections).check(spec.pods());
    if (spec.networkPolicy != null) {
      sources("spec.networkPolicy.clients", spec.networkPolicy.clients);
      sources("spec.networkPolicy.metrics", spec.networkPolicy.metrics);
    }
    TaskPodsAsked.by(cluster).refusal().ifPresent(objections::add);
    BackupAsked.by(cluster).flatMap(BackupAsked::refusal).ifPresent(objections::add);
    if (spec.bootstrap != null) {
      bootstrap(spec, spec.bootstrap);
    }
  }

  private void compaction(CompactionSpec given, List<String> options) {
    objections.require((given.keep == null) != (given.revisions == null), CompactionSpec.ONE_OF);
    if (given.keep != null) {
      objections.duration("spec.compaction.keep", given.keep, "1s", "720h", "1h");
    }
    objections.require(
        options.stream().noneMatch(o -> o.matches(CompactionSpec.OPTION)),
        CompactionSpec.NO_OPTIONS);
  }

  private void sources(String path, @Nullable List<NetworkPolicyPeer> given) {
    objections.require(
        given == null
            || given.stream()
                .allMatch(
                    one ->
                        (one.getIpBlock() != null)
                            != (one.getPodSelector() != null
                                || one.getNamespaceSelector() != null)),
        path + NetworkPolicySpec.SOURCES);
  }

  private void storage(StorageSpec given) {
    String mode = given.accessModes;
    boolean shared = StorageSpec.READ_WRITE_MANY.equals(mode);
    objections.require(
        mode == null || shared || mode.equals("ReadWriteOnce"),
        "spec.storageSpec.accessModes must be ReadWriteOnce or ReadWriteMany, not " + mode);
    objections.require(
        !shared || !Strings.nullToEmpty(given.pvcName).isBlank(),
        "spec.storageSpec.pvcName is required where accessModes is ReadWriteMany");
    Quantity size = given.volumeSizeRequest;
    if (size == null || size.compareTo(SMALLEST_VOLUME) < 0) {
      objections.add("spec.storageSpec.volumeSizeRequest must be at least 1Mi, not " + size);
    } else if (given.volumeSizeLimit != null && given.volumeSizeLimit.compareTo(size) < 0) {
      objections.add("spec.storageSpec.volumeSizeLimit must not be smaller than volumeSizeRequest");
    }
  }

  private void bootstrap(EtcdClusterSpec spec, BootstrapSpec given) {
    Stream<Object> sources =
        Stream.of(given.backup, given.snapshot, given.etcd, given.volumes, given.join);
    objections.require(
        sources.filter(Objects::nonNull).count() == 1,
        "spec.bootstrap must have exactly one of backup, snapshot, etcd, volumes and join");
    objections.require(
        spec.hasOwnClaims(),
        "spec.bootstrap needs a spec.storageSpec with a claim for each member");
    // spec.backup has the default destination
    if (given.backup != null && (given.backup.destination != null || spec.backup == null)) {
      destination("spec.bootstrap.backup.destination", given.backup.destination);
    }
    if (given.snapshot != null && (given.snapshot.destination != null || spec.backup == null)) {
      destination("spec.bootstrap.snapshot.destination", given.snapshot.destination);
    }
    if (given.backup != null) {
      moment(given.backup);
    }
    encryption("spec.bootstrap.backup", given.backup == null ? null : given.backup.encryption);
    encryption(
        "spec.bootstrap.snapshot", given.snapshot == null ? null : given.snapshot.encryption);
    if (given.join != null) {
      List<String> urls = requireNonNullElse(given.join.endpoints, List.of());
      objections.require(
          !urls.isEmpty() && urls.stream().allMatch(url -> url.matches(BootstrapSpec.Join.URL)),
          BootstrapSpec.Join.INVALID_ENDPOINTS);
    }
    if (given.etcd != null) {
      List<String> urls = requireNonNullElse(given.etcd.endpoints, List.of());
      objections.require(
          urls.size() == 1 && Strings.nullToEmpty(urls.get(0)).matches("https?://[^\\s,]+"),
          "spec.bootstrap.etcd.endpoints must have one URL, such as http://old-etcd:2379");
    }
  }

  private void moment(BootstrapSpec.FromBackup given) {
    objections.require(
        Stream.<Object>of(given.before, given.at, given.revision).filter(Objects::nonNull).count()
            <= 1,
        BootstrapSpec.FromBackup.ONE_MOMENT);
    if (given.before != null) {
      objections.time("spec.bootstrap.backup.before", given.before, "2026-12-23T09:00:00Z");
    }
    if (given.at != null) {
      objections.time("spec.bootstrap.backup.at", given.at, "2026-12-23T09:14:07Z");
    }
    objections.require(
        given.revision == null || given.revision >= 1, BootstrapSpec.FromBackup.INVALID_REVISION);
  }

  void encryption(String parent, @Nullable EncryptionSpec given) {
    objections.require(
        given == null || given.secret().isPresent(), parent + "." + EncryptionSpec.NO_SECRET);
  }

  void destination(String path, @Nullable DestinationSpec given) {
    if (given == null || given.provider == null) {
      String example = "{provider: s3, s3: {bucket: etcd-backups, region: eu-central-1}}";
      objections.add(path + " is required, such as " + example);
      return;
    }
    switch (given.provider) {
      case DestinationSpec.S3 -> required(path + ".s3.bucket", given.s3, s3 -> s3.bucket);
      case DestinationSpec.GCS -> required(path + ".gcs.bucket", given.gcs, gcs -> gcs.bucket);
      case DestinationSpec.AZURE -> {
        required(path + ".azure.container", given.azure, azure -> azure.container);
        required(path + ".azure.account", given.azure, azure -> azure.account);
      }
      case DestinationSpec.VOLUME -> {
        required(path + ".volume.claimName", given.volume, volume -> volume.claimName);
        return;
      }
      default ->
          objections.add(
              "%s.provider must be s3, gcs, azure or volume, not \"%s\""
                  .formatted(path, given.provider));
    }
    // without either, the pod would try the identity of its node
    boolean keys = given.secretRef != null && !Strings.isNullOrEmpty(given.secretRef.getName());
    objections.require(
        keys || !Strings.isNullOrEmpty(given.serviceAccountName),
        path
            + " needs secretRef, such as {name: s3}, or the serviceAccountName of an identity that"
            + " may use the bucket");
  }

  private <T> void required(String path, @Nullable T parent, Function<T, String> field) {
    objections.require(
        parent != null && !Strings.isNullOrEmpty(field.apply(parent)), path + " is required");
  }
}
