package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.record.Commitment;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("S18")
@DisplayName("S18: what a former member left on its claim when a new one is added at its ordinal")
class FormerVolumeTest {

  /** The columns begin with the marks: the directory, the member, the incidents that left data. */
  @Table(
      """
      # a restore left it untouched
      i-1-1 |     | i-1 |                 | AddLearner demo-1                   | ADDING_LEARNER
      i-1-1 | 201 | i-1 | 1 a new learner | WriteInitialCluster demo-1 in i-1-1 | STARTING_LEARNER
      i-1-1 |     | i-1 | 1 pod waits     | wait | DISCARDING_VOLUME | Waiting for pod demo-1 to be deleted
      # evidence stays until its loss is acknowledged
      i-1-1 | 101 | i-1     |  | wait | VOLUME_KEPT | ...incident i-1...Acknowledge...
            |     | i-1     |  | wait | VOLUME_KEPT | ...incident i-1...Acknowledge...
      i-0-1 |     | i-1     |  | wait | VOLUME_KEPT | ...incident i-1...Acknowledge...
      i-1-1 | 101 | i-1 i-2 |  | wait | VOLUME_KEPT | ...before incident i-2...
      # the name of an incident is enough only if the record does not have that incident any more
      i-1-1 | 101 | i-1 | acknowledged: i-0                   | wait                     | VOLUME_KEPT
      i-1-1 | 101 | i-1 | acknowledged: i-1                   | DiscardVolume demo-1 old | DISCARDING_VOLUME
      i-1-1 | 101 | i-1 | acknowledged: i-1; rebuilt 5 s ago  | wait                     | VOLUME_KEPT
      i-1-1 | 101 | i-1 | acknowledged: i-1; passed over: old | wait                     | VOLUME_KEPT
      """)
  void next(
      String directory,
      String member,
      String kept,
      String given,
      String act,
      Reason reason,
      String message) {
    Look look = look(marks(directory, member, kept));

    assertStep(look.but(given == null ? "" : given).growth(), act, reason, message);
  }

  @ParameterizedTest
  @CsvSource({",", "i-1-1, 101", "i-1-1,"})
  @DisplayName("a claim without evidence is deleted, unless it was passed over")
  void discarded(String directory, String member) {
    Look look = look(marks(directory, member, null));

    assertStep(look.growth(), "DiscardVolume demo-1 old", Reason.DISCARDING_VOLUME, null);
    assertStep(look.but("passed over: old").growth(), "wait", Reason.VOLUME_KEPT, null);
  }

  @ParameterizedTest
  @CsvSource({",,", "i-1-1, 101, i-1", "i-1-1,,", ",, i-1"})
  @DisplayName("a learner is added anew if its claim may be another's, and the claim stays")
  void mayBeItsOwn(String directory, String member, String kept) {
    Look look = look(marks(directory, member, kept)).but("1 a new learner");

    assertStep(look.growth(), "Remove 201", Reason.MEMBER_REPLACED, null);
    assertStep(look.but("passed over: old").growth(), "Remove 201", Reason.MEMBER_REPLACED, null);
  }

  @Test
  @DisplayName("a claim that a restore left untouched is given to the learner, and stays")
  void given() {
    NextStep step = look(marks("i-1-1", null, "i-1")).but("1 a new learner").growth();

    VolumeMark given = new VolumeMark("demo-1", "old", marks("i-1-1", "201", "i-1"));
    assertThat(step.action()).isEqualTo(new Action.MarkVolumes(List.of(given)));
    assertThat(step.reason()).isEqualTo(Reason.STARTING_LEARNER);
  }

  /** The columns: the survivor whose new directory was lost, the look, and what is done. */
  @Table(
      """
      1 | 1 volume MOUNTABLE   | wait                         | VOLUME_KEPT
      1 | 1 volume bound again | wait                         | VOLUME_KEPT
      0 | 1 volume MOUNTABLE   | DiscardVolume demo-1 old     | DISCARDING_VOLUME
      """)
  @DisplayName("a claim without marks stays if it may have the volume that a survivor has lost")
  void lostDirectory(int survivor, String given, String act, Reason reason) {
    Look look = look(marks(null, null, null)).but(given);

    assertStep(look.decide(lostDirectoryOf(survivor, look)), act, reason, null);
  }

  @Test
  @DisplayName("a volume that is bound again after a rebuild stays until the loss is acknowledged")
  void boundAgain() {
    Look look = look(marks(null, null, null)).but("1 volume bound again");
    Incident rebuild = Recorded.in(look, Phase.COMPLETED, 2).incident().orElseThrow();
    Incident acknowledged = with(rebuild, "acknowledgedAt", Optional.of(Look.AT));
    Incident withoutLoss = with(rebuild, "dataLoss", Optional.empty());

    assertStep(
        look.decide(look.record().withHistory(List.of(rebuild))), "wait", Reason.VOLUME_KEPT, null);
    assertStep(
        look.decide(look.record().withHistory(List.of(acknowledged))),
        "DiscardVolume demo-1 new",
        Reason.DISCARDING_VOLUME,
        null);
    assertStep(
        look.decide(look.record().withHistory(List.of(withoutLoss))),
        "DiscardVolume demo-1 new",
        Reason.DISCARDING_VOLUME,
        null);
  }

  @Test
  @DisplayName("a claim cannot have the lost volume if its own was provisioned for it")
  void provisioned() {
    PersistentVolumeView own = new PersistentVolumeView("pvc-old", Fact.known(Reach.MOUNTABLE));
    Look look = look(marks(null, null, null)).volume(1, "persistentVolume", Optional.of(own));

    assertStep(
        look.decide(lostDirectoryOf(1, look)),
        "DiscardVolume demo-1 old",
        Reason.DISCARDING_VOLUME,
        null);
  }

  private static RecoveryRecord lostDirectoryOf(int survivor, Look look) {
    Incident completed = Recorded.in(look, Phase.COMPLETED, survivor).incident().orElseThrow();
    Commitment abandoned = with(Commitment.begunAt(Look.AT), "abandonedAt", Optional.of(Look.AT));
    return look.record()
        .withHistory(List.of(with(completed, "commitment", Optional.of(abandoned))));
  }

  private static VolumeMarks marks(String directory, String member, String kept) {
    return new VolumeMarks(
        Optional.ofNullable(directory),
        Optional.ofNullable(member).map(id -> new MemberId(Long.parseLong(id, 16))),
        Stream.ofNullable(kept)
            .flatMap(ids -> Stream.of(ids.split(" ")))
            .map(id -> new KeptDirectory(id, Optional.empty()))
            .toList());
  }

  private static Look look(VolumeMarks marks) {
    return Look.of("2 alone; members use: i-1-1; directory on record: i-1-1; 1 claim: old")
        .volume(1, "marks", marks);
  }
}
