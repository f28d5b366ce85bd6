package dev.requorum.e2e.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.ports.task.BackupDescription;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Searches for a sound backup that is refused. An application uses the cluster, which compacts by
 * itself and is rebuilt halfway. {@code BACKUPS} sets how many backups are made on each version.
 */
@Tag(Scenario.ASSURANCE)
@DisplayName("Backups in a row of a cluster in use")
class BackupsInARowTest {

  private static final int BACKUPS = Program.count("BACKUPS", 200);
  private static final int PLANTS_EACH = 20;
  private static final String RIGHT = "count-100";
  private static final String WRONG = "count-999";

  private BareCluster cluster;
  private BareBackups backups;

  @ParameterizedTest(name = "etcd {0}")
  @ValueSource(strings = {"3.5.36", "3.6.16"})
  @DisplayName("are all compared, have the revisions of their files, and find each corrupt member")
  void inARow(String version, @TempDir Path directory) throws IOException {
    try (BareCluster bare = new BareCluster(version, 3, directory, Application.COMPACTION);
        Application application = Application.at(List.copyOf(bare.urls(bare.names).values()))) {
      cluster = bare;
      backups = new BareBackups(cluster, directory);
      cluster.etcdctl("demo-0", "put", "stock", RIGHT);
      application.awaitWrite();
      List<Long> revisions = new ArrayList<>();
      for (int number = 1; number <= BACKUPS; number++) {
        if (number == BACKUPS / 2 + 1) {
          cluster.rebuild();
          application.awaitWrite();
        }
        revisions.add(
            number % PLANTS_EACH == 0 ? besideCorruptMember(number) : backUp(number, List.of()));
      }
      System.out.printf(
          "etcd %s: %d backups at %d revisions, %d of them beside a corrupt member%n",
          version, revisions.size(), revisions.stream().distinct().count(), BACKUPS / PLANTS_EACH);
    }
  }

  /** Each member is the corrupt one in turn, and every other time it leads. */
  private long besideCorruptMember(int number) throws IOException {
    int round = number / PLANTS_EACH;
    String member = cluster.names.get(round / 2 % cluster.names.size());
    cluster.changeOnDisk(member, RIGHT, WRONG);
    if (round % 2 == 0) {
      cluster.makeLeader(member);
    }
    long revision = backUp(number, List.of(member));
    cluster.changeOnDisk(member, WRONG, RIGHT);
    System.out.printf("etcd %s: backup %d named %s%n", cluster.version, number, member);
    return revision;
  }

  /** Each member is the first source in turn. */
  private long backUp(int number, List<String> corrupt) throws IOException {
    List<String> sources = new ArrayList<>(cluster.names);
    Collections.rotate(sources, number);

    BackupDescription backup = backups.make(sources).backup();

    String which = "backup %d: %s".formatted(number, backup);
    assertThat(backup.notCompared()).as(which).isEmpty();
    assertThat(backup.corruptMembers()).as(which).isEqualTo(corrupt);
    assertThat(backup.revision()).as(which).isEqualTo(backups.restoredRevision(backup));
    assertThat(new String(backups.unpacked(backup), ISO_8859_1).contains(WRONG))
        .as(which)
        .isFalse();
    return backup.revision();
  }
}
