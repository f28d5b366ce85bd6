package dev.requorum.core.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.bootstrap.BootstrapStep.Hold;
import dev.requorum.core.bootstrap.DataCheck.Result;
import dev.requorum.ports.Reason;
import dev.requorum.ports.bootstrap.BootstrapAct;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A claim that was there before its cluster")
class DataCheckTest {

  @Test
  @DisplayName("is read by a pod before a member starts on it")
  void isRead() {
    assertThat(step(Result.NO_POD, false).acts()).containsExactly(BootstrapAct.CREATE_POD);
    assertThat(step(Result.UNDER_WAY, false))
        .isEqualTo(
            new BootstrapStep(
                List.of(),
                new Hold(
                    Reason.BOOTSTRAPPING,
                    "Waiting until pod check has read whose data is on claim data",
                    false)));
    assertThat(step(Result.OWN_DATA, false).next()).isEqualTo(new BootstrapStep.Start());
  }

  @ParameterizedTest
  @CsvSource({"COPIED, COPIED_VOLUMES", "FAILED, EVIDENCE_INCOMPLETE", "NAME_TAKEN, NAME_TAKEN"})
  @DisplayName("needs a human if it is a copy, or cannot be read")
  void needsAHuman(Result result, Reason reason) {
    Hold hold = (Hold) step(result, false).next();

    assertThat(hold).extracting(Hold::reason, Hold::stuck).containsExactly(reason, true);
    assertThat(hold.message()).contains("its words");
  }

  @Test
  @DisplayName("loses its pod if it is being deleted, unless that pod has another owner")
  void isGoing() {
    assertThat(step(Result.OWN_DATA, true).acts()).containsExactly(BootstrapAct.DELETE_POD);
    assertThat(step(Result.NO_POD, true).acts()).isEmpty();
    assertThat(step(Result.NAME_TAKEN, true).acts()).isEmpty();
  }

  @Test
  @DisplayName("is started in the newest directory that any such claim names")
  void newestDirectory() {
    assertThat(
            DataCheck.newest(
                List.of("20261125-034918-2-9", "20261125-034918-2-10", "20261124-034918-3-11")))
        .contains("20261125-034918-2-10");
  }

  private static BootstrapStep step(Result result, boolean claimIsGoing) {
    return new DataCheck("data", claimIsGoing, "check", result, "its words").decide();
  }
}
