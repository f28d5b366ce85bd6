package dev.requorum.resources.status;

import static dev.requorum.resources.status.Turns.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.validation.SampleClusters;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The condition Ready")
@Tag("unit")
class ReadinessTest {
  private final EtcdCluster cluster = SampleClusters.cluster("");

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "CALM, True AsDesired",
    "ADDING_A_MEMBER, False AddingLearner",
    "ONE_MEMBER_DOWN, False MemberUnhealthy",
    "ROLLING_OUT, False RollingOut",
    "MEMBER_REPORTS_ERROR, False MemberUnhealthy",
    "DATABASE_FULL, False AlarmRaised",
    "NEVER_STARTED, False QuorumUndetermined",
    "NODES_NOT_READY, False MemberUnreachable",
    "DETECTING, False QuorumLost",
    "AWAITING_APPROVAL, False AwaitingApproval",
    "REBUILDING, False RecoveryStarted",
    "SCALING_OUT, False RecoveryScalingOut"
  })
  @DisplayName("names the cause that matters most")
  void states(States state, String expected) {
    assertThat(ready(StatusReport.of(state.turn))).isEqualTo(expected);
  }

  @Test
  @DisplayName("is False while a part of the manifest may not be in effect")
  void unmet() {
    var awaited = Finding.Type.AUTHENTICATION_ON.is(false, Reason.AUTHENTICATION_AWAITED, "");

    assertThat(ready(healthy().report().refusing(Reason.INVALID_SPEC, "")))
        .isEqualTo("False InvalidSpec");
    assertThat(ready(healthy().report().failing(new PortFailure("read", "429"))))
        .isEqualTo("False PortFailed");
    assertThat(ready(healthy().report().awaitingStatefulSet())).isEqualTo("False RollingOut");
    assertThat(ready(healthy().podTrouble(1, "").report())).isEqualTo("False RollingOut");
    assertThat(ready(healthy().outdated(1).report())).isEqualTo("False RollingOut");
    assertThat(ready(healthy().outdated(1).waiting(Reason.PAUSED, "").report()))
        .isEqualTo("False Paused");
    assertThat(ready(healthy().report().set(awaited))).isEqualTo("False AuthenticationAwaited");
  }

  @Test
  @DisplayName("stays True during upkeep, after a recovery, and in a pause without a change")
  void unaffected() {
    assertThat(
            List.of(
                healthy().report().working(Reason.DEFRAGMENTING, ""),
                healthy().report().stuck(Reason.DIRECTORY_NOT_REMOVED, ""),
                healthy().record(SampleRecords.completed()).report(),
                healthy().waiting(Reason.PAUSED, "").report()))
        .map(this::ready)
        .containsOnly("True AsDesired");
    assertThat(ready(healthy().without(2).waiting(Reason.PAUSED, "").report()))
        .isEqualTo("False Paused");
  }

  @Test
  @DisplayName("is never True for a cluster that was not observed")
  void unobserved() {
    assertThat(ready(StatusReport.starting(""))).isEqualTo("False Bootstrapping");
    assertThat(ready(StatusReport.notObserved(new PortFailure("read", "429"))))
        .isEqualTo("Unknown PortFailed");
  }

  private String ready(StatusReport report) {
    Finding found = new Readiness(cluster, report).finding();
    return found.truth().word() + " " + found.reason().word();
  }
}
