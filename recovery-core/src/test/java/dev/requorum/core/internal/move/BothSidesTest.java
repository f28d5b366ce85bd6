package dev.requorum.core.internal.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Table;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;

@Tag("M03")
@DisplayName("The answers of old and new members")
class BothSidesTest {
  @Table(
      """
      3+2; old-1 of another cluster                   | old-1
      3+2; old-1 old-2 at revision: 39                | old-1 old-2
      3+2; old-1 at revision: 40                      |
      3+2; old-1 at revision: 41                      |
      3+2; old-1 lists no new member                  | old-1
      3+2; old-1 silent                               |
      # Nothing proves that these new members are members now.
      3+2; old-1 lists no new member; 0 1 down        |
      3+1; old-1 lists no new member; removing: 100   |
      3+0; old-1 lists no new member; 0 a member; 0 runs      |
      3+0; old-1 lists no new member; 0 a learner; on record  |
      """)
  @DisplayName("do not count for an old member whose data does not continue what was seen")
  void strangers(String scene, String names) {
    BothSides sides = Scene.of(scene).look().sides();
    List<String> strangers = names == null ? List.of() : List.of(names.split(" ", -1));

    assertThat(sides.strangers()).isEqualTo(strangers);
    assertThat(sides.joined().answers().keySet())
        .containsAll(sides.ours().answers().keySet())
        .contains("old-0")
        .noneMatch(strangers::contains);
  }

  @Table(
      """
      3+0                           | true
      3+0; old-1 of another cluster | false
      3+2; old-1 of another cluster | true
      1+3; old-0 silent             | true
      """)
  @DisplayName("confirm the member list, unless an etcd with other data may have given it")
  void memberList(String scene, boolean confirmed) {
    assertThat(Scene.of(scene).look().sides().joined().linearizableMembers().isKnown())
        .isEqualTo(confirmed);
  }
}
