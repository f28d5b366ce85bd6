package dev.requorum.operator.image;

import static dev.requorum.resources.world.OperatorWorld.read;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The image's Java runtime")
class RuntimeModulesTest {

  private static final String LIST = "scripts/image/modules";

  /** Written by the build: what the operator runs with, without what its tests add. */
  private static final String CLASS_PATH = "operator-app/target/runtime-classpath";

  /** In the image although no class refers to it. */
  private static final String BY_NAME_ONLY = "jdk.crypto.ec";

  @Test
  @DisplayName("has, or names as left out, exactly the modules that the operator refers to")
  void modules() {
    Set<String> referredTo = new TreeSet<>();
    List<String> unnamed = new ArrayList<>(List.of("target/classes"));
    for (String entry : read(CLASS_PATH).strip().split(":")) {
      ModuleFinder.of(Path.of(entry)).findAll().stream()
          .map(ModuleReference::descriptor)
          .filter(module -> !module.isAutomatic())
          .findFirst()
          .ifPresentOrElse(
              module -> module.requires().forEach(needed -> referredTo.add(needed.name())),
              () -> unnamed.add(entry));
    }
    referredTo.addAll(jdeps(unnamed));
    referredTo.removeIf(module -> !module.matches("(java|jdk)\\..*"));
    referredTo.add(BY_NAME_ONLY);

    assertThat(read(LIST).lines())
        .as(LIST)
        .filteredOn(line -> line.matches("[+-].*"))
        .map(line -> line.split("\\s+")[1])
        .hasSameElementsAs(referredTo);
  }

  /** The modules that the classes of these entries refer to. */
  private static List<String> jdeps(List<String> entries) {
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said);
    Stream<String> options = Stream.of("-s", "--multi-release", "17", "--ignore-missing-deps");
    String[] arguments = Stream.concat(options, entries.stream()).toArray(String[]::new);
    int status = ToolProvider.findFirst("jdeps").orElseThrow().run(out, out, arguments);
    assertThat(status).as("jdeps: %s", said).isZero();
    return said.toString().lines().map(line -> line.replaceFirst(".* -> ", "")).toList();
  }
}
