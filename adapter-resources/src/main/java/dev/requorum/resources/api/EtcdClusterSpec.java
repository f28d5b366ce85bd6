package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.util.List;

/** {@code spec} of an EtcdCluster. */
@ValidationRule(
    value = "has(self.storageSpec) == has(oldSelf.storageSpec)",
    message =
        "spec.storageSpec is immutable: it can be neither added to nor removed from an existing"
            + " cluster, because the members would start with empty disks")
@ValidationRule(
    value = "has(self.tls) || !has(oldSelf.tls)",
    message =
        "spec.tls cannot be removed from an existing cluster: create a new cluster and copy the data")
@ValidationRule(
    value =
        EtcdClusterSpec.SAME_ETCD
            + "!has(self.etcdOptions) || !self.etcdOptions.exists(o, o.matches('"
            + EtcdClusterSpec.GONE_IN_3_6
            + "'))"
            + " || int(self.version.split('.')[1]) < 6",
    optionalOldSelf = true,
    message =
        "spec.etcdOptions must not set --enable-v2, --experimental-enable-v2v3 or"
            + " --v2-deprecation=not-yet: etcd 3.6 does not have them. Remove them, if"
            + " \"etcdutl check v2store\" finds no data of the v2 API")
@ValidationRule(
    value =
        EtcdClusterSpec.SAME_ETCD
            + "!has(self.etcdOptions) || !self.etcdOptions.exists(o, o.matches('"
            + EtcdClusterSpec.GONE_IN_3_7
            + "'))"
            + " || int(self.version.split('.')[1]) < 7",
    optionalOldSelf = true,
    message =
        "spec.etcdOptions must not set options that begin with --experimental-: etcd 3.7 does not"
            + " have them. Use the new name, such as --corrupt-check-time, or a feature gate, such"
            + " as --feature-gates=InitialCorruptCheck=true")
@ValidationRule(
    value =
        EtcdClusterSpec.SAME_ETCD
            + "!has(self.etcdOptions) || !self.etcdOptions.exists(o, o.matches('"
            + EtcdClusterSpec.GONE_IN_3_8
            + "'))"
            + " || int(self.version.split('.')[1]) < 8",
    optionalOldSelf = true,
    message =
        "spec.etcdOptions must not set --max-snapshots or --v2-deprecation: etcd 3.8 does not"
            + " have them. Remove them")
@ValidationRule(
    value =
        EtcdClusterSpec.SAME_OPTIONS
            + " && has(oldSelf.value().tls) || !has(self.tls) || !has(self.etcdOptions) ||"
            + " !self.etcdOptions.exists(o, o.matches('^--?listen-metrics-urls'))",
    optionalOldSelf = true,
    message =
        "spec.etcdOptions must not set --listen-metrics-urls together with spec.tls: the operator"
            + " sets it to port 2381")
@ValidationRule(
    value =
        "oldSelf.hasValue() && has(oldSelf.value().bootstrap) || !has(self.bootstrap) ||"
            + " has(self.storageSpec) && (!has(self.storageSpec.accessModes) ||"
            + " self.storageSpec.accessModes != 'ReadWriteMany')",
    optionalOldSelf = true,
    message =
        "spec.bootstrap needs a spec.storageSpec with a claim for each member, such as"
            + " {volumeSizeRequest: 5Gi}")
@ValidationRule(
    value =
        EtcdClusterSpec.SAME_BOOTSTRAP
            + "has(self.backup) || !has(self.bootstrap) || !has(self.bootstrap.backup) ||"
            + " has(self.bootstrap.backup.destination)",
    optionalOldSelf = true,
    message =
        "spec.bootstrap.backup.destination is required without spec.backup, such as"
            + " {provider: volume, volume: {claimName: backups}}")
