package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S23")
@DisplayName("S23: all volumes are lost, and a backup is restored to a volume of demo-0")
class FromBackupTest {

  private static final RecoveryPlan PLAN =
      with(Recorded.plan(Strategy.RESTORE, 0), "backup", Optional.of(Recorded.backup(10)));
  private static final RecoveryPlan DAMAGED_DISKS =
      with(PLAN, "unusableVolumes", List.of("claim-0", "claim-1"));
  private static final String ALL_LOST = "lost; 2 gone; pods 0 to -1; backup 10 min old; ";

  @Test
  @DisplayName("all pods are stopped, though demo-0 has no data that could be checked")
  void stops() {
    Rebuilds.assertNext(
        look("pods 0 to 0"), at(Step.STOP), "Resize [0, 0)", Step.STOP, Reason.STOPPING, null);
  }

  @Table(
      """
      1 new volume; 1 down                          | Resize [0, 0) | STOP  | STOPPING
      1 own volume; 1 down                          | Resize [0, 1) | FENCE | FENCING
      0 1 own volume; 0 1 pod runs; 0 1 node off    | block         | STOP  | QUORUM_UNDETERMINED
      """)
  @Tag("D04")
  @DisplayName("all pods stop at once only if none has its former disk and the loss is certain")
  void fence(String given, String act, Step then, Reason reason) {
    Look look = look("pods 0 to 2; " + given);

    Rebuilds.assertNext(
        look, Recorded.rebuilding(look, Step.FENCE, DAMAGED_DISKS, 0), act, then, reason, null);
  }

