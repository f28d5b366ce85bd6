package dev.requorum.e2e.year;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.resources.api.EtcdClusterSpec;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("unit")
@DisplayName("The changes of a year")
class ChangeTest {

  @Test
  @DisplayName("leave out no field of the spec")
  void everyField() {
    List<String> fields =
        Stream.of(EtcdClusterSpec.class.getFields())
            .filter(field -> !Modifier.isStatic(field.getModifiers()))
            .map(Field::getName)
            .toList();

    assertThat(Stream.of(Change.values()).flatMap(change -> change.fields.stream()))
        .hasSameElementsAs(fields);
  }

  @Test
  @DisplayName("come in an order that the seed chooses, each after those that it needs")
  void order() {
    List<Change> order = Change.shuffled(1);

    assertThat(order)
        .containsExactlyInAnyOrder(Change.values())
        .isEqualTo(Change.shuffled(1))
        .isNotEqualTo(Change.shuffled(2))
        .startsWith(Change.UPGRADE_OF_OPERATOR)
        .containsSubsequence(Change.MOVE_TO_TLS, Change.NEW_CA)
        .containsSubsequence(Change.GROW, Change.SHRINK)
        .containsSubsequence(Change.UPGRADE, Change.DOWNGRADE);
  }
}
