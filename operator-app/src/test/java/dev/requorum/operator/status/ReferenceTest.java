package dev.requorum.operator.status;

import static dev.requorum.operator.world.OperatorWorld.read;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.operator.api.AuthSpec;
import dev.requorum.operator.api.ClientServiceSpec;
import dev.requorum.operator.api.CompactionSpec;
import dev.requorum.operator.api.EtcdBackup;
import dev.requorum.operator.api.EtcdClusterSpec;
import dev.requorum.operator.api.EtcdKeyRestore;
import dev.requorum.operator.api.EtcdRestore;
import dev.requorum.operator.api.EtcdUserSpec;
import dev.requorum.operator.api.NetworkPolicySpec;
import dev.requorum.operator.api.PodTemplate;
import dev.requorum.operator.api.RecoverySpec;
import dev.requorum.operator.api.StorageSpec;
import dev.requorum.operator.api.UpkeepSpec;
import io.fabric8.generator.annotation.Default;
import java.lang.reflect.Modifier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("docs/reference.md lists")
class ReferenceTest {

  private static final String SOURCES = "operator-app/src/main/java/dev/requorum/operator/";

  private final String page = read("docs/reference.md");

  @ParameterizedTest
  @CsvSource({
    "config/OperatorConfig.java, [A-Z]+_[A-Z_]+",
    "telemetry/OperatorMetrics.java, (requorum|process)[.][a-z.]+",
    "telemetry/ClusterGauges.java, requorum_[a-z_]+"
  })
  @DisplayName("every setting and every metric")
  void literals(String file, String form) {
    assertThat(Pattern.compile("\"(" + form + ")\"").matcher(read(SOURCES + file)).results())
        .isNotEmpty()
        .allSatisfy(found -> assertThat(page).contains("`" + found.group(1).replace('.', '_')));
  }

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
