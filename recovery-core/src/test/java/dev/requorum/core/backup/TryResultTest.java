package dev.requorum.core.backup;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.ports.backup.BackupTry;
import dev.requorum.ports.backup.BackupTry.Failed;
import dev.requorum.ports.backup.BackupTry.Running;
import dev.requorum.ports.backup.BackupTry.Starting;
import dev.requorum.ports.backup.BackupTry.Stored;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A try to make a backup is given up")
class TryResultTest extends BackupFixture {

  private static final BackupTry RUNS = attempt(new Running("step 1"));

  @Test
  @DisplayName("after its deadline, even if its node reports")
  void deadline() {
    assertThat(failure(RUNS, RUNS.deadline())).isEmpty();
    assertThat(failure(RUNS, RUNS.deadline().plusSeconds(1)))
        .contains("its pod did not end by 2026-01-31T14:00:00Z");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1 node silent", "1 node off"})
  @DisplayName("at once if its node does not report")
  void silentNode(String look) {
    cluster = Optional.of(Look.of(look).turn());

    assertThat(failure(RUNS, NOW)).contains("the node node-1 of its pod does not report");
  }

  @Test
  @DisplayName("after the grace period of an eviction, also if nothing is known of its node")
  void evicted() {
    cluster = Optional.empty();
    BackupTry evicted = with(RUNS, "removalDue", Optional.of(NOW));

    assertThat(failure(evicted, NOW)).isEmpty();
    assertThat(failure(evicted, NOW.plusSeconds(1)))
        .contains("its pod was deleted or evicted before it ended");
  }

  @Test
  @DisplayName("after five minutes if something keeps its pod from starting")
  void doesNotStart() {
    BackupTry troubled = attempt(new Starting(Optional.of("no node has room")));

    assertThat(failure(troubled, NOW.plusSeconds(300))).isEmpty();
    assertThat(failure(troubled, NOW.plusSeconds(301)))
        .contains("its pod does not start: no node has room");
    assertThat(failure(attempt(new Starting(Optional.empty())), NOW.plusSeconds(301))).isEmpty();
  }

  @Test
  @DisplayName("not if its pod has reported its end")
  void ended() {
    Instant late = RUNS.deadline().plusSeconds(1);

    assertThat(failure(attempt(new Stored(backup(0), Optional.empty())), late)).isEmpty();
    assertThat(failure(attempt(new Failed("no space")), late)).contains("no space");
  }

  private Optional<String> failure(BackupTry attempt, Instant at) {
    current = Optional.of(attempt);
    return decide(due(), at).next().failure();
  }
}
