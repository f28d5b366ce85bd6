package dev.requorum.resources.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.resources.validation.SampleClusters;
import dev.requorum.resources.world.OperatorWorld;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The definition of a destination, in a real API server,")
class DestinationSpecTest {

  private static final String MANIFEST = "backup: {destination: {secretRef: {name: keys}, %s}}";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "provider: s3, s3: {bucket: etcd.example.com, endpoint: ''}",
        "provider: s3, s3: {bucket: backups, endpoint: 'minio.example.com:9000'}",
        "provider: gcs, gcs: {bucket: backups, endpoint: 'https://storage.example.com/'}",
        "provider: azure, azure: {container: backups, account: demo, endpoint: 'http://10.0.0.1/demo'}"
      })
  @DisplayName("takes an endpoint for each cloud, with or without a scheme")
  void accepted(String fields) {
    assertThat(create(fields).getSpec().backup.destination)
        .usingRecursiveComparison()
        .isEqualTo(SampleClusters.cluster(MANIFEST.formatted(fields)).getSpec().backup.destination);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bucket: "s3://backups"                    | s3.bucket   | must be only the name, such as etcd-backups
          bucket: backups/prod                      | s3.bucket   | Give a directory in prefix
          bucket: backups, endpoint: "s3://backups" | s3.endpoint | must be the URL of a server, such as https://
          bucket: backups, endpoint: "minio 9000"   | s3.endpoint | must be the URL of a server, such as https://
          """)
  @DisplayName("names a field that it refuses, and a valid value")
  void refused(String s3, String field, String advice) {
    assertThatThrownBy(() -> create("provider: s3, s3: {%s}".formatted(s3)))
        .hasMessageContainingAll("spec.backup.destination." + field, advice);
  }

  private static EtcdCluster create(String fields) {
    EtcdCluster cluster = SampleClusters.cluster(MANIFEST.formatted(fields));
    cluster.getMetadata().setNamespace("default");
    return OperatorWorld.shared().admin().resource(cluster).dryRun().create();
  }
}
