package dev.requorum.e2e.scenario.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.move.MoveOwner;
import dev.requorum.e2e.stage.FrozenLeader;
import dev.requorum.e2e.stage.Scenario;
import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Scenario.ASSURANCE)
@Tag("M03")
@DisplayName("An operator that is frozen in a move")
class FrozenMoveTest extends MoveScenario {

  @Test
  @DisplayName("adds no member to the source beside its successor, and later ends the move")
  void beforeFirstMember() throws IOException {
    OldMachines old = new OldMachines(cluster, terminal.home());
    afterTest(old);
    operator().kill();
    FrozenLeader leader = new FrozenLeader(cluster, operator(), "AddLearner");
    afterTest(leader);
    MoveOwner owner = join(old);
    owner.typeAt("approve-move=");
    leader.awaitFrozen();
    cluster.change("paused: true");
    leader.awaitSuccessor();

    assertThat(leader.wakeAndAssertNoWrite()).contains("etcdserverpb.Cluster");

    assertThat(old.etcdctl("member list").lines()).hasSize(3);
    leader.leadAgain();
    cluster.change("paused: false");
    owner.followUntil(END);
    assertMovedIn();
  }
}