  @Test
  @Tag("D04")
  @DisplayName("a member that is about to crash only delays it, also beside a voter outside")
  void crashBesideOutsider() {
    Look look = Look.of("3 votes elsewhere; on record; " + ALL_LOST + "1 own volume; 1 pod runs");
    RecoveryRecord before = Recorded.rebuilding(look, Step.STOP, DAMAGED_DISKS, 0);

    Rebuilds.assertNext(look, before, "block", Step.STOP, Reason.MEMBER_UNREACHABLE, null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0 stranded", "0 in an empty zone"})
  @DisplayName("the new volume of demo-0 is replaced if no node can mount it")
  void unmountable(String volume) {
    Look look = look("0 new volume").but(volume).but("0 no pod");

    assertRestoring(look, Step.STOP, "ReplaceVolume demo-0 new");
  }

  @Test
  @DisplayName("a restore is discarded if no node can mount its volume")
  void unmountableMeanwhile() {
    assertRestoring(
        look("0 new volume; 0 stranded; 0 no pod; restoring"), Step.RESTORE, "DiscardRestore");
  }

  @Test
  @DisplayName("it waits for a claim that is being deleted, and for a restore that is under way")
  void waits() {
    assertRestoring(look("0 new volume; 0 claim doomed"), Step.RESTORE, "wait");
    assertRestoring(look("0 new volume; restoring"), Step.RESTORE, "wait");
  }

  private static void assertRestoring(Look look, Step step, String act) {
    Rebuilds.assertNext(look, at(step), act, Step.RESTORE, Reason.RESTORING, null);
  }

  static Stream<Arguments> betterData() {
    return Stream.of(
        argumentSet(
            "the volume of a member comes back",
            "1 own volume; 1 down",
            Step.STOP,
            Reason.FRESHER_VOLUME),
        argumentSet("a human chooses a survivor", "survivor 0", Step.STOP, Reason.SURVIVOR_LOST),
        argumentSet("a newer backup appears", "backup 9 min old", Step.STOP, Reason.FRESHER_VOLUME),
        argumentSet(
            "a member may be alive on a silent node",
            "1 node silent",
            Step.RESTORE,
            Reason.MEMBER_UNREACHABLE));
  }

  @ParameterizedTest
  @MethodSource("betterData")
  @DisplayName("the backup is given up if")
  void givenUp(String given, Step step, Reason reason) {
    Rebuilds.assertNext(look(given), at(step), "CallOff", Step.ABANDON, reason, null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"NODES hidden", "VOLUMES hidden"})
  @DisplayName("it is blocked, and not given up, while a part of Kubernetes cannot be read")
  void unreadable(String part) {
    Rebuilds.assertNext(
        look(part), at(Step.STOP), "block", Step.STOP, Reason.EVIDENCE_INCOMPLETE, null);
  }

  @Test
  @DisplayName("after the start, its volume is not lost while the PersistentVolume is left")
  void persistentVolumeIsLeft() {
    Look look = look("pods 0 to 0").but("left, used since: claim-0");

    Rebuilds.assertNext(look, at(Step.VERIFY), "block", Step.VERIFY, Reason.FRESHER_VOLUME, null);
  }

  @Test
  @DisplayName("it is restored into a claim of the first member, though there is none yet")
  void restored() {
    Decision decision = Rebuilds.next(look(""), at(Step.STOP));

    assertThat(decision.message()).contains("the backup of 2026-01-31T11:50:00Z");
    assertThat(((Action.Restore) decision.action()).order())
        .extracting(RestoreOrder::survivor, RestoreOrder::volumeUid, RestoreOrder::backup)
        .containsExactly("demo-0", "", Optional.of("demo/1"));
  }

  @Test
  @DisplayName("if the volume is lost meanwhile, it is restored again, into another directory")
  void lostMeanwhile() {
    Decision discard = Rebuilds.next(look("restored"), at(Step.RESTORE));

    assertStep(discard, "DiscardRestore", Reason.RESTORING, null);
    assertStep(
        Rebuilds.next(look("0 new volume; restored"), discard.next()),
        "DiscardRestore",
        Reason.RESTORING,
        "...its try was given up");
    assertStep(Rebuilds.next(look(""), discard.next()), "Restore i-1-2", Reason.RESTORING, null);
  }

  @Test
  @DisplayName("if it is lost after the start, all begins anew, and members find their former data")
  void lostAfterTheStart() {
    Look look = look("pods 0 to 0; members use: i-1-1");

    RecoveryRecord reported = Rebuilds.next(look, at(Step.VERIFY)).next();
    LossEvidence evidence = reported.incident().orElseThrow().evidence();
    RecoveryRecord abandoned =
        Recorded.but(reported, "evidence", with(evidence, "observedLost", Duration.ofMinutes(1)));

    Rebuilds.assertNext(
        look.but("called off"),
        abandoned,
        "WriteInitialCluster seal",
        Step.ABANDON,
        Reason.SURVIVOR_LOST,
        null);
    assertThat(abandoned.incident().orElseThrow().message()).endsWith("only a backup is left");
  }

  @Test
  @DisplayName(
      "a forced survivor that is lost after it has served stays the only member, in its new directory")
  void lostAfterServing() {
    Look look = look("pods 0 to 0; members use: i-1-1");
    RecoveryRecord served =
        Recorded.rebuilding(
            look, Step.VERIFY_AGAIN, Recorded.plan(Strategy.FORCE_NEW_CLUSTER, 0), 1);

    Decision decision = look.decide(served);
    RecoveryRecord after = decision.next();

    assertThat(after.incident().orElseThrow().phase()).isEqualTo(Phase.DETECTING);
    assertThat(after.history()).map(Incident::phase).containsExactly(Phase.SCALING_OUT);
    assertThat(decision.announcements())
        .map(Announcement::reason)
        .containsExactly(Reason.SURVIVOR_LOST, Reason.QUORUM_LOST);
    assertThat(after.history().get(0).message())
        .isEqualTo("demo-0 lost its data after it had served again, and only a backup is left");
    assertThat(after.lastKnown().voters()).map(KnownMember::name).containsExactly("demo-0");
    assertThat(after.lastKnown().dataDirectory()).contains("i-1-1");
    assertThat(after.lastKnown().bootstrapped()).isTrue();
    assertThat(look.but("0 pod runs; 0 pod forced").decide(served).action())
        .isInstanceOf(Action.RestartPod.class);
    assertThat(look("pods 0 to 0").decide(served).action())
        .isInstanceOf(Action.WriteInitialCluster.class);
  }

  @Test
  @DisplayName(
      "and is on record as a voter with its revision, even if it was last seen as a learner")
  void lostAfterServingUnseenAsVoter() {
    Look look = look("pods 0 to 0; members use: i-1-1");
    RecoveryPlan plan = Recorded.plan(Strategy.FORCE_NEW_CLUSTER, 0);
    RecoveryRecord served = Recorded.rebuilding(look, Step.VERIFY_AGAIN, plan, 1);
    List<KnownMember> members = new ArrayList<>(served.lastKnown().members());
    KnownMember was = members.get(0);
    members.set(
        0,
        new KnownMember(was.id(), was.name(), true, was.volumeUid(), was.node(), 1, was.seenAt()));

    RecoveryRecord after =
        look.decide(served.withLastKnown(served.lastKnown().withMembers(members))).next();

    assertThat(after.lastKnown().voters())
        .map(KnownMember::revision)
        .containsExactly(plan.survivor().revision());
  }

  @Test
  @Tag("S20")
  @DisplayName("S20: if it is abandoned, the member keeps the revision that it was last seen at")
  void abandoned() {
    Look look = look("0 last seen at revision 7; called off; pods 0 to 2");

    RecoveryRecord after = look.decide(Recorded.rebuilding(look, Step.ABANDON, PLAN, 1)).next();

    assertThat(after.incident().orElseThrow().phase()).isEqualTo(Phase.DETECTING);
    assertThat(after.lastKnown().member(Look.id(0)).orElseThrow().revision()).isEqualTo(7);
  }

  @Test
  @DisplayName("the volume is recorded as the member's own with the point of no return")
  void adopted() {
    RecoveryRecord after = Rebuilds.next(look("0 new volume; restored"), at(Step.RESTORE)).next();

    assertThat(after.lastKnown().member(Look.id(0)).orElseThrow().volumeUid()).contains("new");
  }

  @Table(
      """
      0 1 being read; after 117 s | wait        | READING_DISKS
      0 1 being read; after 118 s | MarkVolumes | ADOPTING
      0 1 database damaged        | MarkVolumes | ADOPTING
      # a pod that is ending starts its etcd for a moment
      0 1 database damaged; 1 pod runs  | wait    | STOPPING
      0 database damaged; 1 WAL damaged | CallOff | FRESHER_VOLUME
      """)
  @Tag("D04")
  @DisplayName("disks that were damaged are read again for up to two minutes, before it is used")
  void damagedDisks(String given, String act, Reason reason) {
    assertStep(besideDamagedDisks(given), act, reason, null);
  }

  @Test
  @Tag("D04")
  @DisplayName("the data on a damaged disk is kept, and a new volume has nothing to keep")
  void keepsDamagedData() {
    Action marking = besideDamagedDisks("0 1 database damaged; 2 new volume").action();

    assertThat(((Action.MarkVolumes) marking).marks())
        .filteredOn(mark -> !mark.marks().kept().isEmpty())
        .map(VolumeMark::member)
        .containsExactly("demo-0", "demo-1");
  }

  @Test
  @DisplayName("a former member's data is kept, since it may be newer than the backup")
  void keepsFormerMember() {
    Look look = look("0 new volume; restored; 2 own volume");
    RecoveryRecord record = at(Step.RESTORE);
    LastKnown firstTwo = record.lastKnown().withMembers(record.lastKnown().members().subList(0, 2));

    assertThat(keptOn("demo-2", Rebuilds.next(look, record.withLastKnown(firstTwo))))
        .containsExactly(new KeptDirectory(Recorded.INCIDENT, Optional.empty()));
  }

  @Test
  @DisplayName("what an earlier rebuild has kept also waits for the acknowledgement of this one")
  void keepsEarlierDirectory() {
    Look look = look("0 new volume; restored; 0 keeps data");

    assertThat(keptOn("demo-0", Rebuilds.next(look, at(Step.RESTORE))))
        .containsExactly(
            new KeptDirectory("i-0", Optional.empty()),
            new KeptDirectory(Recorded.INCIDENT, Optional.empty()));
  }

  @Table(
      """
      # The volume of the claim with the uid found, and whether the plan was approved before.
      pvc-former | false | block       | AWAITING_APPROVAL
      pvc-former | true  | block       | AWAITING_APPROVAL
      pvc-found  | false | MarkVolumes | ADOPTING
      by-hand    | false | MarkVolumes | ADOPTING
      """)
  @DisplayName("it needs an approval if a former volume was bound to a claim meanwhile")
  void foundMeanwhile(String volume, boolean approved, String act, Reason reason) {
    Look look = look("0 new volume; restored" + (approved ? "; approved: " + PLAN.hash() : ""));
    look.remains = Fact.known(new Remains(PLAN.backup(), Map.of("found", volume), Set.of("found")));

    assertStep(Rebuilds.next(look, at(Step.RESTORE)), act, reason, null);
  }

  @Test
  @DisplayName("it goes on once a human has given up that volume, now or with the plan")
  void foundAndGivenUp() {
    Look look = look("0 new volume; restored");
    look.remains =
        Fact.known(new Remains(PLAN.backup(), Map.of("found", "pvc-former"), Set.of("found")));
    RecoveryRecord unaware = at(Step.RESTORE);
    var listed = Optional.of(PLAN.withDoubtfulVolumes(List.of("pvc-former")));
    RecoveryRecord aware =
        unaware.withIncident(unaware.incident().map(one -> with(one, "plan", listed)));

    Decision unasked = Rebuilds.next(look, aware);
    Decision asked = Rebuilds.next(look, unaware);
    Decision approved = Rebuilds.next(look.but(Recorded.approvalOf(asked)), asked.next());

    assertStep(unasked, "MarkVolumes", Reason.ADOPTING, null);
    assertStep(approved, "MarkVolumes", Reason.ADOPTING, null);
  }

  private static List<KeptDirectory> keptOn(String member, Decision marking) {
    return ((Action.MarkVolumes) marking.action())
        .marks().stream()
            .filter(mark -> mark.member().equals(member))
            .flatMap(mark -> mark.marks().kept().stream())
            .toList();
  }

  @Test
  @Tag("D05")
  @DisplayName("nothing is said to be certain by the disk that it is restored to")
  void nothingCertain() {
    Decision decision =
        Rebuilds.next(look("0 new volume; restored; 0 disk whole"), at(Step.RESTORE));

    assertStep(decision, "MarkVolumes", Reason.ADOPTING, null);
    assertThat(decision.next().incident().flatMap(Incident::restore).orElseThrow().kept())
        .isEmpty();
  }

  private static Decision besideDamagedDisks(String given) {
    Look look = look("0 1 own volume; restored; " + given);
    return Rebuilds.next(look, Recorded.rebuilding(look, Step.RESTORE, DAMAGED_DISKS, 1));
  }

  @Test
  @DisplayName("it takes the place of a survivor that loses its volume before it was started anew")
  void survivorLost() {
    Rebuilds.assertNext(
        look(""),
        Rebuilds.at(Step.STOP, Strategy.RESTORE),
        "CallOff",
        Step.ABANDON,
        Reason.SURVIVOR_LOST,
        null);
  }

  private static Look look(String given) {
    return Look.of(ALL_LOST + given);
  }

  private static RecoveryRecord at(Step step) {
    return Recorded.rebuilding(look(""), step, PLAN, step == Step.STOP ? 0 : 1);
  }
}
