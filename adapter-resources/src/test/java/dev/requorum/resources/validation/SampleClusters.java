package dev.requorum.resources.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.ports.ClusterRef;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.client.utils.Serialization;

/** Manifests of the cluster test/demo. It has three members of v3.6.16 unless the fields differ. */
public final class SampleClusters {

  public static final SpecReader READER =
      new SpecReader(RecoveryPolicy.defaults(), "etcd", cluster -> ClusterRef.DEFAULT_DOMAIN);

  private SampleClusters() {}

  /** YAML with these fields in the spec, such as {@code size: 5, tls: {}}. */
  public static String manifest(String fields) {
    String size = fields.contains("size:") ? "" : "size: 3, ";
    String version = fields.contains("version:") ? "" : "version: v3.6.16, ";
    return """
    apiVersion: operator.etcd.io/v1alpha1
    kind: EtcdCluster
    metadata: {namespace: test, name: demo}
    spec: {%s}
    """
        .formatted(size + version + fields);
  }

  public static EtcdCluster cluster(String fields) {
    return Serialization.unmarshal(manifest(fields), EtcdCluster.class);
  }

  /** Reads a manifest that must be valid. */
  public static ClusterRequest request(EtcdCluster cluster) {
    assertThat(READER.refusal(cluster)).isEmpty();
    return READER.request(cluster).orElseThrow();
  }
}
