package dev.requorum.core.internal.move;

import static dev.requorum.core.model.Expected.assertStep;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("M03")
@DisplayName("A move without a quorum")
class LostQuorumTest {
  private static final String LOST = "no quorum; all old silent";

  @Table(
      """
      3+2; member list fails                            | wait  | MOVING | Waiting until a quorum confirms the member list
      3+2; member list fails; all old silent            | wait  | MOVING | Waiting until a quorum confirms the member list
      3+2; no quorum                                    | block | MOVE_WITHOUT_QUORUM | No quorum answers. Nothing is rebuilt while an old member runs, or before a new one votes
      3+0; no quorum; all old silent                    | block | MOVE_WITHOUT_QUORUM | No quorum answers. Nothing is rebuilt...
      3+0; 0 a learner; on record; no quorum; all old silent | block | MOVE_WITHOUT_QUORUM | No quorum answers. Nothing is rebuilt...
      3+2; no quorum; all old silent                    | block | MOVE_WITHOUT_QUORUM | ...Only if they are off and never start again, approve a rebuild without them | ...approve-move...
      """)
  @DisplayName("offers a rebuild only if no old member answers, and a new one votes")
  void offers(String scene, String act, Reason reason, String message, String commands) {
    Scene.of(scene).assertDecides(act, reason, message, commands);
  }

  @Test
  @DisplayName("remembers when the loss began, until an old member answers again")
  void since() {
    Scene scene = Scene.of("3+2").but(LOST).but("loss on record; after 60 s");
    assertThat(scene.decide().move().lostAt()).contains(Look.AT);
    assertThat(scene.but("old-0 refuses").decide().move().lostAt()).isEmpty();
  }

  @Table(
      """
      loss on record; approved             | true
      loss on record; approved; after 60 s | true
      loss on record                       | false
      approved                             | false
      approved; after 60 s; loss on record | false
      loss on record; approved; leader: old-0 | false
      """)
  @DisplayName("may be rebuilt only with an approval of the loss that is on record")
  void approval(String scene, boolean may) {
    assertThat(new LostQuorum(Scene.of("3+2").but(LOST).but(scene).look()).mayRebuild())
        .isEqualTo(may);
  }

  @Table(
      """
      old-1 refuses
      old-1 serves only peers
      old-1 certificate expired
      an old peer port answers
      allowed: *.example
      """)
  @DisplayName("neither begins a rebuild nor goes on with one while an old member may run")
  void mayRun(String sign) {
    Scene scene = Scene.of("3+2").but(LOST).but("loss on record; approved");
    assertThat(new LostQuorum(scene.look()).holdRebuild()).isEmpty();

    LostQuorum lost = new LostQuorum(scene.but(sign).look());
    assertThat(lost.mayRebuild()).isFalse();
    assertStep(
        lost.holdRebuild().orElseThrow(),
        "block",
        Reason.MOVE_WITHOUT_QUORUM,
        "An old member may run again, so the rebuild waits...");
  }
}
