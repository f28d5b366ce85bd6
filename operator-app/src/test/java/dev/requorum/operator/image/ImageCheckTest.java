package dev.requorum.operator.image;

import static dev.requorum.resources.world.OperatorWorld.repository;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.resources.world.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The check of an image")
class ImageCheckTest {

  @TempDir private Path work;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # file         | time  | user        | layer         | MB | exit code and message
          app/libs/a.jar | 1     | 65532:65532 | abc.tar.gz    | 9  | 0 .*requorum/x:1 .amd64.
          app/operator   | 1     | 65532:65532 | abc/layer.tar | 9  | 0 .*requorum/x:1 .amd64.
          bin/bash       | 1     | 65532:65532 | abc.tar.gz    | 9  | 1 .*holds a shell.*bin/bash
          app/operator   | 1     | 0:0         | abc.tar.gz    | 9  | 1 .*runs as the user '0:0'
          app/libs/a.jar | 99999 | 65532:65532 | abc.tar.gz    | 9  | 1 .*not of 1970-01-01.*a.jar
          app/operator   | 1     | 65532:65532 | abc.tar.gz    | 0  | 1 .*more than 0 MB
          """)
  @DisplayName("refuses a shell, another user, jars of another time, and too large an image")
  void content(String file, long time, String user, String layer, int limit, String result)
      throws Exception {
    Files.setLastModifiedTime(
        Files.writeString(path("root/" + file), "x"), FileTime.fromMillis(time * 1000));
    pack(user, layer);

    assertThat(check(limit)).containsPattern("(?s)^" + result);
  }

  @Test
  @DisplayName("refuses a shell that is a link, and says what an archive lacks")
  void linkAndMissingParts() throws Exception {
    Files.createSymbolicLink(path("root/bin/sh"), Path.of("toolbox"));
    pack("65532:65532", "abc/layer.tar");
    assertThat(check(9)).startsWith("1 ").contains("holds a shell", "bin/sh");

    for (String part : List.of("abc/layer.tar", "manifest.json")) {
      Program.run(work, "tar", "--delete", "-f", "image.tar", part).result();
      assertThat(check(9)).startsWith("1 ").contains("no docker-archive: it holds no " + part);
    }
  }

  private Path path(String name) throws Exception {
    Files.createDirectories(work.resolve(name).getParent());
    return work.resolve(name);
  }

  /** Makes an image of what is below {@code root}, in one layer. */
  private void pack(String user, String layer) throws Exception {
    String config = "{'architecture':'amd64','config':{'User':'%s'}}";
    String index = "[{'Config':'config.json','RepoTags':['requorum/x:1'],'Layers':['%s']}]";
    Files.writeString(path("config.json"), config.formatted(user).replace('\'', '"'));
    Files.writeString(path("manifest.json"), index.formatted(layer).replace('\'', '"'));
    Program.run(work, "tar", "-caf", path(layer), "-C", "root", ".").result();
    Program.run(work, "tar", "-cf", "image.tar", "manifest.json", "config.json", layer).result();
  }

  private String check(int limit) throws Exception {
    Program check = Program.run(work, repository("scripts/image/check"), path("image.tar"), limit);
    return check.code() + " " + check.output() + check.errors();
  }
}
