package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.RecoveryRecord;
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
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S23")
@DisplayName("S23: demo-2 is stopped, and a new directory is made of its data")
class RestoringTest {

  private static final String FAILED = "restore failed; into: i-1-3; it says: no space left";

  @Table(
      """
      RESTORE           | 1000 | Restoring...
      FORCE_NEW_CLUSTER |      | Copying...
      """)
  @DisplayName("a restore makes a new cluster of it, a forced one a copy as it is")
  void ordered(Strategy strategy, Long bump, String message) {
    Decision decision = stopped("").decide(Rebuilds.at(Step.RESTORE, strategy));

    assertStep(decision, "Restore i-1-1", Reason.RESTORING, message);
    RestoreOrder order = ((Action.Restore) decision.action()).order();
    assertThat(order.survivor()).isEqualTo("demo-2");
    assertThat(order.from()).isEmpty();
    assertThat(order.newCluster().map(RestoreOrder.NewCluster::revisionBump))
        .isEqualTo(Optional.ofNullable(bump));
  }

  @Table(
      """
      1 | restoring                             | wait           | RESTORING | ...to make directory i-1-1
      1 | restoring; it says: Unschedulable     | wait           | RESTORING | ...Unschedulable
      1 | restore stalls; it says: ErrImagePull | block          | RESTORING | ...cannot start: ErrImagePull...
      1 | restored                              | MarkVolumes    | ADOPTING  | ...directory i-1-1...
      1 | restore failed; it says: killed       | DiscardRestore | RESTORING | ...failed and is repeated: killed
      1 | restore failed; restore pod ends      | wait           | RESTORING | ...pod demo-2-restore to be deleted
      # its pod never came to be, so the try is made as it is recorded
      2 | sealed | Restore i-1-2 | RESTORING
      # it waits for a human, and says what to do
      3 | restore failed; into: i-1-3; it says: killed | block | RESTORE_FAILED | All 3 tries...failed: killed. Correct that, and delete pod demo-2...
      """)
  @DisplayName("at this try, with this pod")
  void follows(int number, String given, String act, Reason reason, String message) {
    assertStep(stopped(given).decide(tries(number)), act, reason, message);
  }

  @Test
  @DisplayName("a survivor that somebody started in between may have new data: a new try is made")
  void ranSince() {
    Decision stop = Look.of("lost; pods 2 to 2; restored").decide(tries(1));
    Decision discard = stopped("restored").decide(stop.next());

    assertStep(stop, "Resize", Reason.STOPPING, null);
    assertStep(discard, "DiscardRestore", Reason.RESTORING, "...the survivor may have run since");
    assertStep(stopped("").decide(discard.next()), "Restore i-1-2", Reason.RESTORING, null);
  }

  @Test
  @DisplayName("a claim that has grown since the last try has it made again, once for each growth")
  void moreRoom() {
    RecoveryRecord record = tries(2);
    record = ofBytes(1000, "restore failed; into: i-1-2").decide(record).next();
    for (int number = 3; number <= 4; number++) {
      long bytes = 1000L * number;
      String failed = "restore failed; into: i-1-" + number;

      Decision ordered = ofBytes(bytes, "").decide(record);
      Decision held = ofBytes(bytes, failed).decide(ordered.next());
      Decision again = ofBytes(bytes + 1, failed).decide(held.next());

      assertStep(ordered, "Restore i-1-" + number, Reason.RESTORING, null);
      assertStep(held, "block", Reason.RESTORE_FAILED, null);
      assertStep(again, "DiscardRestore", Reason.RESTORING, null);
      record = again.next();
    }
  }

  @ParameterizedTest(name = "meanwhile: {0}")
  @ValueSource(
      strings = {FAILED, FAILED + "; restore pod ends", "restore unknown", "STATEFUL_SET hidden"})
  @DisplayName("a human who deletes the pod has it tried again, in a directory of its own")
  void triedAgain(String meanwhile) {
    RecoveryRecord gaveUp = stopped(FAILED).decide(tries(3)).next();
    RecoveryRecord later = stopped(meanwhile).decide(gaveUp).next();

    assertStep(stopped("").decide(later), "Restore i-1-4", Reason.RESTORING, null);
  }

  @Test
  @DisplayName("each claim keeps its former directory, and the survivor's those of failed tries")
  void keeps() {
    Optional<String> third = Optional.of("i-1-3");
    List<KeptDirectory> kept =
        Stream.of(null, "i-1-1", "i-1-2")
            .map(one -> new KeptDirectory(Recorded.INCIDENT, Optional.ofNullable(one)))
            .toList();

    Action act = stopped("1 own volume; restored; into: i-1-3").decide(tries(3)).action();

    assertThat(((Action.MarkVolumes) act).marks())
        .containsExactlyInAnyOrder(
            new VolumeMark(
                "demo-1", "claim-1", new VolumeMarks(third, Optional.empty(), kept.subList(0, 1))),
            new VolumeMark(
                "demo-2", "claim-2", new VolumeMarks(third, Optional.of(Look.id(2)), kept)));
  }

  private static RecoveryRecord tries(int number) {
    return Recorded.rebuilding(
        stopped(""), Step.RESTORE, Recorded.plan(Strategy.RESTORE, 2), number);
  }

  private static Look stopped(String given) {
    return Rebuilds.look("stopped; " + given, Strategy.RESTORE);
  }

  private static Look ofBytes(long capacity, String given) {
    return stopped(given).volume(2, "capacity", OptionalLong.of(capacity));
  }

  @Test
  @DisplayName("the pod that made the directory is deleted once, when the survivor is to start")
  void podIsDeleted() {
    Look look = Rebuilds.look("started; 2 no pod; restored", Strategy.RESTORE);

    Decision decision = Rebuilds.next(look, Rebuilds.at(Step.ADOPT, Strategy.RESTORE));
    Decision meanwhile = Rebuilds.next(look.but("restore pod ends"), decision.next());

    assertStep(decision, "DiscardRestore", Reason.ADOPTING, "...it succeeded");
    assertStep(meanwhile, "wait", Reason.VERIFYING, null);
  }

  @Test
  @DisplayName("the survivor is recorded with its claim when it serves")
  void claimIsRecorded() {
    Look look = Rebuilds.look("serves", Strategy.RESTORE);

    RecoveryRecord next = Rebuilds.next(look, Rebuilds.at(Step.VERIFY, Strategy.RESTORE)).next();

    assertThat(next.lastKnown().members())
        .map(KnownMember::volumeUid)
        .containsExactly(Optional.of("claim-2"));
  }
}
