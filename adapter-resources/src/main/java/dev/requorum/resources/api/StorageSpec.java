package dev.requorum.resources.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Quantity;

/** {@code spec.storageSpec} of an EtcdCluster. */
@ValidationRule(
    value =
        "(has(self.accessModes) ? self.accessModes : 'ReadWriteOnce') == (has(oldSelf.accessModes)"
            + " ? oldSelf.accessModes : 'ReadWriteOnce')",
    message = "spec.storageSpec.accessModes is immutable")
@ValidationRule(
    value =
        "has(self.pvcName) == has(oldSelf.pvcName) && (!has(self.pvcName) || self.pvcName =="
            + " oldSelf.pvcName)",
    message = "spec.storageSpec.pvcName is immutable")
@ValidationRule(
    value = "quantity(string(self.volumeSizeRequest)).compareTo(quantity('1Mi')) >= 0",
    message = "spec.storageSpec.volumeSizeRequest must be at least 1Mi")
@ValidationRule(
    value =
        "!has(self.volumeSizeLimit) ||"
            + " quantity(string(self.volumeSizeLimit)).compareTo(quantity(string(self.volumeSizeRequest)))"
            + " >= 0",
    message = "spec.storageSpec.volumeSizeLimit must not be smaller than volumeSizeRequest")
@ValidationRule(
    value =
        "!has(self.accessModes) || self.accessModes != 'ReadWriteMany' || (has(self.pvcName) &&"
            + " self.pvcName != '')",
    message = "spec.storageSpec.pvcName is required where accessModes is ReadWriteMany")
public class StorageSpec implements SparseJson {

  /** A value of {@link #accessModes}: one claim for all members. */
  public static final String READ_WRITE_MANY = "ReadWriteMany";

  public static final String DELETE = "Delete";

  @JsonPropertyDescription(
      "ReadWriteOnce, the default: one claim for each member. ReadWriteMany: one claim,"
          + " pvcName, for all members.")
  @Pattern("^(ReadWriteOnce|ReadWriteMany)$")
  public String accessModes;

  @JsonPropertyDescription(
      "The storage class of new claims. The default is that of the Kubernetes cluster.")
  public String storageClassName;

  @JsonPropertyDescription("The name of an existing claim. Only with ReadWriteMany.")
  public String pvcName;

  @JsonPropertyDescription("The size of each claim. It can grow if the storage class allows that.")
  @Required
  public Quantity volumeSizeRequest;

  @JsonPropertyDescription(
      "The limit in each claim. The operator grows a claim that is full up to this size, if the storage class allows that.")
  public Quantity volumeSizeLimit;

  @JsonPropertyDescription(
      "Whether Kubernetes keeps (Retain, the default) or deletes (Delete) the claims of a"
          + " deleted EtcdCluster.")
  @Pattern("^(Retain|Delete)$")
  public String volumeRetention;
}
