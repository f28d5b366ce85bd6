package dev.requorum.operator.image;

import static dev.requorum.resources.world.OperatorWorld.read;
import static dev.requorum.resources.world.OperatorWorld.repository;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.resources.world.Program;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is said twice, or only when the image runs, is right. The image itself is run by e2e. */
@DisplayName("The image's definition")
class ImageDefinitionTest {

  private static final String OPTIONS = "operator-app/src/main/image/jvm.options";

  /** What the operator takes besides, with a thousand clusters: docs/decisions/0008-image.md. */
  private static final int BESIDES_THE_HEAP_MIB = 200;

  private final String docker = read("Dockerfile");
  private final String jib = read("operator-app/pom.xml");
  private final String deployment = read("deploy/install.yaml");

  @Test
  @DisplayName("has the same entry point, user and version wherever they stand")
  void same() throws ReflectiveOperationException {
    var entryPoint = all("<arg>(.*?)</arg>", only("(?s)<entrypoint>(.*)</entrypoint>", jib));
    assertThat(all("\"([^\"]+)\"", only("(?m)^ENTRYPOINT (.*)$", docker))).isEqualTo(entryPoint);
    assertThat(Class.forName(entryPoint.get(2)).getMethod("main", String[].class)).isNotNull();
    assertThat(only("(?m)^USER (.*)$", docker))
        .isEqualTo(only("<user>(.*)</user>", jib))
        .as("a number, by which the kubelet can tell that it is not root")
        .matches("[1-9][0-9]*:[0-9]+");
    assertThat(deployment.substring(deployment.indexOf("kind: Deployment")))
        .doesNotContain("runAsUser", "runAsGroup");
    assertThat(only(" image: (\\S+)", deployment))
        .isEqualTo("requorum/operator:" + only("(?s)<parent>.*?<version>(.*?)<", read("pom.xml")));
  }

  @Test
  @DisplayName("has options that Java takes without a word")
  void options(@TempDir Path work) throws Exception {
    assertThat(Program.run(work, Program.JAVA, "@" + repository(OPTIONS), "--version"))
        .extracting(Program::code, Program::errors)
        .containsExactly(0, "");
  }

  @Test
  @DisplayName("leaves room in the Deployment's memory limit for what Java takes besides the heap")
  void memory() {
    int heapPercent = Integer.parseInt(only("(?m)^-XX:MaxRAMPercentage=(\\d+)$", read(OPTIONS)));
    int limit = Integer.parseInt(only("(?s)limits:\\s+memory: (\\d+)Mi", deployment));
    assertThat(limit - limit * heapPercent / 100).isGreaterThanOrEqualTo(BESIDES_THE_HEAP_MIB);
  }

  private static String only(String regex, String text) {
    List<String> found = all(regex, text);
    assertThat(found).as(regex).hasSize(1);
    return found.get(0);
  }

  private static List<String> all(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(hit -> hit.group(1).strip()).toList();
  }
}
