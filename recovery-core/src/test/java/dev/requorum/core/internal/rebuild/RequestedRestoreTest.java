package dev.requorum.core.internal.rebuild;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.disk.MemberDisks;
import dev.requorum.core.disk.Readings;
import dev.requorum.core.internal.account.LossAccount;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.model.Expected;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("B08")
@DisplayName("B08: a cluster that has its quorum goes back to revision 33, on the volume of demo-2")
class RequestedRestoreTest {
  private static final String STOPPED = "no leader; 0 1 2 no pod; pods 2 to 1; ";

  @Test
  @DisplayName("all members stop at once, also if somebody has started them again")
  void stops() {
    Rebuilds.assertNext(
        look(""),
        at(Step.FENCE),
        "Resize [2, 2)",
        Step.STOP,
        Reason.STOPPING,
        "Stopping all members");
    Rebuilds.assertNext(
        look("2 silent"), at(Step.ADOPT), "Resize [2, 2)", Step.STOP, Reason.STOPPING, null);
  }

  /** The restore began one grace period before the look. */
  @Table(
      """
      after -1 s           | Resize [2, 2) | STOPPING
      after -1 s; 1 silent | wait          | FENCING  | The members run until 2026-01-31T12:00:00Z: demo-1 does not answer...
      1 silent             | Resize [2, 2) | STOPPING
      """)
  @DisplayName("the members run for one more grace period if one of them does not answer")
  void awaitsSilentNode(String given, String act, Reason reason, String message) {
    Rebuilds.assertNext(look(given), at(Step.FENCE), act, Step.STOP, reason, message);
  }

  @Test
  @DisplayName("they also run for that long if a member was just removed")
  void awaitsNodeOfRemovedMember() {
    Rebuilds.assertNext(
        look("after -1 s; 3 node back"),
        Recorded.afterRemovalOf(3, at(Step.FENCE)),
        "wait",
        Step.STOP,
        Reason.FENCING,
        "...a former demo-3 does not answer...");
  }

  @Test
  @DisplayName("no member stops until it is known that Kubernetes accepts the new pods")
  void rehearses() {
    Rebuilds.assertNext(
        look("new pods not tried"),
        at(Step.FENCE),
        "block",
        Step.STOP,
        Reason.EVIDENCE_INCOMPLETE,
        null);
  }

  @Test
  @DisplayName("the pod gets the backup and the revision of the plan, and no disk is read")
  void restores() {
    RestoreOrder order =
        ((Action.Restore) Rebuilds.next(look(STOPPED), at(Step.STOP)).action()).order();
    Look restoring = look(STOPPED + "restoring");

    assertThat(order.backup()).contains("demo/1");
    assertThat(order.upToRevision()).hasValue(33);
    assertThat(
            new Readings(new MemberDisks(restoring.seen(), at(Step.RESTORE)), restoring.assess())
                .due())
        .isEmpty();
  }

  @Table(
      """
      restoring; cause: UNSCHEDULABLE | RESTORE | wait  | RESTORE_UNSCHEDULABLE
      restored; readings unknown      | RESTORE | wait  | READING_DISKS
      2 new volume                    | ADOPT   | block | NO_SURVIVOR
      """)
  @DisplayName("once the members are stopped, it waits as a rebuild from a backup does")
  void waits(String given, Step step, String act, Reason reason) {
    Rebuilds.assertNext(look(STOPPED + given), at(step), act, step, reason, null);
  }

  @Test
  @DisplayName("its try is repeated if somebody has started the members meanwhile")
  void startedMeanwhile() {
    RecoveryRecord stopped = Rebuilds.next(look("restored"), at(Step.RESTORE)).next();

    Rebuilds.assertNext(
        look(STOPPED + "restored"),
        stopped,
        "DiscardRestore",
        Step.RESTORE,
        Reason.RESTORING,
        "...its try was given up");
  }

  @Test
  @DisplayName("if somebody scales the restored cluster, it is cut to demo-2, which keeps serving")
  void scaledAfterStart() {
    Look look = Rebuilds.look("serves; restore requested; pods 0 to 2", Strategy.RESTORE);

    Rebuilds.assertNext(look, at(Step.VERIFY), "Resize [2, 3)", Step.FENCE, Reason.FENCING, null);
  }

