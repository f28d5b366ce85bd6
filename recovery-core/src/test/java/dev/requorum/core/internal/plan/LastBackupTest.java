package dev.requorum.core.internal.plan;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Operator;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Commitment;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Progress;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.time.Instant;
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

@DisplayName("The newest backup as the last survivor")
class LastBackupTest {

  private static final String ALL_GONE = "lost; 2 gone; backup 10 min old; ";
  private static final String DAMAGED = "1 own volume; 1 down; 1 database damaged; ";

  // The learner was recorded while the voters ran. Then the voters lost their volumes.
  private static final String WITH_LEARNER_2 = "0 1 runs; 2 a learner; on record; lost; ";
  private static final String WITH_LEARNER_3 = "0 1 2 runs; 3 a learner; on record; 0 1 2 gone; ";

  static Stream<Arguments> allDisksAreLost() {
    return Stream.of(
        argumentSet("and nothing else is left", "sealed", Reason.RECOVERY_STARTED),
        argumentSet(
            "but a member that is down has its volume", "2 own volume; 2 down", Reason.NO_SURVIVOR),
        argumentSet(
            "but a member runs on a new claim, whose volume has a name that says nothing",
            "1 new volume; 1 restarted; " + usedSinceTheBackup("new"),
            Reason.AWAITING_APPROVAL),
        argumentSet("but a member may be alive", "2 unreachable", Reason.MEMBER_UNREACHABLE),
        argumentSet(
            "but the PersistentVolumes cannot be listed",
            "remains unknown",
            Reason.EVIDENCE_INCOMPLETE),
        argumentSet(
            "except one that a former member had before the backup",
            "left: claim-9",
            Reason.RECOVERY_STARTED),
        argumentSet(
            "except one that a member got for its lost one",
            "1 new volume; " + usedSinceTheBackup("new"),
            Reason.RECOVERY_STARTED),
        argumentSet(
            "except the PersistentVolume of a voter", "left: claim-1", Reason.FRESHER_VOLUME),
        argumentSet(
            "except the PersistentVolume of a learner",
            WITH_LEARNER_3 + "3 gone; " + usedSinceTheBackup("claim-3"),
            Reason.FRESHER_VOLUME),
        argumentSet(
            "except one that an earlier rebuild passed over",
            "passed over: old; " + usedSinceTheBackup("old"),
            Reason.FRESHER_VOLUME),
        argumentSet(
            "except one that may be of a voter whose claim was never seen",
            "2 claim never seen; " + usedSinceTheBackup("claim-2"),
            Reason.FRESHER_VOLUME),
        argumentSet(
            "except one that may be of a learner whose claim was never seen",
            WITH_LEARNER_2 + "2 claim never seen; 2 no pod; " + usedSinceTheBackup("claim-2"),
            Reason.AWAITING_APPROVAL),
        argumentSet(
            "except one whose database is damaged",
            DAMAGED + usedSinceTheBackup("claim-1"),
            Reason.RECOVERY_STARTED),
        argumentSet(
            "except one whose database is damaged, and one of another voter",
            DAMAGED + "left: claim-0",
            Reason.FRESHER_VOLUME),
        argumentSet(
            "except one whose database is damaged, on a node that is silent now",
            DAMAGED + "1 node silent",
            Reason.MEMBER_UNREACHABLE),
        argumentSet(
            "except one whose database is damaged, and whose etcd is starting again",
            DAMAGED + "1 pod runs",
            Reason.MEMBER_UNREACHABLE),
        argumentSet(
            "and etcd is too old to raise the revision", "image: v3.5.9", Reason.VERSION_UNSAFE),
        argumentSet("and the version of etcd is unknown", "image: latest", Reason.VERSION_UNSAFE));
  }

  /** The PersistentVolume of that claim is left, and may have writes that the backup lacks. */
  private static String usedSinceTheBackup(String claim) {
    return "left, used since: " + claim;
  }

  @ParameterizedTest
  @MethodSource("allDisksAreLost")
  @Tag("S02")
  @DisplayName("S02: is used only if no volume is left that may have later writes")
  void used(String given, Reason reason) {
    Look look = Look.of(ALL_GONE + given);

    Decision decision = look.decide(Recorded.overdue(look));

    assertThat(decision.reason()).isEqualTo(reason);
    assertThat(decision.next().attempts()).isEqualTo(reason == Reason.RECOVERY_STARTED ? 1 : 0);
  }

