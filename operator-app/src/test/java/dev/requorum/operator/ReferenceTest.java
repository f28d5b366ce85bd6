package dev.requorum.operator;

import static dev.requorum.resources.world.OperatorWorld.read;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
}
