package dev.requorum.e2e.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.ports.task.BackupDescription;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A backup of real etcd")
class ProofTest {

  @ParameterizedTest(name = "etcd {0}")
  @ValueSource(strings = {"3.5.36", "3.6.16"})
  @DisplayName("is compared, and has the revision of its file, whatever was compacted")
  void compactions(String version, @TempDir Path directory) throws IOException {
    try (BareCluster cluster = new BareCluster(version, 1, directory, List.of())) {
      BareBackups backups = new BareBackups(cluster, directory);
      assertCompared("never written to", cluster, backups);

      cluster.etcdctl("demo-0", "put", "a", "1");
      cluster.etcdctl("demo-0", "put", "a", "2");
      cluster.etcdctl("demo-0", "put", "long".repeat(50), "large".repeat(5000));
      cluster.compactAll();
      assertCompared("quiet, and compacted at its newest revision", cluster, backups);

      cluster.etcdctl("demo-0", "del", "--from-key", "a");
      assertCompared("all keys deleted since the compaction", cluster, backups);

      cluster.compactAll();
      assertCompared("the last deletion compacted", cluster, backups);

      cluster.rebuild();
      assertCompared("rebuilt, with a revision that no write has", cluster, backups);
    }
  }

  private static void assertCompared(String state, BareCluster cluster, BareBackups backups)
      throws IOException {
    BackupDescription backup = backups.make(cluster.names).backup();

    assertThat(backup.notCompared()).as(state).isEmpty();
    assertThat(backup.revision()).as(state).isEqualTo(cluster.revision());
  }

  @Nested
  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  @DisplayName("with three members")
  class OfThree {
    private static final String RIGHT = "count-100";

    @AutoClose private BareCluster cluster;
    private BareBackups backups;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
      cluster = new BareCluster(TestCluster.VERSION, 3, directory, List.of());
      backups = new BareBackups(cluster, directory);
      cluster.etcdctl("demo-0", "put", "stock", RIGHT);
    }

    @Test
    @DisplayName("is not refused for what happens between its snapshot and its upload")
    void laterChanges() throws IOException {
      long revision = write("before");
      backups.save(cluster.names);
      write("after");
      cluster.compactAll();

      BackupDescription backup = backups.store().backup();

      assertThat(backup.notCompared()).isEmpty();
      assertThat(backup.revision()).isEqualTo(revision).isEqualTo(backups.restoredRevision(backup));
    }

    @Test
    @DisplayName("is compared although the members have compacted more than its snapshot")
    void compactedMore() throws IOException {
      write("first");
      long compacted = write("second");
      write("third");
      backups.saveWithEtcdctl("demo-0");
      cluster.etcdctl("demo-0", "compact", Long.toString(compacted));

      assertThat(backups.store().backup().notCompared()).isEmpty();
    }

    @Test
    @DisplayName("is stored and marked if a compaction has overtaken its snapshot")
    void overtaken() throws IOException {
      long revision = write("before");
      backups.saveWithEtcdctl("demo-0");
      write("after");
      cluster.compactAll();

      BackupDescription backup = backups.store().backup();

      assertThat(backup.revision()).isEqualTo(revision);
      assertThat(backup.notCompared()).endsWith("or had compacted it");
      assertThat(backups.list()).contains(backup.file() + " (not compared)");
    }

    @Test
    @DisplayName("is stored and marked if all members agree, and only its own hash is another")
    void otherHash() throws IOException {
      backups.saveWithEtcdctl("demo-0");
      backups.changeSnapshot(RIGHT, "count-555");

      var stored = backups.store();

      assertThat(stored.backup().notCompared()).startsWith("its hash is not that of the member");
      assertThat(stored.notDeleted()).isEqualTo("the new backup may have wrong data");
    }

    @Test
    @DisplayName("comes from the next member if the first one has died")
    void memberDied() throws IOException {
      cluster.makeLeader("demo-0");
      cluster.stop("demo-2");
      try {
        BackupDescription backup = backups.make(List.of("demo-2", "demo-1", "demo-0")).backup();

        assertThat(backup.notCompared()).isEmpty();
        assertThat(backup.corruptMembers()).isEmpty();
      } finally {
        cluster.start("demo-2");
      }
    }

    @Test
    @DisplayName("does not come from a member that cannot tell whether it is behind")
    void mayBeBehind() {
      List<String> others = List.of("demo-1", "demo-2");
      others.forEach(cluster::stop);
      try {
        assertThatThrownBy(() -> backups.save(List.of("demo-0")))
            .hasMessageContaining("no member gave a usable snapshot");
      } finally {
        others.forEach(cluster::start);
      }
    }

    @Test
    @DisplayName("has the data of the majority, and is marked if there is no majority")
    void corruptMembers() throws IOException {
      cluster.makeLeader("demo-0");
      cluster.changeOnDisk("demo-1", RIGHT, "count-999");
      BackupDescription beside = backups.make(List.of("demo-1", "demo-2", "demo-0")).backup();

      assertThat(beside.corruptMembers()).containsExactly("demo-1");
      assertThat(beside.notCompared()).isEmpty();
      assertThat(new String(backups.unpacked(beside), ISO_8859_1).contains(RIGHT)).isTrue();

      backups.saveWithEtcdctl("demo-1");
      assertThatThrownBy(backups::store)
          .hasMessageContaining("differs from the data of demo-0, demo-2");

      cluster.changeOnDisk("demo-2", RIGHT, "count-777");
      var disputed = backups.make(cluster.names);

      assertThat(disputed.backup().corruptMembers()).isEmpty();
      assertThat(disputed.backup().notCompared()).endsWith("no majority agrees");
      assertThat(disputed.mayBeWrong()).isTrue();
      assertThat(disputed.notDeleted()).isEqualTo("the new backup may have wrong data");

      cluster.changeOnDisk("demo-1", "count-999", RIGHT);
      cluster.changeOnDisk("demo-2", "count-777", RIGHT);
    }

    private long write(String value) {
      cluster.etcdctl("demo-0", "put", "key", value);
      return cluster.revision();
    }
  }
}
