package dev.requorum.fabric8.internal;

import static dev.requorum.fabric8.controlplane.Manifests.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A quota without room for another pod")
@Tag("unit")
class DryRunTest {

  private static final String NEEDS = "resources: {requests: {memory: 128Mi}, limits: {cpu: 500m}}";
  private static final Pod MEMBER = parse(Pod.class, "spec: {containers: [{%s}]}", NEEDS);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          limits.cpu=500m               | limits.cpu=2                  | limits.cpu=2                | true
          limits.cpu=1600m              | limits.cpu=2                  | limits.cpu=2                | false
          limits.cpu=500m               | limits.cpu=3100m              | limits.cpu=2                | false
          pods=1                        | pods=7                        | pods=7                      | true
          count/pods=1                  | count/pods=9                  | count/pods=7                | true
          count/pods=1                  | count/pods=10                 | count/pods=7                | false
          memory=128Mi                  | memory=1Gi                    | memory=1Gi                  | true
          requests.memory=128Mi,pods=1  | requests.memory=1Gi,pods=9    | requests.memory=1Gi,pods=1  | false
          """)
  @DisplayName("has it when the members are gone, or has not")
  void room(String requested, String used, String limited, boolean ends) {
    String words =
        "pods \"demo-restore\" is forbidden: exceeded quota: team-a, requested: %s, used: %s, limited: %s"
            .formatted(requested, used, limited);
    assertThat(DryRun.fitsWithout(List.of(MEMBER, MEMBER, MEMBER), words)).isEqualTo(ends);
  }
}
