package dev.requorum.programs.fetch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.BackupCommands;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.compare.SnapshotData;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first release made these files from etcd 3.5.36. Never write them anew. */
@DisplayName("A backup of the first release")
@Tag("unit")
class FormatOneTest {

  private static final Path GOLDEN =
      Path.of("src/test/resources/dev/requorum/programs/fetch/format-1").toAbsolutePath();
  private static final String NAME = "default/demo/uid/20261223T090000Z-6";
  private static final Destination CLAIM =
      new Destination("claim backups", "", "fs", Map.of("root", GOLDEN.toString()));

  private final PodFiles place;

  FormatOneTest(@TempDir Path scratch) {
    place = new PodFiles(scratch, scratch.resolve("none"), scratch.resolve("message"));
  }

  @Test
  @DisplayName("is listed, as one that was compared")
  void listed() {
    assertThat(run(TaskCommands.LIST_BACKUPS, Json.write(CLAIM), "default", "demo"))
        .hasLineCount(2)
        .containsPattern("2026-12-23T09:00:00Z +6 +v3.5.36 ")
        .endsWith(NAME + ".db.gz\n");
  }

  @Test
  @DisplayName("is fetched for a restore, and has the revision and the hash that etcd gave")
  void fetched() throws IOException {
    var cluster = Optional.of(new ClusterRef("default", "demo"));
    var order = new FetchOrder(CLAIM, Optional.empty(), cluster, Optional.empty(), "3.6.16");

    run(TaskCommands.FETCH_BACKUP, Json.write(order));

    try (BoltFile file = BoltFile.open(place.snapshot())) {
      assertThat(new SnapshotData(file).hash()).isEqualTo(new DataHash(3, 6, 3706042470L));
    }
  }

  @Test
  @DisplayName("has no field that is missing or different today, so that release reads new ones")
  void writtenAlike() throws IOException {
    String stored = Files.readString(GOLDEN.resolve(NAME + ".json"));

    String today = Json.write(Json.read(stored, BackupDescription.class));

    assertThat(Json.read(today, JsonNode.class).properties())
        .containsAll(Json.read(stored, JsonNode.class).properties());
  }

  private String run(String... words) {
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(said, true, UTF_8);
    int code = new BackupCommands(place, out, out).run(List.of(words));
    assertThat(code).as(said.toString(UTF_8)).isZero();
    return said.toString(UTF_8);
  }
}
