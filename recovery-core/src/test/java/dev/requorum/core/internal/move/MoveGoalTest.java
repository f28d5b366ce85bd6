package dev.requorum.core.internal.move;

import static dev.requorum.core.model.Expected.assertSays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.requorum.core.model.Table;
import dev.requorum.core.move.MoveGoal;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("M01")
@DisplayName("The goal of a move")
class MoveGoalTest {
  private static final String PLAIN = "size 3, version 3.6.16, a quota of 2147483648 bytes";

  @Table(
      """
      size: 5            | size 5, version 3.6.16, a quota of 2147483648 bytes
      version: 3.6.17    | size 3, version 3.6.17, a quota of 2147483648 bytes
      spec.tls           | ... bytes, tls
      certificate of: op | ... bytes, client certificates
      spec.auth          | ... bytes, auth
      spec.networkPolicy | ... bytes, networkPolicy
      """)
  @DisplayName("is refused if a setting has changed that was checked against the source")
  void changed(String change, String settings) {
    MoveGoal goal = Scene.of("3+1").but(change).look().goal();

    assertSays(goal.settings(), settings);
    assertSays(
        goal.refusal(Scene.of("3+1").move()).orElseThrow(),
        "The move was approved for " + PLAIN + ". Take the change of the manifest back...");
  }

  @Test
  @DisplayName("may turn back")
  void back() {
    assertThat(Scene.of("3+1; goes back").look().goal().refusal(Scene.of("3+1").move())).isEmpty();
  }

  @Test
  @DisplayName("needs an endpoint")
  void endpoint() {
    MoveGoal goal = SceneGoal.PLAIN;
    assertThatIllegalArgumentException()
        .isThrownBy(
            () ->
                new MoveGoal(
                    goal.cluster(),
                    goal.members(),
                    List.of(),
                    goal.hosts(),
                    goal.approved(),
                    false,
                    false))
        .withMessageContaining("needs an endpoint");
  }
}
