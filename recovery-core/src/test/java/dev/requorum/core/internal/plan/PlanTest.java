package dev.requorum.core.internal.plan;

import static dev.requorum.core.model.Expected.assertSays;
import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.PassedOver;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S12")
@Tag("S15")
@Tag("S23")
@Tag("S26")
@DisplayName("S12, S15, S23, S26: the plan for a loss that lasted long enough")
class PlanTest {

  private static final RecoveryPolicy POLICY = RecoveryPolicy.defaults();

  @Table(
      """
      lost; STATEFUL_SET hidden    | EVIDENCE_INCOMPLETE
      lost; INITIAL_CLUSTER hidden | EVIDENCE_INCOMPLETE
      lost; PODS hidden            | MEMBER_UNREACHABLE
      lost; no StatefulSet         | WORKLOAD_MISSING
      lost; data in the pods       | STORAGE_NOT_RECOVERABLE
      lost; one claim for all      | STORAGE_NOT_RECOVERABLE
      lost; 2 gone                 | NO_SURVIVOR
      lost; 2 new volume           | NO_SURVIVOR
      lost; 2 down                 | NO_SURVIVOR | demo-2 may have usable data, but its disk cannot be read...put its volume aside
      lost; 2 pod ends             | SURVIVOR_POD_MISSING
      lost; 2 claim doomed         | SURVIVOR_VOLUME_DOOMED
      lost; 2 cordoned             | SURVIVOR_CORDONED
      lost; 2 pod outdated         | TEMPLATE_CHANGED
      # the restore would not find the data of a survivor that runs
      lost; 2 data elsewhere            | STORAGE_NOT_RECOVERABLE | demo-2 is not stopped...etcd has --data-dir
      lost; 2 disk empty                | STORAGE_NOT_RECOVERABLE | demo-2 is not stopped...its claim has none of its files
      lost; 2 disk of 1                 | STORAGE_NOT_RECOVERABLE
      lost; 2 restarted; 2 disk empty   | STORAGE_NOT_RECOVERABLE
      # a voter that was added by hand has no disk that a pod could read
      7 votes elsewhere; on record; lost; 2 new volume | NO_SURVIVOR | No member is known to have data...
      # all that may be alive are named, and a silent node explains only the member that was on it
      5 voters; lost; 2 gone; 3 unreachable                | MEMBER_UNREACHABLE
      5 voters; lost; 2 gone; 3 4 unreachable              | MEMBER_UNREACHABLE | ...demo-3, demo-4 may be alive: nodes node-3, node-4 do not report...
      5 voters; lost; 2 gone; 3 4 unreachable; 3 node back | MEMBER_UNREACHABLE | ...demo-3, demo-4 may be alive: it does not answer, but its container runs...
      # the fence would not get past the silent node of a learner
      3 a learner; on record; lost; 3 unreachable | MEMBER_UNREACHABLE | ...demo-3 may be alive: its node node-3 does not report...
      # the survivor cannot be asked, so the image of the template tells its version
      lost; 2 restarted; image: v3.5.9  | VERSION_UNSAFE   | ...etcd v3.5.9 cannot raise the revision...
      lost; 2 restarted; image: latest  | VERSION_UNSAFE   | ..."latest" is not an etcd release...
      lost; 2 restarted; no image tag   | VERSION_UNSAFE   | ...is not an etcd release...
      lost; 2 restarted; 2 pod outdated | TEMPLATE_CHANGED | ...demo-2...
      no leader; 0 gone; 1 2 restarted  | NO_SURVIVOR      | demo-1, demo-2 cannot tell...Start more members...
      # volumes of different moments need a restore
      lost; 2 restarted; volumes of different moments; image: v3.4.39 | VERSION_UNSAFE | ...cannot raise the revision...
      # a rebuilt member would not start either
      no leader; 0 gone; 1 2 down; 1 2 disk whole   | NO_SURVIVOR | No member starts, although no damage was found...
      1 voter; no leader; 0 restarted; 0 disk whole | NO_SURVIVOR | No member starts...
      # a member that has not heard of its promotion counts, and one that was removed does not
      no leader; 0 gone; 1 2 down; 2 disk at 3/51/40; 1 disk lacks its vote                             | NO_SURVIVOR | No member starts...
      4 voters; no leader; 0 gone; 1 2 3 down; 1 2 disk whole; 3 disk at 3/51/40; 3 disk lacks its vote | NO_SURVIVOR | No member starts...
      # the choice of a human is not replaced by another member, or by a backup
      lost; survivor 1                            | NO_SURVIVOR | demo-1 was chosen as the survivor, but...
      lost; 2 gone; backup 10 min old; survivor 1 | NO_SURVIVOR | demo-1 was chosen...
      """)
  @DisplayName("there is none while something stands in the way")
  void obstacle(Look look, Reason reason, String message) {
    assertThat(plan(look).plan()).isEmpty();
    assertStep(plan(look).hold().orElseThrow(), "block", reason, message);
  }