@ValidationRule(
    value =
        EtcdClusterSpec.SAME_BOOTSTRAP
            + "has(self.backup) || !has(self.bootstrap) || !has(self.bootstrap.snapshot) ||"
            + " has(self.bootstrap.snapshot.destination)",
    optionalOldSelf = true,
    message =
        "spec.bootstrap.snapshot.destination is required without spec.backup, such as"
            + " {provider: volume, volume: {claimName: backups}}")
@ValidationRule(
    value = "has(self.auth) || !has(oldSelf.auth)",
    message =
        "spec.auth cannot be removed from an existing cluster: set spec.auth.enabled to false")
@ValidationRule(
    value =
        EtcdClusterSpec.SAME_OPTIONS
            + " && has(oldSelf.value().compaction) || !has(self.compaction) || !has(self.etcdOptions) || !self.etcdOptions.exists(o, o.matches('"
            + CompactionSpec.OPTION
            + "'))",
    optionalOldSelf = true,
    message = CompactionSpec.NO_OPTIONS)
@ValidationRule(
    value =
        "!has(self.auth) || "
            + EtcdClusterSpec.SAME_OPTIONS
            + " && has(oldSelf.value().auth) && self.auth == oldSelf.value().auth || has(self.tls) && (!has(self.auth.clientCertificates) || self.auth.clientCertificates) || !has(self.etcdOptions) || !self.etcdOptions.exists(o, o.matches('"
            + AuthSpec.TOKEN_OPTION
            + "'))",
    optionalOldSelf = true,
    message = AuthSpec.NO_TOKEN_OPTION)
public class EtcdClusterSpec implements SparseJson {

  /** The largest sensible number of members. */
  public static final int LARGEST = 9;

  /** Matches options that the operator sets itself, or that undo what it sets; in RE2 and Java. */
  private static final String OWNED_OPTION =
      "^--?(name|data-dir|wal-dir|config-file|initial-[a-z-]+|listen-peer-urls|listen-client-urls"
          + "|listen-client-http-urls|advertise-[a-z-]+|force-new-cluster[a-z-]*|discovery[a-z-]*"
          + "|strict-reconfig-check|proxy[a-z-]*|cert-file|key-file|client-[a-z-]+|trusted-ca-file"
          + "|auto-tls|peer-[a-z-]+|self-signed-cert-validity)([= ].*)?$";

  /** Like {@link Cel#UNCHANGED}, for the fields of a rule. So other fields can still change. */
  static final String SAME_OPTIONS =
      "oldSelf.hasValue() && has(self.etcdOptions) && has(oldSelf.value().etcdOptions) &&"
          + " self.etcdOptions == oldSelf.value().etcdOptions";

  static final String SAME_ETCD = SAME_OPTIONS + " && self.version == oldSelf.value().version || ";

  static final String SAME_BOOTSTRAP =
      "oldSelf.hasValue() && !has(oldSelf.value().backup) && has(self.bootstrap) &&"
          + " has(oldSelf.value().bootstrap) && self.bootstrap == oldSelf.value().bootstrap || ";

  static final String GONE_IN_3_6 =
      "^-*((enable-v2|experimental-enable-v2v3)([= ].*)?|v2-deprecation=not-yet)$";
  static final String GONE_IN_3_7 = "^-*experimental-.";
  static final String GONE_IN_3_8 = "^-*(max-snapshots|v2-deprecation)([= ].*)?$";

  @JsonPropertyDescription("The number of voting members.")
  @Required
  @Min(1)
  @Max(LARGEST)
  @SpecReplicas
  public Integer size;

  @JsonPropertyDescription(
      "The version of etcd, which is also the tag of the image, such as v3.6.16.")
  @Required
  @Pattern("^v?3\\.[0-9]{1,3}\\.[0-9]{1,3}(-[0-9A-Za-z.-]{1,40})?$")
  @Size(max = 64)
  @ValidationRule(
      value = "!self.matches('^v?3[.]([0-4][.]|5[.]([0-9]|10)(-.*)?$)')",
      message = "spec.version must be 3.5.11 or newer")
  public String version;

