package dev.requorum.core.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RemovedMember;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A member that was removed")
class RemovedMembersTest {
  private static final RemovedMember REMOVED = new RemovedMember("demo-1", "node-1", Look.AT);

  @Test
  @DisplayName("is recorded with its node, after those that were removed earlier")
  void recorded() {
    LastKnown before = Look.of("3 voters").lastKnown().withRemoved(List.of(REMOVED));
    Look look = Look.of("2 not a member; on record; after 5 s");

    assertThat(new RemovedMembers(look.seen(), look.lastKnown()).since(before).removed())
        .containsExactly(REMOVED, new RemovedMember("demo-2", "node-2", Look.AT.plusSeconds(5)));
  }

  /** The columns: the look, whether it stays on record, and whether it may run unseen. */
  @Table(
      """
      after 59999 ms             | true  | false
      after 60 s                 | false | false
      after 900 s; 1 node silent | true  | true
      1 node off                 | false | false
      1 no node                  | false | false
      after 900 s; NODES hidden  | true  | false
      # a clock that was set back does not prolong the wait
      after -60 s | false | false
      """)
  @DisplayName("stays on record until its node is gone or off, or reports after the grace period:")
  void forgotten(Look look, boolean stays, boolean unseen) {
    RemovedMembers removed =
        new RemovedMembers(look.seen(), look.lastKnown().withRemoved(List.of(REMOVED)));

    assertThat(removed.withoutEnded(Duration.ofMinutes(1)).removed())
        .isEqualTo(stays ? List.of(REMOVED) : List.of());
    assertThat(removed.onSilentNode().toList()).isEqualTo(unseen ? List.of(REMOVED) : List.of());
  }
}
