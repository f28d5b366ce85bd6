package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.rebuild.Rebuilds.DIRECTORY;
import static dev.requorum.core.internal.rebuild.Rebuilds.fenced;
import static dev.requorum.core.internal.rebuild.Rebuilds.next;
import static dev.requorum.core.internal.rebuild.Rebuilds.pod;
import static dev.requorum.core.internal.rebuild.Rebuilds.stopped;
import static dev.requorum.core.model.Look.lost;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("S23")
@DisplayName("S23: demo-2 is stopped, and a new directory is made of its data")
class RestoringTest {

  private static final Fact<Optional<RestoreView>> FAILED =
      pod("i-1-3", RestoreView.State.FAILED, "no space left on device");

  @ParameterizedTest
  @EnumSource
  @DisplayName("a restore makes a new cluster of it, a forced one a copy as it is")
  void ordered(Strategy strategy) {
    Decision decision = next(stopped(), tries(strategy, 0));
    RestoreOrder order = ((Action.Restore) decision.action()).order();

    assertThat(order.survivor()).isEqualTo("demo-2");
    assertThat(order.from()).isEmpty();
    assertThat(order.directory()).isEqualTo(DIRECTORY);
    assertThat(order.newCluster().map(RestoreOrder.NewCluster::revisionBump))
        .isEqualTo(strategy == Strategy.RESTORE ? Optional.of(Recorded.BUMP) : Optional.empty());
    assertThat(decision.message())
        .startsWith(strategy == Strategy.RESTORE ? "Restoring" : "Copying");
  }

