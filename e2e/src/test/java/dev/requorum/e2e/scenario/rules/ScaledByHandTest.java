package dev.requorum.e2e.scenario.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.safety.SafetyOperator;
import dev.requorum.e2e.stage.AcknowledgedWrites;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.stage.WithOwnOperator;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@WithOwnOperator
@DisplayName("The operator dies when the data of member 2 is copied")
class ScaledByHandTest extends Scenario {
  private static final List<Integer> LOST = List.of(0, 1);

  @Test
  @Tag(ASSURANCE)
  @Tag("S23")
  @DisplayName("somebody starts all members and stops them again: their writes are kept")
  void copiedAgain(@TempDir Path directory) throws IOException {
    Path gate = directory.resolve("gate");
    useOperator(SafetyOperator.waitingAtRestorePod(gate));
    start(PLAIN_TEXT);
    cluster.holdDown(LOST);
    cluster.await("the copy is made", this::restoreHasSucceeded);
    operator().kill();

    cluster.release(LOST);
    scale(3);
    AcknowledgedWrites writes = new AcknowledgedWrites(member(2));
    writes.awaitMore(3);
    scale(0);
    cluster.await(
        "all members have stopped",
        () -> cluster.members().stream().allMatch(member -> member.pod().get() == null));
    Files.createFile(gate);
    operator().start();

    cluster.awaitCompleted();
    writes.assertKept();
    assertThat(cluster.recovery().restore.number).isEqualTo(2);
  }

  private boolean restoreHasSucceeded() {
    Pod pod = cluster.restorePod().get();
    return pod != null && "Succeeded".equals(pod.getStatus().getPhase());
  }

  private void scale(int replicas) {
    String patch =
        "{\"spec\": {\"ordinals\": {\"start\": 0}, \"replicas\": %d}}".formatted(replicas);
    cluster.statefulSet().patch(PatchContext.of(PatchType.JSON_MERGE), patch);
  }
}
