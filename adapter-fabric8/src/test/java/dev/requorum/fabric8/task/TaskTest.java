package dev.requorum.fabric8.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("unit")
class TaskTest {

  private static final String MEMBER =
      """
      containers: [{name: etcd}]
      initContainers: [{name: sidecar}]
      volumes: [{name: certificates}]
      nodeName: node1
      hostname: demo-0
      tolerations: [{key: tolerated}]
      nodeSelector: {pool: etcd}
      affinity: {nodeAffinity: {}, podAntiAffinity: {}}
      topologySpreadConstraints: [{topologyKey: zone}]
      priorityClassName: high
      runtimeClassName: sandbox
      """;

  private static final List<String> SETTINGS =
      List.of("nodeSelector", "nodeAffinity", "topologySpread", "priority", "runtime");

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "RESTORE, demo-restore, nodeSelector nodeAffinity topologySpread priority runtime",
    "BOOTSTRAP, demo-bootstrap, nodeSelector nodeAffinity topologySpread priority runtime",
    "READING, demo-disk, nodeSelector nodeAffinity priority runtime",
    "DATA_CHECK, demo-check-data, nodeSelector nodeAffinity priority",
    "REMOVAL, demo-remove-directory, priority",
    "BACKUP, demo-backup, nodeSelector",
    "LOG, demo-log, nodeSelector priority",
    "RESTORE_CHECK, demo-restore-check, ''",
    "LISTING, demo-backups, nodeSelector"
  })
  @DisplayName("A task's pod takes only its own settings from a member, and never its identity")
  void takes(Task kind, String name, String settings) {
    PodSpec member = Serialization.unmarshal(MEMBER, PodSpec.class);

    String pod = Serialization.asYaml(kind.draft(member).spec().build());

    assertThat(kind.podName("demo")).isEqualTo(name);
    assertThat(String.join(" ", SETTINGS.stream().filter(pod::contains).toList()))
        .isEqualTo(settings);
    assertThat(pod)
        .contains("tolerated", "Never")
        .doesNotContain("sidecar", "certificates", "node1", "demo-0", "podAntiAffinity");
  }
}