  @JsonPropertyDescription("The image without its tag. The default is a setting of the operator.")
  @Pattern("^[a-zA-Z0-9][a-zA-Z0-9._:/-]{0,250}$")
  public String imageRegistry;

  @JsonPropertyDescription(
      "Where the members keep their data. Without it they keep it in their pods, and a lost"
          + " quorum cannot be recovered.")
  public StorageSpec storageSpec;

  @JsonPropertyDescription(
      "More command-line options of etcd. Options that the operator sets itself are refused.")
  @Size(max = 64)
  @ValidationRule(
      value = "!self.exists(o, o.matches('" + OWNED_OPTION + "'))",
      message = "spec.etcdOptions names an option that the operator sets itself",
      messageExpression =
          "'spec.etcdOptions must not set ' + self.filter(o, o.matches('"
              + OWNED_OPTION
              + "'))[0] + ': the operator sets it itself'")
  public List<@Size(max = 1024) String> etcdOptions;

  @JsonPropertyDescription("Settings of the pods of the members.")
  public PodTemplate podTemplate;

  @JsonPropertyDescription(
      "Settings of the pods that run once: to back up, list, restore, copy, check or remove data.")
  public TaskPodsSpec taskPods;

  @JsonPropertyDescription(
      "Serve clients and peers over TLS, and demand certificates from both. It can be added to an"
          + " existing cluster, but not removed.")
  public TlsSpec tls;

  @JsonPropertyDescription(
      "Turns on etcd's authentication, and says who may have EtcdUsers. It can be added to an existing cluster, but not removed.")
  public AuthSpec auth;

  @JsonPropertyDescription("Settings of the Service <name>-client.")
  public ClientServiceSpec clientService;

  @JsonPropertyDescription(
      "Creates the NetworkPolicy <name>-members, which limits who can connect to the members.")
  public NetworkPolicySpec networkPolicy;

  @JsonPropertyDescription(
      "How much history etcd keeps. Without it, all is kept until a client compacts.")
  public CompactionSpec compaction;

  @JsonPropertyDescription("When and how a lost quorum is recovered.")
  @Default("{}")
  public RecoverySpec recovery;

  @JsonPropertyDescription(
      "The data that a new cluster starts with. It counts only while no member has data, so it can"
          + " stay in the manifest.")
  public BootstrapSpec bootstrap;

  @JsonPropertyDescription("Backups of the data, each proven by restoring it.")
  public BackupSpec backup;

  @JsonPropertyDescription("When the operator may give free space in the databases back.")
  public UpkeepSpec upkeep;

  @JsonPropertyDescription(
      "Neither change nor recover the cluster. Its status, backups and certificates are still kept up.")
  public Boolean paused;

  public static boolean isOwned(String option) {
    return option.matches("(?s)" + OWNED_OPTION);
  }

  /** {@code podTemplate.spec}, or an empty one. */
  public PodTemplate.Spec pods() {
    return podTemplate == null || podTemplate.spec == null
        ? new PodTemplate.Spec()
        : podTemplate.spec;
  }

  /** Whether each member has a claim of its own. */
  public boolean hasOwnClaims() {
    return storageSpec != null && !StorageSpec.READ_WRITE_MANY.equals(storageSpec.accessModes);
  }

  /** Whether members are to demand a certificate from their clients. */
  public boolean demandsCertificates() {
    return tls != null && (auth == null || !Boolean.FALSE.equals(auth.clientCertificates));
  }

  /** Whether the operator has to log in with a token, because it cannot with a certificate. */
  public boolean needsTokens() {
    return auth != null && !demandsCertificates();
  }

  public boolean asksForAuthentication() {
    return auth != null && !Boolean.FALSE.equals(auth.enabled);
  }

  /**
   * Whether members serve no HTTP gateway. It would refuse each certificate with a common name, and
   * give all others the rights of the member's own certificate.
   */
  public boolean closesGateway() {
    return asksForAuthentication() && demandsCertificates();
  }
}