  @Table(
      """
      lost                        | Restore from demo-2 at revision 40
      lost; 2 restarted           | Restore from demo-2, last seen at revision 40
      lost; 2 restarted; by force | ForceNewCluster from demo-2, last seen at revision 40
      # its template is that of a flag that was left
      lost; 2 pod outdated; flag set | Restore from...
      # a learner counts if a member that answers knows of it, or if it is on record
      lost; by force; 2 runs etcd: 3.6.5                                             | ForceNewCluster from...
      lost; by force; 2 runs etcd: 3.6.5; 9 learns elsewhere                         | Restore from... | ...keeps learners...
      3 a new learner; on record; 3 not a member; lost; by force; 2 runs etcd: 3.6.5 | Restore from... | ...keeps learners...
      # members that are down with later data are passed over, the latest first
      5 voters; lost; 2 gone; 3 at 3/45/35; 4 restarted                  | Restore from demo-3 at revision 35, passing over demo-4 (revision 40)
      5 voters; lost; 2 at 3/50/39; 3 4 down; 4 last seen at revision 45 | ...passing over demo-4 (revision 45), demo-3 (revision 40)
      # unless the survivor's log is known to have all of theirs
      no leader; 0 gone; 1 down; 2 at 3/50/39; 1 2 disk whole                                  | Restore from demo-2 at revision 39
      no leader; 0 gone; 1 down; 2 at 3/50/39; 1 disk whole                                    | ...passing over demo-1 (revision 40)
      no leader; 0 gone; 1 down; 2 at 3/50/39; 2 disk whole                                    | ...passing over demo-1 (revision 40)
      no leader; 0 gone; 1 down; 2 at 3/50/39; 2 disk whole; 1 log to 3/51; 1 database damaged | ...passing over demo-1 (revision 40)
      # only a restore passes the revisions that clients have seen on volumes of different moments
      lost; by force; volumes of different moments | Restore from demo-2... | the volumes are of different moments...
      # a survivor that does not run is planned by its disk, and never forced
      lost; 2 down; 2 disk at 3/50/39                                  | Restore from demo-2 at revision 39
      lost; 2 down; 2 disk whole; by force                             | Restore from demo-2 at revision 40 | etcd does not run on the data of the survivor as it is
      no leader; 0 gone; 1 2 down; 1 WAL damaged; 2 disk at 3/51/41    | Restore from demo-2 at revision 41
      no leader; 0 gone; 1 down; 2 restarted; 1 2 disk whole; by force | ForceNewCluster from demo-2 at revision 40
      # without the member that was removed, no majority has whole disks
      no leader; 0 gone; 1 2 down; 2 disk whole; 1 disk at 3/51/41; 1 disk lacks its vote | Restore from demo-1 at revision 41
      """)
  void planned(Look look, String words, String why) {
    RecoveryPlan plan = plan(look).plan().orElseThrow();

    assertThat(plan(look).hold()).isEmpty();
    assertSays(Words.plan(plan), words);
    assertSays(plan.why(), why == null ? "" : why);
    assertThat(plan.revisionBump())
        .isEqualTo(plan.strategy() == Strategy.RESTORE ? POLICY.revisionBump() : 0);
  }

  @Test
  @DisplayName("an abandoned rebuild may have served, so the next one raises the revision further")
  void afterAbandonedRebuild() {
    Look look = Look.of("lost");
    Incident abandoned = Recorded.rebuilding(look, Step.ABANDON, 1).incident().orElseThrow();

    assertThat(plan(look, abandoned).plan().orElseThrow().revisionBump())
        .isEqualTo(2 * POLICY.revisionBump());
  }

  @Table(
      """
      2 reading failed                         | false
      2 disk whole                             | false
      2 log to 3/51                            | true
      1 own volume; 1 down; 1 database damaged | false | claim-1
      1 own volume; 1 down; 1 WAL damaged      | false
      """)
  @Tag("D05")
  @DisplayName("it says whether the log is to be drained, and which claim has no data to use")
  void disks(String given, boolean drains, String unusable) {
    RecoveryPlan plan = plan(Look.of("lost; " + given)).plan().orElseThrow();

    assertThat(plan.drains()).isEqualTo(drains);
    assertThat(plan.unusableVolumes()).isEqualTo(Stream.ofNullable(unusable).toList());
  }

  @Table(
      """
      1 database damaged; 2 disk whole          | true
      2 disk whole                              | false
      1 database damaged; 2 down; 2 WAL damaged | false
      """)
  @Tag("D05")
  @DisplayName("it is complete if the survivor's disk is whole, and the best of a majority")
  void complete(String given, boolean complete) {
    Look look = Look.of("no leader; 0 gone; 1 down; " + given);

    assertThat(plan(look).plan().orElseThrow().complete()).isEqualTo(complete);
  }

