package dev.requorum.e2e.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.stage.EtcdHttpClient;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.common.exception.CompactedException;
import io.etcd.jetcd.options.WatchOption;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Scenario.ASSURANCE)
@Tag("S23")
@DisplayName("A restore")
class RestoreTest extends Scenario {
  @Test
  @Tag("S22")
  @DisplayName("that is killed twice is tried again in a new directory, within one attempt")
  void isTriedAgain() {
    start();
    EtcdHttpClient.of(cluster).putMebibytes(member(1), 48);
    Baseline before = Baseline.of(cluster, 1);

    cluster.loseDisks(List.of(0, 2));
    String first = killRestore(1);
    String second = killRestore(2);

    before.assertRecoveredBy("Restore");
    assertThat(cluster.attempts()).isEqualTo(1);
    assertThat(cluster.recovery().restore.number).isEqualTo(3);
    assertThat(cluster.recovery().lastKnown.directory).isNotIn(first, second);
    assertThat(member(1).claimAnnotation(ClaimAnnotations.KEPT))
        .contains("=" + first, "=" + second);
  }

  /** Kills etcdutl when it has begun to write, and returns its directory. */
  private String killRestore(int number) {
    Path volume = member(1).disk().resolve("demo-1");
    cluster.await("try " + number, () -> cluster.recovery().restore.number == number);
    String directory = cluster.recovery().restore.directory;
    Path database = volume.resolve(directory + "/member/snap/db");
    long end = System.nanoTime() + LIMIT.toNanos();
    while (!Files.exists(database) && System.nanoTime() < end) {
      // It is written within milliseconds: too fast for the usual waits.
      LockSupport.parkNanos(500_000);
    }
    var etcdutl = site.world().pod(namespace, "demo-restore").process("restore").orElseThrow();
    etcdutl.kill();
    assertThat(etcdutl.awaitEnd(LIMIT)).isEqualTo(137);
    assertThat(database).exists();
    return directory;
  }

  @Test
  @DisplayName("ends the watch of a client with an error, so that it misses nothing in silence")
  void endsWatches() {
    // Only the restore may compact, or the error would prove nothing.
    start(PLAIN_TEXT, NO_COMPACTION);
    List<String> seen = new CopyOnWriteArrayList<>();
    List<Throwable> errors = new CopyOnWriteArrayList<>();
    var endpoints =
        cluster.each(member -> URI.create("http://" + member.local().address() + ":2379"));
    try (Client etcd = Client.builder().endpoints(endpoints).build()) {
      var watches = etcd.getWatchClient();
      watches.watch(
          ByteSequence.from("watched", StandardCharsets.UTF_8),
          WatchOption.builder().withRevision(member(1).status().revision() + 1).build(),
          answer ->
              answer.getEvents().forEach(e -> seen.add(e.getKeyValue().getValue().toString())),
          errors::add);
      member(1).put("watched", "before");
      cluster.await("the client sees a write", () -> seen.contains("before"));

      cluster.loseDisks(List.of(0, 2));
      cluster.awaitCompleted();
      member(1).put("watched", "after");

      cluster.await(
          "the client gets an error",
          () -> errors.stream().anyMatch(CompactedException.class::isInstance));
      assertThat(seen).containsExactly("before");
    }
  }
}
