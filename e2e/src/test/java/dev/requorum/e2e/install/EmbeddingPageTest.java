package dev.requorum.e2e.install;

import static dev.requorum.e2e.install.ExampleOperator.EXAMPLES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.stage.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("As docs/embedding.md says")
class EmbeddingPageTest {

  @Test
  @DisplayName("the examples run the Reconciler that it shows")
  void reconciler() throws IOException {
    String source =
        Files.readString(
            EXAMPLES.resolve("operator-sdk/src/main/java/com/example/store/StoreReconciler.java"));

    assertThat(Terminal.shown("embedding.md", "implements Reconciler"))
        .isEqualTo(source.substring(source.indexOf("@ControllerConfiguration")));
  }

  @Test
  @DisplayName("the adapters bring neither Netty nor vert.x")
  void nothingIsBrought() {
    assertThat(ExampleOperator.OKHTTP.built().toFile().list())
        .anyMatch(jar -> jar.startsWith("adapter-jetcd-"))
        .noneMatch(jar -> jar.matches("(netty|vertx)-.*"));
  }

  @Test
  @Tag(Scenario.ASSURANCE)
  @DisplayName("an operator on Spring Boot keeps Netty 4.1 and vert.x 4, and excludes nothing")
  void nothingIsReplaced() throws IOException {
    try (var jar = new ZipFile(ExampleOperator.SPRING_BOOT.built().toFile())) {
      List<String> files = jar.stream().map(ZipEntry::getName).toList();
      assertThat(files)
          .filteredOn(f -> f.contains("/netty-"))
          .isNotEmpty()
          .allMatch(f -> f.contains("-4.1."));
      assertThat(files)
          .filteredOn(f -> f.contains("/vertx-"))
          .isNotEmpty()
          .allMatch(f -> f.contains("-4."));
    }
    assertThat(EXAMPLES.resolve("operator-sdk/spring-boot/pom.xml"))
        .content()
        .doesNotContain("<exclusion");
  }
}
