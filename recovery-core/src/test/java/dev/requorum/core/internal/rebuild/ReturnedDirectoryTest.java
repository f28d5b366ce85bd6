package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.account.Revisions;
import dev.requorum.core.internal.recovery.Recovery;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Progress;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S06")
@DisplayName("S06: the volume of demo-2 was reported lost with its new directory, and is back")
class ReturnedDirectoryTest {

  private static final String ALL_STOPPED = "3 voters; no leader; 0 1 2 no pod; pods 2 to 1";
  private static final String OTHERS_GONE = "3 voters; lost; 2 no pod; pods 2 to 1";
  private static final String GOES_ON =
      "The volume of demo-2 is back, so the rebuild goes on in directory ";

  /** The first column says what had become of the other voters when the rebuild began. */
  @Table(
      """
      # all members are stopped, and pointed to the directory. Then the report is withdrawn
      0 1 gone | 0 1 gone; 2 down                     | Resize [2, 2)       | STOPPING
      0 1 gone | 0 1 gone; 2 pod waits; 2 silent; pods 2 to 1 | wait        | STOPPING
      0 1 gone | 0 1 new volume; 0 1 claim marked for: i-1-1; 0 1 2 no pod; pods 2 to 1 | WriteInitialCluster | ADOPTING
      0 1 gone | 0 1 gone; 2 no pod; members use: i-1-1 | CallOff           | ADOPTING
      # no member is stopped on incomplete evidence
      0 1 gone | 0 1 gone; 2 down; INITIAL_CLUSTER hidden | block | EVIDENCE_INCOMPLETE
      0 1 down | 0 1 pod runs; 0 1 silent; 2 down         | block | QUORUM_UNDETERMINED
      # a majority with former data may have served since
      0 1 down | 0 1 2 no pod; pods 2 to 1            | block | AWAITING_APPROVAL | ...put it aside. To use it, ...
      0 1 down | 0 1 gone; 2 no pod; pods 2 to 1      | block | AWAITING_APPROVAL
      0 1 gone | 0 gone; 1 2 no pod; pods 2 to 1      | block | AWAITING_APPROVAL
      0 1 gone | 0 new volume; 0 claim marked for: i-1-1; 0 1 2 no pod; pods 2 to 1 | block | AWAITING_APPROVAL
      # that includes a volume that may have come back and gone again
      0 1 gone | 0 1 gone; 2 no pod; pods 2 to 1      | block | AWAITING_APPROVAL
      0 1 gone | 0 1 new volume; 0 1 2 no pod; pods 2 to 1 | block | AWAITING_APPROVAL
      0 1 gone | 0 1 claim marked for: i-1-1; 0 1 2 no pod; pods 2 to 1 | block | AWAITING_APPROVAL
      # but a volume that had only a backup is none of these
      0 1 2 gone | 0 new volume; 0 claim marked for: i-1-1; 0 1 2 no pod; pods 2 to 1 | WriteInitialCluster | ADOPTING
      # it is put aside
      0 1 down | 0 1 no pod; 2 gone; pods 2 to 1; called off | Resize [0, 3) | RESIZING
      """)
  void next(String before, String now, String act, Reason reason, String message) {
    Decision decision = Look.of("3 voters; no leader; " + now).decide(lostDirectory(before));

    assertStep(decision, act, reason, message);
  }

  @Table(
      """
      4 voters
      3 voters; 3 a learner; on record
      """)
  @DisplayName("two of four members may have served on former data, if another one was removed")
  void halfHasFormerData(String members) {
    RecoveryRecord before = lostDirectory(Look.of(members + "; no leader; 0 1 gone"));
    Look look =
        Look.of(members + "; no leader; 0 1 new volume; 0 1 claim marked for: i-1-1")
            .but("0 1 2 3 no pod; pods 2 to 1");

    Decision decision = look.decide(before);

    assertStep(decision, "block", Reason.AWAITING_APPROVAL, "...may have served on former data...");
  }

  @Test
  @DisplayName(
      "the rebuild also goes on if its restore pod is left and the StatefulSet has changed")
  void restorePodIsLeft() {
    RecoveryRecord before =
        Recorded.trying(
            lostDirectory("0 1 gone"), tried -> tried.withStatefulSet(Optional.of("other/1")));

    Decision decision = Look.of(OTHERS_GONE + "; members use: i-1-1; restored").decide(before);

    assertStep(decision, "CallOff", Reason.ADOPTING, GOES_ON + "i-1-1");
  }