  @Test
  @DisplayName("what an earlier rebuild has kept also waits for the acknowledgement of this one")
  void keepsEarlierDirectory() {
    Look look = look(STOPPED + "restored; 0 keeps data");
    RecoveryRecord record = at(Step.RESTORE);
    var rebuilt = Copy.with(record.lastKnown(), "dataDirectory", Optional.of("i-0-1"));

    var marking = (Action.MarkVolumes) Rebuilds.next(look, record.withLastKnown(rebuilt)).action();

    assertThat(marking.marks())
        .filteredOn(mark -> mark.member().equals("demo-0"))
        .flatMap(mark -> mark.marks().kept())
        .containsExactly(
            new KeptDirectory("i-0", Optional.empty()),
            new KeptDirectory(Recorded.INCIDENT, Optional.empty()),
            new KeptDirectory(Recorded.INCIDENT, Optional.of("i-0-1")));
  }

  @Test
  @DisplayName("each claim keeps its former data")
  void keeps() {
    var marking =
        (Action.MarkVolumes) Rebuilds.next(look(STOPPED + "restored"), at(Step.RESTORE)).action();

    assertThat(marking.marks())
        .hasSize(3)
        .allMatch(
            mark ->
                mark.marks()
                    .kept()
                    .equals(List.of(new KeptDirectory(Recorded.INCIDENT, Optional.empty()))));
  }

  @Test
  @DisplayName("the account says what was discarded, and where it is kept")
  void account() {
    Look look = Look.of("2 leads the restored cluster");
    MemberStatus now =
        with(look.seen().etcd().status("demo-2").orElseThrow(), "revision", 33 + Recorded.BUMP);

    DataLoss loss = LossAccount.of(look.seen(), at(Step.VERIFY), now);

    assertThat(loss.message())
        .isEqualTo(
            "The cluster went back to revision 33 of 2026-01-31T11:50:00Z, as was asked for, and discarded at least 7 revisions");
    assertThat(loss.original())
        .contains("the top directory of claim etcd-data-demo-2, until acknowledged");
  }

  @Table(
      """
      1 claim doomed                  | demo-1 could not start again...
      2 claim doomed                  | the volume of demo-2 is lost or out of reach
      2 new volume                    | the volume of demo-2 is lost or out of reach
      2 in an empty zone              | the volume of demo-2 is lost or out of reach
      new pods refused                | exceeded quota
      2 node silent                   | node node-2, where demo-2 last ran, does not report
      restore failed; it says: no key | no key
      restore stalls; it says: pulls  | pulls
      """)
  @DisplayName("it is called off at the first obstacle")
  void calledOff(String given, String why) {
    Rebuilds.assertNext(
        look(given), at(Step.RESTORE), "CallOff", Step.ABANDON, Reason.RESTORE_CALLED_OFF, null);
    Expected.assertSays(
        Rebuilds.next(look(given), at(Step.RESTORE)).next().incident().orElseThrow().message(),
        "The restore was called off, and no data was changed: " + why);
  }

  @Table(
      """
      requests unknown
      restore failed; into: i-0-1
      # it is being stopped already
      1 a member; 1 runs; 1 claim doomed
      """)
  @DisplayName("these are no obstacle")
  void goesOn(String given) {
    assertThat(
            Rebuilds.next(look(STOPPED + given), at(Step.RESTORE))
                .next()
                .incident()
                .orElseThrow()
                .abandoned())
        .isFalse();
  }

  @Table(
      """
      120 | false
      121 | true
      """)
  @DisplayName("its pod has two minutes to start")
  void stuck(int seconds, boolean calledOff) {
    Look look = look(STOPPED + "restoring; after %d s".formatted(seconds));
    look.restore =
        look.restore.map(found -> found.map(pod -> with(pod, "stuckSince", Optional.of(Look.AT))));

    assertThat(Rebuilds.next(look, at(Step.RESTORE)).next().incident().orElseThrow().abandoned())
        .isEqualTo(calledOff);
  }