  @Test
  @Tag("S02")
  @DisplayName(
      "S02: needs approval beside the new volume of a learner, which may have joined again")
  void learnerOnANewVolume() {
    Look look =
        Look.of(ALL_GONE + WITH_LEARNER_3)
            .but("3 down; 3 new volume; " + usedSinceTheBackup("new"));

    assertThat(look.decide(Recorded.overdue(look)).reason()).isEqualTo(Reason.AWAITING_APPROVAL);
  }

  @Test
  @DisplayName(
      "is offered beside an unrelated volume, though a voter outside of the pods has no claim")
  void outsiderHasNoClaim() {
    Look look = Look.of("7 votes elsewhere; on record; " + ALL_GONE + "left: claim-9");

    assertStep(
        look.decide(Recorded.overdue(look)),
        "block",
        Reason.AWAITING_APPROVAL,
        "A voter that was added by hand may have later writes...");
  }

  /**
   * The columns: the look, and of an earlier rebuild: its age in seconds, survivor, try, reason.
   */
  @Table(
      """
      # it was copied from demo-1
      sealed | 600 | 1 | 1 | SURVIVOR_LOST   | AWAITING_APPROVAL
      sealed | 601 | 1 | 1 | SURVIVOR_LOST   | RECOVERY_STARTED
      sealed | 600 | 2 | 1 | SURVIVOR_LOST   | RECOVERY_STARTED
      sealed | 600 | 1 | 0 | SURVIVOR_LOST   | RECOVERY_STARTED
      sealed | 600 | 1 | 1 | BACKUP_UNUSABLE | RECOVERY_STARTED
      # the claim keeps former data for it
      1 keeps data | 600 | 2 | 1 | SURVIVOR_LOST | AWAITING_APPROVAL
      1 keeps data | 601 | 2 | 1 | SURVIVOR_LOST | RECOVERY_STARTED
      # a volume that took the place of a lost one has no such directory
      1 new volume; 1 reading failed; left: new | 600 | 1 | 1 | SURVIVOR_LOST | RECOVERY_STARTED
      """)
  @Tag("D04")
  @DisplayName(
      "needs approval beside a damaged disk with a directory of a rebuild since the backup")
  void otherDirectory(String given, int age, int survivor, int tried, Reason ended, Reason reason) {
    Look look = Look.of(ALL_GONE + DAMAGED + "left: claim-1; " + given);
    RecoveryPlan plan = planAt(Recorded.backup(10).revision(), survivor);
    Incident earlier =
        Recorded.rebuilding(look, Step.ABANDON, plan, tried).incident().orElseThrow();
    Progress abandoned = with(earlier.progress(), "since", Look.AT.minusSeconds(age));
    earlier = with(with(earlier, "id", "i-0"), "detectedAt", Look.AT.minusSeconds(700));
    earlier = with(earlier, "progress", with(abandoned, "reason", ended));
    RecoveryRecord record = Recorded.overdue(look).withHistory(List.of(earlier));

    assertThat(look.decide(record, Operator.POLICY).reason()).isEqualTo(reason);
  }

  private static RecoveryPlan planAt(long revision, int survivor) {
    RecoveryPlan plan = Recorded.plan(Strategy.RESTORE, survivor);
    return with(plan, "survivor", with(plan.survivor(), "revision", revision));
  }

