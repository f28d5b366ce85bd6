package dev.requorum.programs.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.Moment;
import dev.requorum.programs.log.LoneEtcd;
import dev.requorum.programs.pod.PodFiles;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The release 264cc784 made these files from etcd 3.6.16. Never write them anew. */
@DisplayName("A backup and its log of an earlier release")
class ReleasedLogTest {
  private static final Path GOLDEN =
      Path.of("src/test/resources/dev/requorum/programs/fetch").toAbsolutePath();

  @TempDir private Path scratch;

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"gzip", "zstd-age"})
  @DisplayName("are restored alone, up to a revision, and to the end with their leases")
  void restored(String format) throws IOException, InterruptedException {
    assertThat(LoneEtcd.changesIn(fetch(format, Optional.empty())))
        .map(ReleasedLogTest::inWords)
        .containsExactly("changed=1 at 3", "gone/a=1 at 4", "gone/b=1 at 5", "kept=1 at 2");
    assertThat(
            LoneEtcd.changesIn(
                fetch(format, Optional.of(new Moment(Optional.empty(), OptionalLong.of(6))))))
        .map(ReleasedLogTest::inWords)
        .containsExactly("changed=2 at 6", "gone/a=1 at 4", "gone/b=1 at 5", "kept=1 at 2");

    try (LoneEtcd etcd = LoneEtcd.restoring("3.6.16", fetch(format, Optional.of(Moment.LATEST)))) {
      var member = new MemberRevisions(etcd.channels, etcd.endpoint);
      assertThat(etcd.keysAt(8))
          .map(ReleasedLogTest::inWords)
          .containsExactly("changed=2 at 6", "kept=1 at 2", "leased=1 at 7");
      assertThat(member.grantedTtls(member.leases()).values())
          .containsExactlyInAnyOrder(1800L, 3600L);
    }
  }

  private Path fetch(String format, Optional<Moment> upTo) throws IOException {
    var place = new PodFiles(scratch, scratch.resolve("none"), scratch.resolve("message"));
    var claim =
        new Destination(
            "claim backups",
            "",
            "fs",
            Map.of("root", GOLDEN.resolve("264cc784/" + format).toString()));
    var key = new Destination.MountedSecret("key", GOLDEN.resolve("format-2-key").toString());
    new FetchBackupCommand(
            new FetchOrder(
                claim,
                Optional.empty(),
                Optional.of(LoneEtcd.CLUSTER),
                Optional.empty(),
                "3.6.16",
                Optional.empty(),
                List.of(key),
                upTo))
        .run(place);
    return place.snapshot();
  }

  private static String inWords(KeyValue one) {
    return "%s=%s at %d"
        .formatted(
            one.getKey().toStringUtf8(), one.getValue().toStringUtf8(), one.getModRevision());
  }
}