  @Table(
      """
      RESTORE | after 118 s                  | false
      RESTORE | after 119 s                  | true
      RESTORE | after 119 s; restore unknown | false
      RESTORE | after 119 s; restoring       | false
      STOP    | after 119 s                  | false
      """)
  @DisplayName("its pod must exist two minutes after it was first ordered")
  void neverCreated(Step step, String given, boolean calledOff) {
    assertThat(
            Rebuilds.next(look(STOPPED + given), at(step))
                .next()
                .incident()
                .orElseThrow()
                .calledOff())
        .isEqualTo(calledOff);
  }

  @Test
  @DisplayName("deleting the request calls it off, but not after the point of no return")
  void withdrawn() {
    Look without = Look.of(STOPPED + "restored");

    Rebuilds.assertNext(
        without, at(Step.RESTORE), "CallOff", Step.ABANDON, Reason.RESTORE_CALLED_OFF, null);
    assertThat(Rebuilds.next(without, at(Step.RESTORE)).next().incident().orElseThrow().message())
        .endsWith("its request was deleted");
    Rebuilds.assertNext(without, at(Step.ADOPT), "MarkVolumes", Step.ADOPT, Reason.ADOPTING, null);
  }

  @Table(
      """
      2 silent; 2 new volume                         | true
      no leader; 0 1 2 no pod; 2 new volume          | false
      """)
  @DisplayName(
      "after the point of no return, it is called off only if the former cluster has a quorum")
  void formerClusterIsBack(String given, boolean calledOff) {
    assertThat(
            Rebuilds.next(look(given), at(Step.ADOPT)).next().incident().orElseThrow().calledOff())
        .isEqualTo(calledOff);
  }

  @Test
  @DisplayName("what it wrote is marked after that, and needs no acknowledgement to be deleted")
  void leftovers() {
    var marking =
        (Action.MarkVolumes) Rebuilds.next(look("called off"), calledOffAtTry(1)).action();

    assertThat(marking.marks()).map(VolumeMark::member).containsExactly("demo-2");
    assertThat(marking.marks().get(0).marks().kept())
        .containsExactly(new KeptDirectory(Recorded.INCIDENT, Optional.of("i-1-1")));
    assertThat(calledOffAtTry(1).isAcknowledged(Recorded.INCIDENT, Optional.empty())).isTrue();
    assertThat(at(Step.ABANDON).isAcknowledged(Recorded.INCIDENT, Optional.empty())).isFalse();
  }

  @Table(
      """
      called off                                       | true
      called off; no leader; 0 1 2 down; after 57 s    | false
      called off; no leader; 0 1 2 down; after 58 s    | true
      """)
  @DisplayName("it ends without a new incident when the quorum is back, or after a minute")
  void ends(String given, boolean ended) {
    RecoveryRecord after = Rebuilds.next(look(given), calledOffAtTry(0)).next();

    assertThat(after.incident().isEmpty()).isEqualTo(ended);
    assertThat(after.incidentOf(Recorded.REQUEST)).isPresent();
  }

  @Test
  @DisplayName(
      "it stays on record even if the history is full of losses that nobody has acknowledged")
  void fullHistory() {
    List<Incident> losses =
        IntStream.range(0, RecoveryRecord.HISTORY_LIMIT)
            .mapToObj(number -> Recorded.begun("old-" + number, Look.AT))
            .toList();

    RecoveryRecord after =
        Incidents.close(at(Step.ABANDON).withHistory(losses), Look.AT, Duration.ofHours(1));

    assertThat(after.history())
        .hasSize(RecoveryRecord.HISTORY_LIMIT)
        .last()
        .matches(Incident::abandoned);
  }

  private static Look look(String given) {
    return Look.of("restore requested; " + given);
  }

  private static RecoveryRecord calledOffAtTry(int number) {
    RecoveryRecord abandoned =
        Recorded.rebuilding(look(""), Step.ABANDON, Recorded.requestedPlan(), number);
    return Recorded.but(
        abandoned,
        "progress",
        with(abandoned.incident().orElseThrow().progress(), "reason", Reason.RESTORE_CALLED_OFF));
  }

  private static RecoveryRecord at(Step step) {
    return Recorded.rebuilding(
        look(""), step, Recorded.requestedPlan(), step.compareTo(Step.STOP) > 0 ? 1 : 0);
  }
}