  /** The backup is 600 s old, and has revision 33. */
  @Table(
      """
      600 | 33 | 33 | AWAITING_APPROVAL
      601 | 33 | 33 | RECOVERY_STARTED
      # the clock was set back
      601 | 34 | 33 | AWAITING_APPROVAL
      601 | 33 | 34 | AWAITING_APPROVAL
      """)
  @DisplayName(
      "is newer than a finished rebuild if it follows the point of no return, and has its revisions")
  void afterPointOfNoReturn(int age, long planned, long retained, Reason reason) {
    Look look = Look.of(ALL_GONE + DAMAGED + "left: claim-1; 1 keeps data");
    Incident earlier = Recorded.begun("i-0", Look.AT.minusSeconds(700));
    earlier = with(earlier, "plan", Optional.of(planAt(planned, 2)));
    earlier =
        with(
            earlier,
            "dataLoss",
            earlier.dataLoss().map(loss -> with(loss, "retainedRevision", retained)));
    Commitment passed =
        with(
            earlier.commitment().orElseThrow(),
            "noReturnAt",
            Optional.of(Look.AT.minusSeconds(age)));
    RecoveryRecord record =
        Recorded.overdue(look)
            .withHistory(List.of(with(earlier, "commitment", Optional.of(passed))));

    assertThat(look.decide(record, Operator.POLICY).reason()).isEqualTo(reason);
  }

  @Test
  @DisplayName("is not restored for a pod in which a member of another cluster answers")
  void occupied() {
    Look look =
        Look.of(ALL_GONE + "0 a member; 0 pod runs; 0 new volume; 0 knows no leader")
            .but("0 answers as member 9; 0 answers as of cluster 9");

    assertStep(
        look.decide(Recorded.overdue(look)),
        "block",
        Reason.SURVIVOR_NOT_HEALTHY,
        "Not restoring the backup to demo-0: ...");
  }

  @Test
  @Tag("S02")
  @DisplayName("S02: needs approval beside a voter's new claim whose volume another claim had")
  void volumeOfAnotherClaim() {
    Look look =
        Look.of("1 claim: second; on record; " + ALL_GONE)
            .but("1 volume bound again; " + usedSinceTheBackup("new"));

    assertThat(look.decide(Recorded.overdue(look)).reason()).isEqualTo(Reason.AWAITING_APPROVAL);
  }

  @Test
  @Tag("S12")
  @DisplayName("continues at a revision that no client has seen, also at another attempt")
  void revision() {
    Look look = Look.of(ALL_GONE);
    long once = RecoveryPolicy.defaults().revisionBump();
    Incident begun = Recorded.rebuilding(look, Step.ABANDON, 2).incident().orElseThrow();

    assertThat(bumped(look)).isEqualTo(40 + once);
    assertThat(bumped(look, begun)).isEqualTo(40 + 2 * once);
    assertThat(bumped(look, with(begun, "detectedAt", Instant.EPOCH)))
        .as("of another loss")
        .isEqualTo(40 + once);
  }

  @Test
  @DisplayName("also saves the data of an only member")
  void onlyMember() {
    Look look = Look.of("1 voter; no leader; 0 gone; backup 10 min old");

    assertThat(look.decide(look.record()).next().incident().map(Incident::phase))
        .contains(Phase.DETECTING);
  }

  @Test
  @DisplayName("is part of the plan's hash, so an approval is for one backup only")
  void hash() {
    Look look = Look.of(ALL_GONE);
    Optional<Backup> other = Optional.of(with(Recorded.backup(10), "name", "demo/2"));
    Observation seen = look.seen().with(Fact.known(new Remains(other, Map.of(), Set.of())));

    Plan plan =
        Plan.of(
            new Situation(seen, look.assess(), Recorded.overdue(look), RecoveryPolicy.defaults()));

    assertThat(plan.plan().orElseThrow().backup()).isEqualTo(other);
    assertThat(plan.plan().orElseThrow().hash()).isNotEqualTo(plan(look).hash());
  }

  @Test
  @DisplayName("goes to the lowest ordinal, whatever the member ids are")
  void lowestOrdinal() {
    Look look = Look.of(ALL_GONE);
    List<Voter> voters = look.assess().voters();
    Assessment loss = with(look.assess(), "voters", List.of(voters.get(2), voters.get(1)));

    assertThat(plan(look).survivor().name()).isEqualTo("demo-0");
    assertThat(LastBackup.recipient(look.seen(), loss).ordinal()).isOne();
  }

  private static long bumped(Look look, Incident... history) {
    return plan(look, history).survivor().revision() + plan(look, history).revisionBump();
  }

  private static RecoveryPlan plan(Look look, Incident... history) {
    RecoveryRecord record = Recorded.overdue(look).withHistory(List.of(history));
    return look.decide(record).next().incident().flatMap(Incident::plan).orElseThrow();
  }
}
