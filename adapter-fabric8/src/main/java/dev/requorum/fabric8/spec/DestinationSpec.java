package dev.requorum.fabric8.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.LocalObjectReference;

/** Where backups are kept, such as {@code spec.backup.destination}. */
@ValidationRule(
    value =
        "self.provider == 's3' && has(self.s3) || self.provider == 'gcs' && has(self.gcs) ||"
            + " self.provider == 'azure' && has(self.azure) || self.provider == 'volume' &&"
            + " has(self.volume)",
    message =
        "a destination must have the field that its provider names, such as {provider: s3, s3:"
            + " {bucket: etcd-backups, region: eu-central-1}}")
@ValidationRule(
    value =
        ValidationRules.UNCHANGED
            + "self.provider == 'volume' || has(self.serviceAccountName) && self.serviceAccountName != ''"
            + " || has(self.secretRef) && has(self.secretRef.name) && self.secretRef.name != ''",
    optionalOldSelf = true,
    message =
        "a destination needs secretRef, such as {name: s3}, or the serviceAccountName of an"
            + " identity that may use the bucket")
@JsonInclude(JsonInclude.Include.NON_NULL)
public class DestinationSpec {

  /** The values of {@link #provider}. */
  public static final String S3 = "s3";

  public static final String GCS = "gcs";
  public static final String AZURE = "azure";
  public static final String VOLUME = "volume";

  private static final int LONGEST_BUCKET = 255;
  private static final String BUCKET =
      ValidationRules.UNCHANGED + "self.matches('^[a-zA-Z0-9][a-zA-Z0-9._-]+$')";
  private static final String VALID_BUCKET =
      "must be only the name, such as etcd-backups. Give a directory in prefix, and a server in"
          + " endpoint";

  private static final int LONGEST_ENDPOINT = 258;
  private static final String ENDPOINT =
      ValidationRules.UNCHANGED
          + "self.matches('^[^[:space:]]*$')"
          + " && (self.matches('^https?://.') || !self.contains('://'))";
  private static final String VALID_ENDPOINT =
      "must be the URL of a server, such as https://storage.example.com:9000";

  private static final String URL = "^(https?://[^\\s]{1,250})?$";

  @JsonPropertyDescription(
      "s3 for S3 and all that speak its protocol, gcs for Google Cloud Storage, azure for Azure Blob"
          + " Storage, or volume for a claim.")
  @Required
  @Pattern("^(s3|gcs|azure|volume)$")
  public String provider;

  @JsonPropertyDescription("A directory in the bucket, such as prod.")
  @Pattern("^([a-zA-Z0-9_][a-zA-Z0-9._-]*/?){0,16}$")
  @Size(max = 200)
  public String prefix;

  @JsonPropertyDescription(
      "A Secret with the keys. For s3: AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. For gcs:"
          + " credentials.json. For azure: AZBLOB_ACCOUNT_KEY.")
  public LocalObjectReference secretRef;

  @JsonPropertyDescription(
      "A ServiceAccount with an identity of the cloud, which needs no keys. It is used if there is no"
          + " secretRef.")
  @Size(max = 253)
  public String serviceAccountName;

  @JsonPropertyDescription("An HTTP proxy through which the bucket is reached.")
  @Pattern(URL)
  public String proxy;

  public S3Bucket s3;
  public GoogleBucket gcs;
  public AzureContainer azure;
  public ClaimDirectory volume;

  /** A bucket of S3, or of a service that speaks its protocol. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class S3Bucket {

    @Required
    @Size(max = LONGEST_BUCKET)
    @ValidationRule(value = BUCKET, message = VALID_BUCKET, optionalOldSelf = true)
    public String bucket;

    @JsonPropertyDescription("The default is us-east-1.")
    @Size(max = 64)
    public String region;

    @JsonPropertyDescription(
        "The URL of a service other than Amazon's, such as https://minio.example.com.")
    @Size(max = LONGEST_ENDPOINT)
    @ValidationRule(value = ENDPOINT, message = VALID_ENDPOINT, optionalOldSelf = true)
    public String endpoint;

    @JsonPropertyDescription(
        "Whether the bucket is in the path of URLs and not in their host name. Many services besides"
            + " Amazon's need this. It is always so for an IP address, and for a bucket with a dot.")
    public Boolean forcePathStyle;

    @JsonPropertyDescription(
        "A Secret with the CA of the endpoint in ca.crt, if it is not a public one.")
    @Size(max = 253)
    public String caSecret;
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class GoogleBucket {

    @Required
    @Size(max = LONGEST_BUCKET)
    @ValidationRule(value = BUCKET, message = VALID_BUCKET, optionalOldSelf = true)
    public String bucket;

    @JsonPropertyDescription("The URL of the service, if it is not https://storage.googleapis.com.")
    @Size(max = LONGEST_ENDPOINT)
    @ValidationRule(value = ENDPOINT, message = VALID_ENDPOINT, optionalOldSelf = true)
    public String endpoint;
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class AzureContainer {

    @Required
    @Size(max = LONGEST_BUCKET)
    @ValidationRule(value = BUCKET, message = VALID_BUCKET, optionalOldSelf = true)
    public String container;

    @JsonPropertyDescription("The storage account.")
    @Required
    @Pattern("^[a-z0-9]{3,24}$")
    public String account;

    @JsonPropertyDescription(
        "The URL of the account, if it is not https://<account>.blob.core.windows.net.")
    @Size(max = LONGEST_ENDPOINT)
    @ValidationRule(value = ENDPOINT, message = VALID_ENDPOINT, optionalOldSelf = true)
    public String endpoint;
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  public static class ClaimDirectory {

    @JsonPropertyDescription("A PersistentVolumeClaim in the namespace of the cluster.")
    @Required
    @Size(min = 1, max = 253)
    public String claimName;
  }
}
