package dev.requorum.operator.backup;

import com.google.common.base.Strings;
import dev.requorum.backup.Destination;
import dev.requorum.backup.TlsProxy;
import dev.requorum.fabric8.internal.TaskPod;
import dev.requorum.operator.api.DestinationSpec;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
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
record BucketAccess(DestinationSpec spec) {

  private static final String KEYS_DIR = "/bucket-keys";
  private static final String CA_DIR = "/bucket-ca";
  private static final String CLAIM_DIR = "/backups";
  private static final String DEFAULT_REGION = "us-east-1";

  /** Its settings without any key. */
  Destination destination() {
    Map<String, String> options = new TreeMap<>();
    options.put("root", "/" + Strings.nullToEmpty(spec.prefix));
    return switch (spec.provider) {
      case DestinationSpec.S3 -> {
        options.put("bucket", spec.s3.bucket);
        options.put(
            "region", Strings.isNullOrEmpty(spec.s3.region) ? DEFAULT_REGION : spec.s3.region);
        options.put("enable_virtual_host_style", "" + !Boolean.TRUE.equals(spec.s3.forcePathStyle));
        options.put("disable_ec2_metadata", "" + hasKeys());
        Optional.ofNullable(Strings.emptyToNull(spec.s3.endpoint))
            .ifPresent(url -> options.put("endpoint", url));
        yield new Destination("bucket " + spec.s3.bucket, identity(), "s3", options);
      }
      case DestinationSpec.GCS -> {
        options.put("bucket", spec.gcs.bucket);
        options.put("disable_vm_metadata", "" + hasKeys());
        yield new Destination("bucket " + spec.gcs.bucket, identity(), "gcs", options);
      }
      case DestinationSpec.AZURE -> {
        options.put("container", spec.azure.container);
        options.put("account_name", spec.azure.account);
        options.put("endpoint", "https://%s.blob.core.windows.net".formatted(spec.azure.account));
        yield new Destination("container " + spec.azure.container, identity(), "azblob", options);
      }
      default -> {
        options.put("root", CLAIM_DIR + options.get("root"));
        yield new Destination("claim " + spec.volume.claimName, "", "fs", options);
      }
    };
  }

  private boolean hasKeys() {
    return spec.secretRef != null && !Strings.isNullOrEmpty(spec.secretRef.getName());
  }

  private String identity() {
    return hasKeys()
        ? "the key in Secret " + spec.secretRef.getName()
        : "the identity of ServiceAccount " + spec.serviceAccountName;
  }

  /** A container that runs a command with access to the destination. The pod gets what it needs. */
  ContainerBuilder container(TaskPod pod, String image, String... command) {
    ContainerBuilder container = pod.operator(image, List.of(command));
    // Java unpacks the native library of OpenDAL in /tmp.
    container.withVolumeMounts(pod.scratch("/tmp").edit().withSubPath("tmp").build());
    Map<String, String> variables = new TreeMap<>();
    if (hasKeys()) {
      container.addNewEnvFrom().withNewSecretRef(spec.secretRef.getName(), null).endEnvFrom();
      // Only Google's keys are a file.
      container.addToVolumeMounts(pod.secret("bucket-keys", spec.secretRef.getName(), KEYS_DIR));
      variables.put("GOOGLE_APPLICATION_CREDENTIALS", KEYS_DIR + "/credentials.json");
    } else {
      pod.spec().withServiceAccountName(spec.serviceAccountName);
    }
    if (!Strings.isNullOrEmpty(spec.proxy)) {
      variables.put("HTTP_PROXY", spec.proxy);
      variables.put("HTTPS_PROXY", spec.proxy);
    }
    boolean tls = spec.s3 != null && Strings.nullToEmpty(spec.s3.endpoint).startsWith("https:");
    if (tls && !Strings.isNullOrEmpty(spec.s3.caSecret)) {
      container.addToVolumeMounts(pod.secret("bucket-ca", spec.s3.caSecret, CA_DIR));
      variables.put("SSL_CERT_FILE", CA_DIR + "/ca.crt");
      variables.put("HTTP_PROXY", TlsProxy.URL.toString());
      variables.put("NO_PROXY", "");
    }
    if (spec.volume != null) {
      container.addToVolumeMounts(pod.claim("backups", spec.volume.claimName, CLAIM_DIR));
    }
    variables.forEach((name, value) -> container.addToEnv(new EnvVar(name, value, null)));
    return container;
  }
}
