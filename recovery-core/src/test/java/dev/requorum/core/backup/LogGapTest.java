package dev.requorum.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Copy;
import dev.requorum.ports.Fact;
import dev.requorum.ports.backup.LogGap;
import dev.requorum.ports.backup.LogPod;
import dev.requorum.ports.backup.LogPod.State;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.LogRecord.Chain;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A continuous log whose pod has left out the revisions from 171 to 200")
class LogGapTest extends LogFixture {
  private static final LogPod WITH_GAP =
      POD.withGap(
          Optional.of(
              new LogGap(200, "it was too far behind", says(230, 0, 7).value().orElseThrow())));

  @Test
  @DisplayName("ends with the last revision before the gap, and asks for a backup")
  void ends() {
    pod = Optional.of(WITH_GAP);

    LogDecision decision = decide(RUNNING);

    assertThat(chain(decision)).isEqualTo(CHAIN.withProgress(170, NOW.minusSeconds(1)).asEnded());
    assertThat(next(decision).trouble())
        .contains("it begins again with a backup, because it was too far behind");
    assertThat(decision.backups().nextAt()).contains(NOW);
  }

  @Test
  @DisplayName("begins again with that backup, and goes on with the same pod")
  void beginsAgain() {
    LogDecision begun = decide(endedAndBackedUpAt(200));
    assertThat(chain(begun)).isEqualTo(new Chain(FIRST, "bucket", NOW, 200, 200, NOW, false));
    assertThat(begun.discard()).isEmpty();

    LogRecord earlier = record(chain(begun).withProgress(200, NOW.minusSeconds(30)));
    assertThat(chain(decide(earlier))).isEqualTo(chain(begun).withProgress(230, NOW));
  }

  @Test
  @DisplayName("keeps the pod while it waits for the backup, even if the pod misses an answer")
  void keepsPod() {
    LogRecord ended = ended();
    assertThat(decide(ended).discard()).isEmpty();

    pod = Optional.of(Copy.with(POD, "progress", Fact.unknown("timed out")));
    assertThat(decide(ended).discard()).isEmpty();
  }

  @Test
  @DisplayName("removes a pod that has failed, is outdated, or is of another timeline")
  void removesPod() {
    LogRecord ended = ended();
    for (LogPod useless :
        List.of(
            Copy.with(WITH_GAP, "state", State.GONE),
            Copy.with(WITH_GAP, "outdated", true),
            Copy.with(WITH_GAP, "timeline", "other"))) {
      pod = Optional.of(useless);
      assertThat(decide(ended).discard()).contains("pod");
    }
  }

  @Test
  @DisplayName("names the moments that may be missing when it begins again")
  void missingMoments() {
    LogRecord ended = endedAndBackedUpAt(200);

    assertThat(MissingMoments.between(ended, next(decide(ended))))
        .contains(
            "The continuous log may lack the moments from 2026-01-31T11:59:59Z to 2026-01-31T12:00:00Z: it begins again with a backup, because it was too far behind");
  }

  @Test
  @DisplayName("names no moments unless it has ended, and begins again later in the same timeline")
  void noMissingMoments() {
    LogRecord ended = record(CHAIN.asEnded());
    Chain later = new Chain(FIRST, "bucket", NOW, 200, 200, NOW, false);

    assertThat(MissingMoments.between(RUNNING, record(later))).isEmpty();
    assertThat(
            List.of(
                later.asEnded(),
                Copy.with(later, "timeline", "other"),
                Copy.with(later, "after", CHAIN.revision())))
        .allSatisfy(next -> assertThat(MissingMoments.between(ended, record(next))).isEmpty());
  }

  private LogRecord ended() {
    pod = Optional.of(WITH_GAP);
    return next(decide(RUNNING));
  }

  private LogRecord endedAndBackedUpAt(long revision) {
    LogRecord ended = ended();
    backups = remembering(atRevision(inTimeline(0, FIRST), revision));
    return ended;
  }
}
