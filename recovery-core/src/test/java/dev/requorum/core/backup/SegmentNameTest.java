package dev.requorum.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.Compression;
import dev.requorum.ports.task.SnapshotFormat;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The segments of a log")
class SegmentNameTest {
  private static final String TIMELINE = "etcd/demo.log/uid/i-1-1/";
  private static final String PATH =
      TIMELINE + "00000000000001/19999-20003-20261223T091407.250Z.log.zst.age";

  @Test
  @DisplayName("have names with their timeline, revisions, time and format")
  void name() {
    String timeline =
        SegmentName.timeline(new ClusterRef("etcd", "demo"), "uid", Optional.of("i-1-1"));
    var name =
        new SegmentName(
            timeline,
            19_999,
            20_003,
            Instant.parse("2026-12-23T09:14:07.250Z"),
            new SnapshotFormat(Compression.ZSTD, true));

    assertThat(name.path()).isEqualTo(PATH);
    assertThat(SegmentName.of(PATH)).contains(name);
  }

  @Test
  @DisplayName("are found from the path of a backup of their cluster")
  void besideBackup() {
    assertThat(SegmentName.timelinesBeside("etcd/demo/uid/20261223T090000Z-9.db.gz"))
        .isEqualTo("etcd/demo.log/uid/");
  }

  @Test
  @DisplayName("have names that no other file is mistaken for")
  void others() {
    assertThat(
            List.of(
                "notes.txt",
                PATH + ".old",
                PATH.replace("1223", "1341"),
                PATH.replace("0001/", "0002/")))
        .allMatch(path -> SegmentName.of(path).isEmpty());
  }

  @Test
  @DisplayName("are looked for from the group before that of a revision")
  void groups() {
    List<String> groups =
        Stream.of(0, 1, 3, 4).map(number -> TIMELINE + "0000000000000" + number + "/").toList();
    List<String> listed =
        List.of(groups.get(3), TIMELINE + "notes/", groups.get(0), groups.get(2), groups.get(1));

    assertThat(SegmentName.groupsFrom(TIMELINE, 30_000, listed)).isEqualTo(groups.subList(1, 4));
    assertThat(SegmentName.groupsFrom(TIMELINE, 5, listed)).isEqualTo(groups);
  }

  @Test
  @DisplayName("are needed from an hour before the oldest backup on")
  void needed() {
    assertThat(
            Retention.logNeededFrom(
                List.of("a/20261223T090000Z-9.json", "a/20261222T090000Z-6.db.gz", "a/notes")))
        .contains(Instant.parse("2026-12-22T08:00:00Z"));
    assertThat(Retention.logNeededFrom(List.of())).isEmpty();
  }
}
