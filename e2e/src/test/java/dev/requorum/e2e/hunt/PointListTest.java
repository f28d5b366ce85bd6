package dev.requorum.e2e.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.instrumented.CrashPoint;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The points at which an operator can die")
class PointListTest {
  private final List<CrashPoint> reached = new ArrayList<>();

  @Test
  @DisplayName("are around each change, and at one read of each place")
  void points() {
    made("Detecting", "records.load", "workload.observe", "announcer.announce");
    made("ScalingOut", "records.load", "workload.observe", "announcer.announce");
    made("ScalingOut", "workload.resize", "workload.resize");
    reached.add(new CrashPoint(CrashPoint.When.BEFORE, "ScalingOut", "membership.promote", 2));

    assertThat(PointList.of(reached, reached))
        .map(CrashPoint::toString)
        .containsExactly(
            "before Detecting records.load",
            "before Detecting announcer.announce",
            "after Detecting announcer.announce",
            "after ScalingOut workload.observe",
            "before ScalingOut workload.resize",
            "after ScalingOut workload.resize",
            "before ScalingOut membership.promote#2");
    assertThat(PointList.of(reached, List.of())).as("if only one recovery came there").isEmpty();
  }

  private void made(String place, String... calls) {
    for (String call : calls) {
      for (var side : CrashPoint.When.values()) {
        reached.add(new CrashPoint(side, place, call, 1));
      }
    }
  }
}