  @ParameterizedTest(name = "its pod is {0} {1}: {2} ({3})")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UNDER_WAY | ''            | None           | RESTORING | to make directory i-1-1
          UNDER_WAY | Unschedulable | None           | RESTORING | Unschedulable
          STALLED   | ErrImagePull  | None           | RESTORING | cannot start: ErrImagePull
          SUCCEEDED | ''            | MarkVolumes    | ADOPTING  | directory i-1-1
          FAILED    | killed        | DiscardRestore | RESTORING | failed and is repeated: killed
          FAILED    | deleted       | None           | RESTORING | pod demo-2-restore to be deleted
          """)
  void follows(RestoreView.State state, String detail, String act, Reason reason, String inWords) {
    Fact<Optional<RestoreView>> pod = pod(DIRECTORY, state, detail);
    Look look = stopped().restore(detail.equals("deleted") ? going(pod) : pod);
    Decision decision = next(look, tries(Strategy.RESTORE, 1));

    assertThat(decision.action().getClass().getSimpleName()).isEqualTo(act);
    assertThat(decision.reason()).isEqualTo(reason);
    assertThat(decision.message()).contains(inWords);
  }

  @Test
  @DisplayName("a try whose pod never came to be is made as it is recorded")
  void sameTry() {
    assertThat(directory(next(stopped(), tries(Strategy.RESTORE, 2)))).isEqualTo("i-1-2");
  }

  @Test
  @DisplayName(
      "a survivor that somebody started in between may have new data, so a new try is made")
  void ranSince() {
    Fact<Optional<RestoreView>> made = pod("i-1-1", RestoreView.State.SUCCEEDED, "");
    Decision stop = next(fenced().restore(made), tries(Strategy.RESTORE, 1));
    assertThat(stop.action()).isInstanceOf(Action.Resize.class);
    Decision discard = next(stopped().restore(made), stop.next());
    assertThat(discard.action()).isInstanceOf(Action.DiscardRestore.class);
    assertThat(discard.message()).endsWith("the survivor ran since");
    assertThat(directory(next(stopped(), discard.next()))).isEqualTo("i-1-2");
  }

  @Test
  @DisplayName("after three failures it waits for a human, and says what to do")
  void failedForGood() {
    Decision decision = next(stopped().restore(FAILED), tries(Strategy.RESTORE, 3));

    assertThat(decision.action()).isEqualTo(Action.none());
    assertThat(decision.reason()).isEqualTo(Reason.RESTORE_FAILED);
    assertThat(decision.blocked()).isTrue();
    assertThat(decision.message())
        .contains("All 3 tries", "failed: no space left on device. Enlarge", "delete pod demo-2");
  }

  @Test
  @DisplayName("a claim that has grown since the last try has it made again, once for each growth")
  void moreRoom() {
    RecoveryRecord record = tries(Strategy.RESTORE, 3);
    for (long bytes : List.of(2_000_000L, 3_000_000L)) {
      Incident full =
          IncidentDraft.of(record.incident().orElseThrow())
              .restoring(new RestoreTry(3, OptionalLong.of(bytes - 1_000_000), false))
              .build();
      Look same = ofBytes(bytes - 1_000_000).restore(FAILED);
      Decision held = same.decide(record.withIncident(Optional.of(full)));
      assertThat(held.reason()).isEqualTo(Reason.RESTORE_FAILED);

      Decision again = ofBytes(bytes).restore(FAILED).decide(held.next());
      assertThat(again.action()).isInstanceOf(Action.DiscardRestore.class);
      Decision next = ofBytes(bytes).decide(again.next());
      assertThat(directory(next)).isEqualTo("i-1-4");
      assertThat(next.next().incident().flatMap(Incident::restore).orElseThrow().capacity())
          .hasValue(bytes);
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("ways")
  @DisplayName("a human who deletes the pod has it tried again, in a directory of its own")
  void triedAgain(String story, List<Look> looks) {
    RecoveryRecord record = tries(Strategy.RESTORE, 3);
    for (Look look : looks) {
      record = look.decide(record).next();
    }
    assertThat(directory(stopped().decide(record))).isEqualTo("i-1-4");
  }

  static Stream<Arguments> ways() {
    Look gaveUp = stopped().restore(FAILED);
    return Stream.of(
        arguments("it is gone at once", List.of(gaveUp)),
        arguments("it takes a while", List.of(gaveUp, stopped().restore(going(FAILED)))),
        arguments(
            "meanwhile it cannot be looked for",
            List.of(gaveUp, stopped().restore(Fact.unknown("timed out")))),
        arguments(
            "meanwhile Kubernetes cannot be read",
            List.of(gaveUp, stopped().hidden(WorkloadPart.STATEFUL_SET))));
  }

  @Test
  @DisplayName(
      "every claim keeps its former directory, and the survivor's also those of failed tries")
  void keeps() {
    Look look =
        stopped().volume(1, "claim-1").restore(pod("i-1-3", RestoreView.State.SUCCEEDED, ""));
    RecoveryRecord record =
        Recorded.rebuilding(lost(), Step.ADOPT, Recorded.plan(Strategy.RESTORE, 2), 3);
    KeptDirectory top = new KeptDirectory(Recorded.INCIDENT, Optional.empty());
    Optional<String> third = Optional.of("i-1-3");

    assertThat(((Action.MarkVolumes) next(look, record).action()).marks())
        .containsExactlyInAnyOrder(
            new VolumeMark(
                "demo-1", "claim-1", new VolumeMarks(third, Optional.empty(), List.of(top))),
            new VolumeMark(
                "demo-2",
                "claim-2",
                new VolumeMarks(
                    third,
                    Optional.of(Look.id(2)),
                    List.of(
                        top,
                        new KeptDirectory(Recorded.INCIDENT, Optional.of("i-1-1")),
                        new KeptDirectory(Recorded.INCIDENT, Optional.of("i-1-2"))))));
  }

  private static RecoveryRecord tries(Strategy strategy, int number) {
    return Recorded.rebuilding(lost(), Step.RESTORE, Recorded.plan(strategy, 2), number);
  }

  private static String directory(Decision decision) {
    return ((Action.Restore) decision.action()).order().directory();
  }

  /** Stopped, with a claim of that size. */
  private static Look ofBytes(long capacity) {
    return stopped().volume(2, volume -> with(volume, "capacity", OptionalLong.of(capacity)));
  }

  private static Fact<Optional<RestoreView>> going(Fact<Optional<RestoreView>> pod) {
    return pod.map(found -> found.map(one -> with(one, "terminating", true)));
  }
}
