package dev.requorum.fabric8.backup;

import com.google.common.base.Strings;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.fabric8.task.AzureIdentity;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.Destination.MountedSecret;
import dev.requorum.ports.task.TaskPaths;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How a pod reaches the place where backups are kept. Keys are only in the Secret that the manifest
 * names: the operator never reads it.
 *
 * @param spec a valid destination
 */
public record BucketAccess(DestinationSpec spec) {

  private static final String KEYS_DIR = "/bucket-keys";
  private static final String CA_DIR = "/bucket-ca";
  private static final String CLAIM_DIR = "/backups";
  private static final String DEFAULT_REGION = "us-east-1";

  /**
   * Where a node gives tokens to its pods. A proxy would answer with its own identity, if at all.
   */
  private static final String TOKEN_SERVERS = "169.254.169.254,metadata.google.internal";

  /** Its settings without any key. */
  public Destination destination() {
    String root = "/" + Strings.nullToEmpty(spec.prefix);
    Map<String, String> options = new TreeMap<>(Map.of("root", root));
    endpoint().ifPresent(url -> options.put("endpoint", url));
    return switch (spec.provider) {
      case DestinationSpec.S3 -> {
        boolean pathStyle =
            Boolean.TRUE.equals(spec.s3.forcePathStyle)
                || BucketEndpoints.needsPathStyle(spec.s3.bucket, endpoint());
        options.put("bucket", spec.s3.bucket);
        options.put(
            "region", Strings.isNullOrEmpty(spec.s3.region) ? DEFAULT_REGION : spec.s3.region);
        options.put("enable_virtual_host_style", "" + !pathStyle);
        options.put("disable_ec2_metadata", "" + hasKeys());
        yield inCloud("bucket " + spec.s3.bucket, "s3", options);
      }
      case DestinationSpec.GCS -> {
        options.put("bucket", spec.gcs.bucket);
        options.put("disable_vm_metadata", "" + hasKeys());
        yield inCloud("bucket " + spec.gcs.bucket, "gcs", options);
      }
      case DestinationSpec.AZURE -> {
        options.put("container", spec.azure.container);
        options.put("account_name", spec.azure.account);
        options.putIfAbsent(
            "endpoint", "https://%s.blob.core.windows.net".formatted(spec.azure.account));
        yield inCloud("container " + spec.azure.container, "azblob", options);
      }
      default ->
          new Destination(
              "claim " + spec.volume.claimName, "", "fs", Map.of("root", CLAIM_DIR + root));
    };
  }

  private Optional<String> endpoint() {
    String given =
        switch (spec.provider) {
          case DestinationSpec.S3 -> spec.s3.endpoint;
          case DestinationSpec.GCS -> spec.gcs.endpoint;
          case DestinationSpec.AZURE -> spec.azure.endpoint;
          default -> "";
        };
    return BucketEndpoints.url(Strings.nullToEmpty(given));
  }

  private Destination inCloud(String name, String service, Map<String, String> options) {
    if (hasKeys()) {
      var secret = new MountedSecret(spec.secretRef.getName(), KEYS_DIR);
      String identity = "the key in Secret " + secret.name();
      return new Destination(
          name, identity, service, options, Optional.of(secret), Optional.empty());
    }
    String identity = "the identity of ServiceAccount " + spec.serviceAccountName;
    return new Destination(
        name, identity, service, options, Optional.empty(), Optional.of(spec.serviceAccountName));
  }

  private boolean hasKeys() {
    return spec.secretRef != null && !Strings.isNullOrEmpty(spec.secretRef.getName());
  }

  /** A container that runs a command with access to the destination. The pod gets what it needs. */
  public ContainerBuilder container(TaskPod pod, String image, String... command) {
    ContainerBuilder container = pod.operator(image, List.of(command));
    // Java unpacks the native library of OpenDAL in /tmp.
    container.withVolumeMounts(pod.scratch("/tmp").edit().withSubPath("tmp").build());
    Map<String, String> variables = new TreeMap<>();
    if (hasKeys()) {
      // The keys are read from the files. The Secret may have more for OpenDAL, such as a proxy.
      container.addNewEnvFrom().withNewSecretRef(spec.secretRef.getName(), null).endEnvFrom();
      container.addToVolumeMounts(pod.secret("bucket-keys", spec.secretRef.getName(), KEYS_DIR));
    } else {
      pod.spec().withServiceAccountName(spec.serviceAccountName);
      if (spec.provider.equals(DestinationSpec.AZURE)) {
        container.addToEnv(AzureIdentity.request());
      }
    }
    if (!Strings.isNullOrEmpty(spec.proxy)) {
      variables.put("HTTP_PROXY", spec.proxy);
      variables.put("HTTPS_PROXY", spec.proxy);
    }
    boolean tls = endpoint().orElse("").startsWith("https:");
    if (tls
        && spec.provider.equals(DestinationSpec.S3)
        && !Strings.isNullOrEmpty(spec.s3.caSecret)) {
      container.addToVolumeMounts(pod.secret("bucket-ca", spec.s3.caSecret, CA_DIR));
      variables.put("SSL_CERT_FILE", CA_DIR + "/ca.crt");
      variables.put("HTTP_PROXY", TaskPaths.TLS_PROXY);
      variables.put("NO_PROXY", "");
    }
    if (!hasKeys() && variables.containsKey("HTTP_PROXY")) {
      variables.put("NO_PROXY", TOKEN_SERVERS);
    }
    if (spec.volume != null) {
      container.addToVolumeMounts(pod.claim("backups", spec.volume.claimName, CLAIM_DIR));
    }
    variables.forEach((name, value) -> container.addToEnv(TaskPod.variable(name, value)));
    return container;
  }
}
