package dev.requorum.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("unit")
class RecordConstructorsTest {

  private static final Path RELEASED = Path.of("src/test/resources/record-constructors.txt");

  @Test
  @DisplayName("No public record of the libraries gains a constructor")
  void noFurtherConstructor() throws IOException {
    List<String> withSeveral =
        new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(location -> !location.contains("tests.jar"))
                .importPackages(
                    "dev.requorum.ports",
                    "dev.requorum.core",
                    "dev.requorum.fabric8",
                    "dev.requorum.jetcd")
                .stream()
                .filter(type -> type.isRecord() && !type.getName().contains(".internal."))
                .map(JavaClass::reflect)
                .filter(
                    type ->
                        Modifier.isPublic(type.getModifiers()) && type.getConstructors().length > 1)
                .map(type -> type.getName() + " " + type.getConstructors().length)
                .toList();

    assertThat(withSeveral)
        .as("put a new fact into Additions: see CONTRIBUTING.md, How to add")
        .containsExactlyInAnyOrderElementsOf(Files.readAllLines(RELEASED));
  }
}