  @Test
  @DisplayName("the report is withdrawn once the StatefulSet refuses acts of the abandoned rebuild")
  void reportIsWithdrawn() {
    Look look = Look.of(OTHERS_GONE + "; members use: i-1-1; called off");
    Decision marking = look.decide(lostDirectory("0 1 gone"));
    Observation marked = after((Action.CallOff) marking.action(), look.seen());

    Decision decision =
        new Recovery(
                marked, marking.next(), RecoveryPolicy.defaults(), SurvivorHealth.leadsItself())
            .decide();

    assertThat(marking.next().incident().flatMap(Incident::dataLoss)).isPresent();
    assertStep(decision, "wait", Reason.ADOPTING, GOES_ON + "i-1-1");
    assertThat(decision.next().incident().orElseThrow())
        .returns(Optional.empty(), Incident::dataLoss)
        .returns(Optional.of(Look.AT), Incident::noReturnAt)
        .returns(false, Incident::abandoned);
  }

  private static Observation after(Action.CallOff act, Observation seen) {
    var marked = with(act.seen(), "calledOff", Optional.of(act.incident()));
    return with(
        seen, "workload", with(seen.workload(), "statefulSet", Fact.known(Optional.of(marked))));
  }

  @Table(
      """
      lost; 2 down                        | i-1
      # its data goes with its pod
      lost; 2 down; 2 claim doomed        | i-2
      # the former cluster may serve
      no leader; 0 1 2 pod runs; 0 1 silent | i-2
      """)
  @DisplayName("its rebuild takes the place of a later incident, if the quorum is certainly lost")
  void reopened(String given, String current) {
    Look look = Look.of(given);

    RecoveryRecord after = look.decide(following(Recorded.overdue(look), lostIncident())).next();

    assertThat(after.incident().map(Incident::id)).contains(current);
  }

  @Test
  @DisplayName("of several directories that are back, the one that was given up last is used")
  void severalAreBack() {
    Look look = Look.of("lost; 2 down");
    Incident last = lostIncident();
    Progress earlier = with(last.progress(), "since", Look.AT.minusSeconds(30));
    Incident first = with(with(last, "id", "i-0"), "progress", earlier);

    Decision decision = look.decide(following(Recorded.overdue(look), first, last));

    assertStep(decision, "wait", Reason.ADOPTING, GOES_ON + "i-1-1");
    assertThat(decision.next().history()).containsExactly(first);
  }

  @Table(
      """
      4 | CallOff | QUORUM_LOST | Calling the rebuild off
      6 | CallOff | ADOPTING    | The volume of demo-2 is back, so the rebuild goes on in directory i-1-1
      """)
  @DisplayName("one that was given up later takes its place, unless members may have started in it")
  void anotherComesBack(int generation, String act, Reason reason, String message) {
    String stopped =
        "3 voters; no leader; 0 1 new volume; 0 1 claim marked for: i-1-1; 0 1 2 no pod; pods 2 to 1";
    RecoveryRecord pointed =
        Look.of(stopped + "; generation 4").decide(lostDirectory("0 1 gone")).next();
    Incident lost = lostIncident();
    Progress later = with(lost.progress(), "since", Look.AT.plusSeconds(30));
    Incident other = with(with(lost, "id", "i-2"), "progress", later);

    Decision decision =
        Look.of(stopped + "; members use: i-1-1; generation " + generation)
            .decide(pointed.withHistory(List.of(other)));

    assertStep(decision, act, reason, message);
  }

  @Test
  @DisplayName("a later rebuild of the same loss is abandoned for it")
  void laterRebuild() {
    Look look = Look.of("no leader; 0 gone; 1 down; 2 no pod; pods 1 to 1");
    RecoveryRecord before = following(Recorded.rebuilding(look, Step.STOP, 1), lostIncident());

    Rebuilds.assertNext(look, before, "CallOff", Step.ABANDON, Reason.FRESHER_VOLUME, null);
  }

