package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Observation;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.quorum.QuorumAssessor;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S18")
@DisplayName("S18: what a former member left on its claim when a new one is added at its ordinal")
class FormerVolumeTest {

  private static final Optional<String> NOW = Optional.of("i-1-1");
  private static final Optional<MemberId> NOBODY = Optional.empty();
  private static final Optional<MemberId> LEARNER = Optional.of(Look.newId(1));
  private static final Optional<MemberId> ANOTHER = Optional.of(Look.id(1));

  @Test
  @DisplayName("a claim that a restore left untouched is given to the learner, and stays")
  void given() {
    NextStep step = next(withVolume(marks(NOW, NOBODY, true)));
    Action.MarkVolumes mark = (Action.MarkVolumes) step.action();

    assertThat(mark.marks()).hasSize(1);
    assertThat(mark.marks().get(0).marks()).isEqualTo(marks(NOW, LEARNER, true));
    assertThat(step.reason()).isEqualTo(Reason.STARTING_LEARNER);
  }

  @Test
  @DisplayName("the learner that it was given to is started on it")
  void started() {
    NextStep step = next(withVolume(marks(NOW, LEARNER, true)));
    assertThat(step.action()).isInstanceOf(Action.WriteInitialCluster.class);
    InitialCluster ticket = ((Action.WriteInitialCluster) step.action()).content();
    assertThat(ticket.directory()).isEqualTo(NOW);
  }

  @Test
  @DisplayName("evidence on a claim is not deleted before it is acknowledged, and nobody is added")
  void kept() {
    for (VolumeMarks marks :
        List.of(
            marks(NOW, ANOTHER, true),
            marks(Optional.empty(), NOBODY, true),
            marks(Optional.of("i-0-1"), NOBODY, true))) {
      NextStep step = next(formerVolume(marks));
      assertThat(step.action()).isEqualTo(Action.none());
      assertThat(step.reason()).isEqualTo(Reason.VOLUME_KEPT);
      assertThat(step.message()).contains("incident i-1", "Acknowledge");
    }
  }

  @Test
  @DisplayName("evidence whose loss was acknowledged is in nobody's way, even before it is removed")
  void acknowledged() {
    Look look = formerVolume(marks(NOW, ANOTHER, true));
    RecoveryRecord nothing = RecoveryRecord.empty();
    assertThat(next(look, nothing, Optional.of("i-0")).reason()).isEqualTo(Reason.VOLUME_KEPT);
    assertThat(next(look, nothing, Optional.of("i-1")).action())
        .isEqualTo(new Action.DiscardVolume("demo-1", "old"));
    assertThat(next(look, passedOver("i-2"), Optional.of("i-1")).reason())
        .isEqualTo(Reason.VOLUME_KEPT);
  }

  @Test
  @DisplayName(
      "a learner is never started on a claim that may be another's, nor is its own taken away:"
          + " it is removed, to be added anew")
  void mayBeItsOwn() {
    for (VolumeMarks marks :
        List.of(
            VolumeMarks.none(),
            marks(NOW, ANOTHER, true),
            marks(NOW, NOBODY, false),
            marks(Optional.empty(), NOBODY, true))) {
      for (RecoveryRecord record : List.of(RecoveryRecord.empty(), passedOver("i-2"))) {
        NextStep step = next(withVolume(marks), record, Optional.empty());
        assertThat(step.action()).isEqualTo(new Action.Remove(Look.newId(1)));
        assertThat(step.reason()).isEqualTo(Reason.MEMBER_REPLACED);
      }
    }
  }

  @Test
  @DisplayName("a former member's claim without evidence is deleted, unless it was passed over")
  void discarded() {
    for (VolumeMarks marks :
        List.of(VolumeMarks.none(), marks(NOW, ANOTHER, false), marks(NOW, NOBODY, false))) {
      Look look = formerVolume(marks);
      assertThat(next(look).action()).isEqualTo(new Action.DiscardVolume("demo-1", "old"));
      assertThat(next(look, passedOver("i-2"), Optional.empty()).reason())
          .isEqualTo(Reason.VOLUME_KEPT);
    }
  }

  @Test
  @DisplayName("a claim that was left untouched is in nobody's way when a learner is to be added")
  void cleared() {
    Look look = formerVolume(marks(NOW, NOBODY, true));
    assertThat(next(look).action()).isInstanceOf(Action.AddLearner.class);
    look.volume(1, v -> v.marked(marks(NOW, ANOTHER, true)));
    assertThat(next(look).reason()).isEqualTo(Reason.VOLUME_KEPT);
  }

  @Test
  @DisplayName(
      "the loss of an incident that is not remembered any more is acknowledged by its name")
  void forgotten() {
    Look look = formerVolume(marks(NOW, ANOTHER, true));
    RecoveryRecord remembered = Recorded.in(look, Phase.COMPLETED, 2);
    Optional<String> named = Optional.of(Recorded.INCIDENT);

    assertThat(next(look, RecoveryRecord.empty(), named).action())
        .isEqualTo(new Action.DiscardVolume("demo-1", "old"));
    assertThat(next(look, RecoveryRecord.empty(), Optional.empty()).reason())
        .isEqualTo(Reason.VOLUME_KEPT);
    assertThat(next(look, remembered, named).reason())
        .as("not acknowledged, as the record has it")
        .isEqualTo(Reason.VOLUME_KEPT);
  }

  @Test
  @DisplayName("where more than one incident left something on it, the last one is named")
  void lastNamed() {
    List<KeptDirectory> kept =
        List.of(
            new KeptDirectory("i-1", Optional.empty()), new KeptDirectory("i-2", Optional.empty()));
    assertThat(next(formerVolume(new VolumeMarks(NOW, ANOTHER, kept))).message())
        .contains("before incident i-2");
  }

  private static VolumeMarks marks(
      Optional<String> directory, Optional<MemberId> member, boolean evidence) {
    return new VolumeMarks(
        directory,
        member,
        evidence ? List.of(new KeptDirectory("i-1", Optional.empty())) : List.of());
  }

  private static Look withVolume(VolumeMarks marks) {
    return formerVolume(marks).newLearner(1);
  }

  private static Look formerVolume(VolumeMarks marks) {
    return healthy(3)
        .alone(2)
        .initialCluster(Optional.of(InitialCluster.sealed().in(NOW)))
        .volume(1, "old")
        .volume(1, v -> v.marked(marks));
  }

  private static NextStep next(Look look) {
    return next(look, RecoveryRecord.empty(), Optional.empty());
  }

  private static NextStep next(Look look, RecoveryRecord record, Optional<String> acknowledged) {
    LastKnown was = look.lastKnown();
    LastKnown known = new LastKnown(true, was.clusterId(), was.members(), NOW);
    Observation seen =
        with(look.seen(), "goal", with(look.goal(), "acknowledgedIncident", acknowledged));
    return Growth.next(
            seen, QuorumAssessor.assess(seen, known), record.withLastKnown(known), Duration.ZERO)
        .orElseThrow();
  }

  /** With an incident that passed the claim over. */
  private static RecoveryRecord passedOver(String id) {
    return RecoveryRecord.empty()
        .withIncident(Optional.of(with(Recorded.passingOver("old"), "id", id)));
  }
}
