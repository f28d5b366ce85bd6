package dev.requorum.programs.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.requorum.jetcd.Revision;
import dev.requorum.ports.keys.HistoryOrder;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.SnapshotFormat;
import dev.requorum.ports.task.TimelineStart;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.log.Segment;
import dev.requorum.programs.log.StoredLog;
import dev.requorum.programs.log.StoredStarts;
import dev.requorum.programs.packing.AgeKeys;
import io.etcd.jetcd.api.KeyValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("unit")
@Tag("B10")
@DisplayName("The history of a log with a gap and a rebuild")
class HistoryCommandTest {
  private static final Instant AT = Instant.parse("2026-12-23T09:00:00Z");

  private Destination destination;
  @AutoClose private Bucket bucket;

  @BeforeEach
  void store(@TempDir Path claim) throws IOException {
    destination = new Destination("claim", "", "fs", Map.of("root", claim.toString()));
    bucket = new Bucket(destination);
    add("log/z/", revision(2, 1, "/shop/early"));
    add(
        "log/z/",
        revision(3, 2, "/shop/early"),
        revision(4, 1, "/shop/a"),
        revision(5, 2, "/shop/a"));
    add(
        "log/z/",
        revision(5, 2, "/shop/a"),
        revision(6, 1, "/shop/ab", "/other"),
        revision(
            7,
            0,
            IntStream.range(0, 1200).mapToObj(i -> "/shop/orders/" + i).toArray(String[]::new)));
    add("log/z/", revision(10, 0, "/shop/\033[2J\n\377"));
    new StoredStarts(bucket)
        .add(
            new TimelineStart(
                "log/a/",
                AT.plusSeconds(20),
                Optional.of(new TimelineStart.Link("backup", 6, 30))));
    add("log/a/", revision(31, 0, "/shop/a"));
  }

  @Test
  @DisplayName("sums up a prefix, and shows what is not known")
  void prefix() throws IOException {
    assertThat(ask("prefix", "/shop/"))
        .isEqualToNormalizingWhitespace(
            """
        TIME                  REVISION  CHANGE
        2026-12-23T09:00:04Z  4-6       created 2, updated 1 keys in /shop/
        2026-12-23T09:00:07Z  7         deleted 1,200 keys in /shop/orders/
        -                     -         unknown: the revisions 8 to 9 are missing in the log
        2026-12-23T09:00:10Z  10        deleted /shop/\\x1b[2J\\x0a\\xff
        2026-12-23T09:00:20Z  30        the cluster was rebuilt with the data of revision 6
        2026-12-23T09:00:31Z  31        deleted /shop/a

        This is the log from 2026-12-23T09:00:04Z to 2026-12-23T09:00:31Z.
        """);
  }

  @Test
  @DisplayName("has each change of one key")
  void key() throws IOException {
    assertThat(ask("key", "/shop/a").lines())
        .filteredOn(row -> row.contains("/shop/"))
        .map(row -> row.replaceAll("^\\S+ +| (?= )", ""))
        .containsExactly("4 created /shop/a", "5 updated /shop/a", "31 deleted /shop/a");
  }

  private String ask(String kind, String name) throws IOException {
    var out = new ByteArrayOutputStream();
    new HistoryCommand(
            HistoryCommand.Question.of(
                List.of(kind, RestoredEtcd.hex(name), AT.plusSeconds(4).toString())),
            new PrintStream(out, true, UTF_8))
        .run(new HistoryOrder(destination, "log/", List.of()));
    return out.toString(UTF_8);
  }

  private void add(String timeline, Revision... revisions) throws IOException {
    new StoredLog(bucket, timeline, AgeKeys.none())
        .add(new Segment(timeline, new TreeMap<>(), List.of(revisions)), SnapshotFormat.GZIP);
  }

  private static Revision revision(long number, long version, String... keys) {
    return new Revision(
        number,
        AT.plusSeconds(number),
        Stream.of(keys)
            .map(
                key ->
                    KeyValue.newBuilder()
                        .setKey(ByteString.copyFrom(key, ISO_8859_1))
                        .setVersion(version)
                        .setValue(ByteString.copyFromUtf8(version == 0 ? "" : "secret"))
                        .build())
            .map(key -> new Revision.Change(version == 0, ByteBuffer.wrap(key.toByteArray()), 0))
            .toList());
  }
}
