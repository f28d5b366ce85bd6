package dev.requorum.resources.status;

import static dev.requorum.resources.world.OperatorWorld.read;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.resources.api.AuthSpec;
import dev.requorum.resources.api.ClientServiceSpec;
import dev.requorum.resources.api.CompactionSpec;
import dev.requorum.resources.api.EtcdBackup;
import dev.requorum.resources.api.EtcdClusterSpec;
import dev.requorum.resources.api.EtcdKeyRestore;
import dev.requorum.resources.api.EtcdRestore;
import dev.requorum.resources.api.EtcdUserSpec;
import dev.requorum.resources.api.NetworkPolicySpec;
import dev.requorum.resources.api.PodTemplate;
import dev.requorum.resources.api.RecoverySpec;
import dev.requorum.resources.api.StorageSpec;
import dev.requorum.resources.api.UpkeepSpec;
import io.fabric8.generator.annotation.Default;
import java.lang.reflect.Modifier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("docs/reference.md lists")
class ReferenceTest {

  private final String page = read("docs/reference.md");

  @ParameterizedTest
  @EnumSource
  @DisplayName("every condition")
  void conditions(Finding.Type condition) {
    assertThat(page).contains("\n| `%s` |".formatted(condition.word()));
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        EtcdBackup.Spec.class,
        EtcdRestore.Spec.class,
        EtcdKeyRestore.Spec.class,
        EtcdClusterSpec.class,
        EtcdUserSpec.class,
        AuthSpec.class,
        ClientServiceSpec.class,
        CompactionSpec.class,
        NetworkPolicySpec.class,
        StorageSpec.class,
        UpkeepSpec.class,
        RecoverySpec.class,
        PodTemplate.Spec.class
      })
  @DisplayName("every field, with the default of the definition")
  void fields(Class<?> spec) {
    assertThat(spec.getFields()).isNotEmpty();
    for (var field : spec.getFields()) {
      Default value = field.getAnnotation(Default.class);
      String cell = value == null ? "" : " | `%s` |".formatted(value.value());
      if (!Modifier.isStatic(field.getModifiers())) {
        assertThat(page).contains("`" + field.getName() + "`" + cell);
      }
    }
  }
}