  @Table(
      """
      # why it was abandoned | tries | of this loss | complete
      SURVIVOR_LOST          | 1     | true         | false
      SURVIVOR_LOST          | 0     | true         | true
      SURVIVOR_LOST          | 1     | false        | true
      MEMBER_UNREACHABLE     | 1     | true         | true
      """)
  @Tag("D05")
  @DisplayName("it is not complete if a survivor that was lost may have accepted writes")
  void completeAfterAbandonedRebuild(Reason why, int tries, boolean ofThisLoss, boolean complete) {
    Look look = Look.of("no leader; 0 gone; 1 down; 1 database damaged; 2 disk whole");
    Incident begun =
        Recorded.rebuilding(look, Step.ABANDON, Recorded.plan(Strategy.RESTORE, 0), tries)
            .incident()
            .orElseThrow();
    Incident abandoned = with(begun, "progress", with(begun.progress(), "reason", why));

    assertThat(
            plan(look, ofThisLoss ? abandoned : with(abandoned, "detectedAt", Instant.EPOCH))
                .plan()
                .orElseThrow()
                .complete())
        .isEqualTo(complete);
  }

  @Test
  @DisplayName("a removed member may still run on its silent node, so that blocks")
  void removedMemberOnASilentNode() {
    Look look = Look.of("lost; 3 node silent");
    RecoveryRecord record = Recorded.afterRemovalOf(3, Recorded.overdue(look));

    assertStep(
        look.decide(record),
        "block",
        Reason.MEMBER_UNREACHABLE,
        "...a former demo-3 may be alive: its node node-3 does not report...");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 25_165_824})
  @DisplayName("it keeps how large the survivor's database is, where it says so")
  void databaseSize(long bytes) {
    assertThat(
            plan(Look.of("lost").answer(2, "dbSize", bytes)).plan().orElseThrow().databaseBytes())
        .isEqualTo(bytes == 0 ? OptionalLong.empty() : OptionalLong.of(bytes));
  }

  @Test
  @DisplayName("a member that is down with later data is waited for, and then passed over by name")
  void fresher() {
    Look look = Look.of("no leader; 0 gone; 1 down; 2 at 3/50/39");

    Decision waits = look.decide(Recorded.detecting(look, Duration.ofSeconds(500), 50));
    Decision begun = look.decide(Recorded.detecting(look, POLICY.downGracePeriod(), 50));

    assertStep(
        waits,
        "wait",
        Reason.FRESHER_VOLUME,
        "Waiting until 2026-01-31T12:01:39Z for demo-1 (revision 40)...Start its pod...");
    assertThat(waits.next().incident().orElseThrow().plan()).isEmpty();
    assertStep(begun, "wait", Reason.RECOVERY_STARTED, "...passing over demo-1 (revision 40)");
    RecoveryPlan plan = begun.next().incident().flatMap(Incident::plan).orElseThrow();
    assertThat(plan.passedOver())
        .containsExactly(new PassedOver(Look.id(1), "demo-1", "claim-1", 40));
    assertThat(plan.hash()).as("an approval outlives an upgrade").isEqualTo("29fab0c19e280bf3");
    assertThat(begun.next().volumesToKeep()).containsExactly("claim-1");
    assertSays(
        begun.announcements().get(1).message(),
        "Attempt 1...passing over demo-1 (revision 40)...DATA LOSS IS POSSIBLE");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1 gone; 2 at 3/50/39", "1 no pod; 1 new volume; 2 at 3/50/39", "1 down"})
  @DisplayName("a member that is gone, or has nothing later, is neither waited for nor passed over")
  void notFresher(Look look) {
    RecoveryRecord early =
        Recorded.detecting(look.but("no leader; 0 gone"), Duration.ofSeconds(30), 50);

    assertThat(look.decide(early).reason()).isEqualTo(Reason.WAITING_GRACE_PERIOD);
    assertThat(plan(look).plan().orElseThrow().passedOver()).isEmpty();
  }

  @Test
  @DisplayName("a restarted survivor that never answered as a voter is restored, not forced")
  void mayStillBeALearner() {
    Look look = Look.of("lost; 2 restarted; by force; 2 never answered as a voter");

    RecoveryPlan plan = plan(look).plan().orElseThrow();

    assertThat(plan.strategy()).isEqualTo(Strategy.RESTORE);
    assertSays(plan.why(), "the survivor may not know of its promotion...");
  }

  @Test
  @DisplayName("a survivor that still answers as a learner is restored, not forced")
  void answersAsALearner() {
    RecoveryPlan plan =
        plan(Look.of("lost; by force; 2 answers as a learner")).plan().orElseThrow();

    assertThat(plan.strategy()).isEqualTo(Strategy.RESTORE);
    assertSays(plan.why(), "the survivor may not know of its promotion...");
  }

  @Test
  @DisplayName("a survivor that answers as a voter now may be forced")
  void answersAsAVoter() {
    Look look = Look.of("lost; by force; 2 never answered as a voter");

    assertThat(plan(look).plan().orElseThrow().strategy()).isEqualTo(Strategy.FORCE_NEW_CLUSTER);
  }

  private static Plan plan(Look look, Incident... earlier) {
    RecoveryRecord record = Recorded.overdue(look).withHistory(List.of(earlier));
    return Plan.of(new Situation(look.seen(), look.assess(), record, POLICY));
  }

  @Test
  @DisplayName("a survivor that answers is not waited for because its node is silent")
  void survivorOnASilentNode() {
    Look look = Look.of("lost; 2 node silent");

    assertThat(look.decide(Recorded.overdue(look)).message()).doesNotContain("may be alive");
  }
}
