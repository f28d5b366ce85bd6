package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.fabric8.spec.ValidationRules;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.util.List;

/** {@code spec.bootstrap} of an EtcdCluster. */
@ValidationRule(
    value =
        ValidationRules.UNCHANGED
            + "[has(self.backup), has(self.snapshot), has(self.etcd), has(self.volumes), has(self.join)].filter(given,"
            + " given).size() == 1",
    optionalOldSelf = true,
    message = "spec.bootstrap must have exactly one of backup, snapshot, etcd, volumes and join")
public class BootstrapSpec implements SparseJson {

  @JsonPropertyDescription("The newest backup of a cluster.")
  public FromBackup backup;

  @JsonPropertyDescription("A snapshot that somebody made, such as with etcdctl.")
  public FromSnapshot snapshot;

  @JsonPropertyDescription("An etcd that runs.")
  public FromEtcd etcd;

  @JsonPropertyDescription(
      "The data on the claims of this cluster, which are copies of another one's.")
  public FromVolumes volumes;

  @JsonPropertyDescription(
      "An etcd that runs, and keeps serving. The members join it, and take the place of its own.")
  public Join join;

  @ValidationRule(
      value =
          ValidationRules.UNCHANGED
              + "[has(self.before), has(self.at), has(self.revision)].filter(given, given).size() <= 1",
      optionalOldSelf = true,
      message = FromBackup.ONE_MOMENT)
  public static class FromBackup implements SparseJson {
    public static final String ONE_MOMENT =
        "spec.bootstrap.backup must have only one of before, at and revision";
    public static final String INVALID_REVISION =
        "spec.bootstrap.backup.revision must be 1 or more, such as 4711";

    @JsonPropertyDescription("The name of the cluster that was backed up.")
    @Required
    @Size(min = 1, max = 50)
    public String cluster;

    @JsonPropertyDescription("Its namespace. The default is that of this cluster.")
    @Size(max = 63)
    public String namespace;

    @JsonPropertyDescription(
        "A time such as 2026-12-23T09:00:00Z. Backups that were taken later do not count.")
    @Size(max = 64)
    @ValidationRule(
        value = ValidationRules.UNCHANGED + "self.matches('" + TimeForms.PATTERN + "')",
        optionalOldSelf = true,
        message =
            "spec.bootstrap.backup.before must be a time such as 2026-12-23T09:00:00Z"
                + TimeForms.HINT)
    public String before;

    @JsonPropertyDescription(
        "A time such as 2026-12-23T09:14:07Z. The continuous log is replayed up to it.")
    @Size(max = 64)
    @ValidationRule(
        value = ValidationRules.UNCHANGED + "self.matches('" + TimeForms.PATTERN + "')",
        optionalOldSelf = true,
        message =
            "spec.bootstrap.backup.at must be a time such as 2026-12-23T09:14:07Z" + TimeForms.HINT)
    public String at;

    @JsonPropertyDescription("The continuous log is replayed up to this revision.")
    @ValidationRule(
        value = ValidationRules.UNCHANGED + "self >= 1",
        optionalOldSelf = true,
        message = INVALID_REVISION)
    public Long revision;

    @JsonPropertyDescription(
        "Whether the cluster starts empty if the destination has no file of that cluster at all."
            + " The default is false.")
    public Boolean emptyIfNone;

    @JsonPropertyDescription("Where it is. The default is spec.backup.destination.")
    public DestinationSpec destination;

    @JsonPropertyDescription("Its key, if that is not in the Secret of spec.backup.encryption.")
    public EncryptionSpec encryption;
  }

  public static class FromSnapshot implements SparseJson {

    @JsonPropertyDescription(
        "Its path in the destination. It may be packed with gzip, zstd, zip or tar.")
    @Required
    @Size(min = 1, max = 1024)
    public String file;

    @JsonPropertyDescription("Where it is. The default is spec.backup.destination.")
    public DestinationSpec destination;

    @JsonPropertyDescription("Its key, if that is not in the Secret of spec.backup.encryption.")
    public EncryptionSpec encryption;
  }

  public static class FromEtcd implements SparseJson {

    @JsonPropertyDescription("The client URL of one member, such as http://old-etcd:2379.")
    @Required
    @Size(min = 1, max = 1)
    @ValidationRule(
        value =
            ValidationRules.UNCHANGED + "self.all(url, url.matches('^https?://[^[:space:],]+$'))",
        optionalOldSelf = true,
        message = "spec.bootstrap.etcd.endpoints must have one URL, such as http://old-etcd:2379")
    public List<@Size(max = 512) String> endpoints;

    @JsonPropertyDescription(
        "A Secret with ETCDCTL_USER and ETCDCTL_PASSWORD, or with tls.crt, tls.key and ca.crt for an"
            + " https URL.")
    public LocalObjectReference secretRef;
  }

  public static class FromVolumes implements SparseJson {

    @JsonPropertyDescription("The ordinal of the member whose copy is used. The default is 0.")
    public Integer ordinal;
  }

  public static class Join implements SparseJson {
    /** In RE2 and Java. */
    public static final String URL = "^https?://[a-zA-Z0-9.-]+:[0-9]{1,5}$";

    public static final String INVALID_ENDPOINTS =
        "spec.bootstrap.join.endpoints must have URLs with a host and a port, such as http://etcd.shop.svc:2379";

    @JsonPropertyDescription("Client URLs of that etcd, such as http://etcd.shop.svc:2379.")
    @Required
    @Size(min = 1, max = 9)
    @ValidationRule(
        value = ValidationRules.UNCHANGED + "self.all(url, url.matches('" + URL + "'))",
        optionalOldSelf = true,
        message = INVALID_ENDPOINTS)
    public List<@Size(max = 512) String> endpoints;

    @JsonPropertyDescription(
        "A Secret with the password of root in ETCDCTL_PASSWORD, password or etcd-root-password. ETCDCTL_USER or username names another user with the role root.")
    public LocalObjectReference secretRef;

    @JsonPropertyDescription(
        "Whether the new members leave that etcd again. It has no effect after the last old member has left.")
    public Boolean goBack;
  }
}
