package dev.requorum.e2e.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.AdmissionPolicy;
import dev.requorum.e2e.fixture.DiskLoss;
import dev.requorum.e2e.stage.Scenario;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Scenario.ASSURANCE)
@Tag("D05")
@DisplayName("If Kubernetes refuses the pod that drains the WAL, the operator says why")
class RefusedRestoreTest extends Scenario {

  private static final String ONLY_IN_WAL = "only/in-the-wal";

  private AdmissionPolicy noSidecars;

  @BeforeEach
  void loseFollowersDuringWrite() {
    noSidecars = new AdmissionPolicy(site, namespace, namespace);
    noSidecars.install(
        "CREATE",
        "pods",
        "!has(object.spec.initContainers) || object.spec.initContainers.all(one, !has(one.restartPolicy))");
    afterTest(noSidecars::remove);
    start(PLAIN_TEXT);
    DiskLoss.ofFollowersDuringWrite(cluster.leader(), ONLY_IN_WAL, "kept");

    cluster.awaitReason("ActRefused");
    assertThat(cluster.recovery().message).contains(noSidecars.name());
  }

  @Test
  @DisplayName("and keeps the whole WAL if the owner allows the pod within a minute")
  void allowed() {
    noSidecars.remove();

    cluster.awaitCompleted();
    assertThat(cluster.members()).allMatch(member -> member.has(Map.of(ONLY_IN_WAL, "kept")));
  }

  @Test
  @DisplayName(
      "and otherwise rebuilds without it, still ends the sessions, and records the refusal")
  void staysRefused() {
    cluster.awaitCompleted();

    assertThat(member(0).read(ONLY_IN_WAL)).isEmpty();
    assertThat(cluster.recovery().restore.whyNotDrained).contains(noSidecars.name());
    assertThat(cluster.recovery().restore.endedSessions).isNotNull();
    assertThat(cluster.recovery().dataLoss.message)
        .doesNotContain("everything that this disk held");
  }
}