  @Table(
      """
      2 volume bound again | false | block       | AWAITING_APPROVAL | demo-2 has a former volume again...
      2 volume bound again | true  | MarkVolumes | ADOPTING
      2 new volume         | false | MarkVolumes | ADOPTING
      """)
  @DisplayName(
      "a later rebuild needs an approval if the record does not know the volume that is back")
  void unknownVolume(String given, boolean approved, String act, Reason reason, String message) {
    RecoveryPlan plan = Recorded.plan(Strategy.RESTORE, 1);
    Look look =
        Look.of("no leader; 0 gone; 2 new volume; 0 1 2 no pod; pods 1 to 0; restored")
            .but(given + "; approved: " + plan.hash());
    RecoveryRecord later = Recorded.rebuilding(look, Step.RESTORE, plan, 1);
    LastKnown known = later.lastKnown();
    List<KnownMember> members =
        known.members().stream()
            .map(one -> one.id().equals(Look.id(2)) ? one.onVolume(Optional.of("second")) : one)
            .toList();

    Decision decision =
        look.decide(
            later
                .withLastKnown(with(known, "members", members))
                .withHistory(List.of(with(lostIncident(), "id", "i-0"))));
    if (approved) {
      decision = look.but(Recorded.approvalOf(decision)).decide(decision.next());
    }

    assertStep(decision, act, reason, message);
  }

  @Test
  @DisplayName("an approval holds until the members have been started again")
  void approved() {
    RecoveryRecord record = lostDirectory("0 1 down");
    String message = Look.of(ALL_STOPPED).decide(record).message();
    String approved = ALL_STOPPED + "; approved: " + message.substring(message.indexOf('=') + 1);

    assertStep(Look.of(approved).decide(record), "WriteInitialCluster", Reason.ADOPTING, null);
    assertStep(
        Look.of(approved + "; generation 99").decide(record),
        "block",
        Reason.AWAITING_APPROVAL,
        null);
  }

  @Test
  @DisplayName("a later restore begins above its revisions, also after former data has gone on")
  void bump() {
    Incident lost = lostIncident();
    RecoveryRecord healed = Look.of(OTHERS_GONE).record().withHistory(List.of(lost));

    assertThat(Revisions.revisionBump(45, healed, Recorded.BUMP))
        .isEqualTo(40 + 2 * Recorded.BUMP - 45);
  }

  @Test
  @DisplayName("its claim stays until that loss is acknowledged, although it has no marks")
  void kept() {
    Incident lost = lostIncident();
    Look back = Look.of("2 voters; size 3; 2 own volume; 2 volume bound again");
    Look fresh = Look.of("2 voters; size 3; 2 new volume");
    RecoveryRecord reported = back.record().withHistory(List.of(lost));

    assertStep(back.decide(reported), "wait", Reason.VOLUME_KEPT, null);
    assertStep(back.decide(back.record()), "DiscardVolume", Reason.DISCARDING_VOLUME, null);
    assertStep(fresh.decide(reported), "DiscardVolume", Reason.DISCARDING_VOLUME, null);
  }

  @Table(
      """
      -5 | 0
      40 | 40001
      """)
  @DisplayName("a later rebuild is given up after it, even if the clock has gone back")
  void clockWentBack(long secondsAhead, long millisAfterLook) {
    Incident lost = lostIncident();
    Incident earlier =
        with(lost, "progress", with(lost.progress(), "since", Look.AT.plusSeconds(secondsAhead)));
    Look look = Look.of("3 voters; no leader; 0 1 gone; 2 down");
    RecoveryRecord later =
        Recorded.rebuilding(look, Step.FENCE, Recorded.plan(Strategy.RESTORE, 1), 0);

    Decision decision = look.decide(following(later, earlier));

    Progress progress = decision.next().incident().orElseThrow().progress();
    assertThat(progress.step()).contains(Step.ABANDON);
    assertThat(progress.since()).isEqualTo(Look.AT.plusMillis(millisAfterLook));
  }

  private static RecoveryRecord following(RecoveryRecord later, Incident... earlier) {
    return Recorded.but(later, "id", "i-2").withHistory(List.of(earlier));
  }

  private static Incident lostIncident() {
    return lostDirectory("0 1 gone").incident().orElseThrow();
  }

  private static RecoveryRecord lostDirectory(String others) {
    return lostDirectory(Look.of("3 voters; no leader; " + others));
  }

  private static RecoveryRecord lostDirectory(Look look) {
    RecoveryRecord abandoned =
        Recorded.rebuilding(look, Step.ABANDON, Recorded.plan(Strategy.RESTORE, 2), 1);
    return Recorded.but(
        abandoned, "dataLoss", Optional.of(new DataLoss(Look.id(2), 40, 0, Look.AT, "lost")));
  }
}
