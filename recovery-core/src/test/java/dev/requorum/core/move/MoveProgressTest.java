package dev.requorum.core.move;

import static dev.requorum.core.model.Expected.assertSays;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.move.OldMember;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@Tag("M02")
@DisplayName("The progress of a move")
class MoveProgressTest {
  @Table(
      """
      MOVING     | MOVING     | There is a way back until the last old member has left. Old members: a, b
      MOVED_IN   | MOVED_IN   | The last old member has left, so there is no way back...
      MOVED_BACK | MOVED_BACK | The new members have left the source, and their claims are kept
      """)
  @DisplayName("says whether there is a way back, and names the old members that are left")
  void says(MoveRecord.Phase phase, Reason reason, String message) {
    MoveRecord.Plan plan = new MoveRecord.Plan("hash", "size 3", Look.OURS, 3, Map.of());
    MoveRecord begun = MoveRecord.begin(plan, List.of(member(1, "b"), member(2, "a")));

    MoveProgress progress = MoveProgress.of(with(begun, "phase", phase));

    assertThat(progress.reason()).isEqualTo(reason);
    assertSays(progress.message(), message);
  }

  private static OldMember member(int id, String name) {
    URI url = URI.create("http://" + name + ".example");
    return new OldMember(new MemberId(id), name, url, url);
  }
}
