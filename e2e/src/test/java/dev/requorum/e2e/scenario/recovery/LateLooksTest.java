package dev.requorum.e2e.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.AdmissionPolicy;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.Scenario;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S01")
@Tag(Scenario.ASSURANCE)
@DisplayName("An operator that looks only every six seconds")
class LateLooksTest extends Scenario {

  @Test
  @DisplayName("rebuilds a cluster whose lost members get no pods")
  void withoutPods() {
    useOperator(Map.of("INCIDENT_INTERVAL", "6s"));
    start("recovery: {gracePeriod: 20s, downGracePeriod: 20s}");
    Map<String, String> keys = member(1).writeSixKeys();
    AdmissionPolicy policy = new AdmissionPolicy(site, namespace, namespace);
    afterTest(policy::remove);
    policy.install("CREATE", "pods", "!(object.metadata.name in ['demo-0', 'demo-2'])");

    for (TestMember lost : cluster.members(List.of(0, 2))) {
      lost.claim().delete();
      lost.pod().delete();
    }
    cluster.awaitPhase("ScalingOut");

    assertThat(member(1).has(keys)).isTrue();
    assertThat(member(0).pod().get()).isNull();
  }
}
