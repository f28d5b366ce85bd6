package dev.requorum.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Commitment;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.task.TimelineStart.Link;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("L02")
@DisplayName("A rebuild after the loss of all disks")
class RestorableBackupsTest extends LogFixture {

  /** To revision 33 of the backup with revision 30. The cluster went on at 1033. */
  private static final Incident WENT_BACK = wentBack("i-1", 30, 33);

  @Table(
      """
      # The revisions of the backups, and those that can be restored.
      50 30 20            | 33 20
      34 33               | 33 33
      1033 1032 20        | 1033 33 20
      1050 1040 20        | 1050 1040 33 20
      1060 1050 1040      | 1060 1050 1040
      """)
  @DisplayName("uses no backup with revisions that a restore of revision 33 has discarded")
  void discarded(String stored, String restorable) {
    assertThat(restorable(stored, WENT_BACK)).isEqualTo(restorable);
  }

  @Test
  @DisplayName("can use an earlier backup, also if the log continues the restored one")
  void restoredOneWithLog() {
    BackupRecord backups = stored("1050 1040 20");
    List<Backup> withLog =
        List.of(file(1050), file(1040), Copy.with(file(30), "revision", 1060L), file(20));

    List<Backup> left =
        new DiscardedData(PastRebuild.in(after(WENT_BACK)), backups).removeFrom(withLog);

    assertThat(revisions(left)).isEqualTo("1050 1040 1060 20");
  }

  @Test
  @DisplayName("counts the age of the data from the request, not from the moment that it names")
  void age() {
    assertThat(RestorableBackups.of(stored("50 30"), Optional.empty(), after(WENT_BACK)))
        .containsExactly(new Backup("30.db.gz", WENT_BACK.detectedAt(), 33));
  }

  @Test
  @DisplayName("uses nothing that an earlier restore has discarded")
  void twoRestores() {
    assertThat(restorable("1050 1033 50 33", WENT_BACK, wentBack("i-2", 1035, 1040)))
        .isEqualTo("1040 1033 33");
  }

  @Test
  @DisplayName("stops the replay onto an earlier backup before the first discarded revision")
  void limits() {
    RecoveryRecord record = after(WENT_BACK, wentBack("i-2", 1035, 1040));

    assertThat(RestorableBackups.starts(Look.CLUSTER, "uid", stored("1035 1033 33"), record))
        .map(start -> start.link().orElseThrow())
        .containsExactlyInAnyOrder(
            new Link("1035.db.gz", 1040, 2040),
            new Link("30.db.gz", 33, 1033),
            new Link("1033.db.gz", 1040, 2040),
            new Link("33.db.gz", 33, 2040));
  }

  @Test
  @DisplayName("gets no start of a timeline for an earlier rebuild that made no new directory")
  void forcedInPlace() {
    RecoveryRecord record =
        Recorded.but(
            Recorded.in(Look.of("lost"), Phase.COMPLETED, 2),
            "plan",
            Optional.of(Recorded.plan(Strategy.FORCE_NEW_CLUSTER, 2)));

    assertThat(RestorableBackups.starts(Look.CLUSTER, "uid", stored("50"), record)).isEmpty();
  }

  @Table(
      """
      # The revision that it kept, that of the backup after which it ran, and what can be restored.
      25 | 30 | 33 20
      31 | 30 | 33 20
      32 | 30 | 33 32 20
      25 | 29 | 33 32 20
      """)
  @DisplayName("uses no later backup than the restored one with revisions that were used again")
  void forced(long kept, long afterBackup, String restorable) {
    assertThat(restorable("32 20", forceNewCluster(kept, afterBackup), WENT_BACK))
        .isEqualTo(restorable);
  }

  @Test
  @DisplayName("uses a later backup than the restored one if no revision was used again")
  void notForced() {
    assertThat(restorable("32 20", fromDisk(Recorded.plan(Strategy.RESTORE, 2)), WENT_BACK))
        .isEqualTo("33 32 20");
  }

  @Test
  @DisplayName("uses no revisions that were used again, and that an earlier restore has discarded")
  void forcedBeforeTwoRestores() {
    assertThat(
            restorable("1033 32", forceNewCluster(25, 30), WENT_BACK, wentBack("i-2", 1035, 1040)))
        .isEqualTo("1040 1033");
  }

  @Test
  @DisplayName("stops the replay onto a later backup before revisions that were used again")
  void forcedLimit() {
    RecoveryRecord record = after(forceNewCluster(32, 30), WENT_BACK);

    assertThat(RestorableBackups.starts(Look.CLUSTER, "uid", stored("31"), record))
        .flatMap(start -> start.link().stream().toList())
        .contains(new Link("31.db.gz", 32, 1033));
  }

  @Test
  @DisplayName("respects a restore that lost all disks before it was seen to serve")
  void unseenRestore() {
    Incident ongoing = Recorded.overdue(Look.of("lost")).incident().orElseThrow();
    RecoveryPlan fromBackup =
        Copy.with(WENT_BACK.plan().orElseThrow(), "request", Optional.empty());

    assertThat(restorable("50", abandoned(WENT_BACK), ongoing)).isEqualTo("33");
    assertThat(
            restorable("50", abandoned(WENT_BACK), rebuild(Phase.COMPLETED, fromBackup, FIRST_TRY)))
        .isEqualTo("33");
  }

  @Test
  @DisplayName("ignores a restore that was called off, or after which a former disk came back")
  void ignoredRestore() {
    Incident ongoing = Recorded.overdue(Look.of("lost")).incident().orElseThrow();
    Incident abandoned = abandoned(WENT_BACK);
    Incident calledOff =
        Copy.with(
            abandoned,
            "progress",
            Copy.with(abandoned.progress(), "reason", Reason.RESTORE_CALLED_OFF));

    assertThat(restorable("50", calledOff, ongoing)).isEqualTo("50");
    assertThat(restorable("50", abandoned, fromDisk(Recorded.plan(Strategy.RESTORE, 2))))
        .isEqualTo("50");
    assertThat(restorable("50", abandoned, Copy.with(ongoing, "detectedAt", NOW)))
        .as("in a later loss")
        .isEqualTo("50");
  }

  @Test
  @DisplayName("follows whichever was lost last, of a restore and a rebuild from a former disk")
  void bothLostUnseen() {
    Incident ongoing = Recorded.overdue(Look.of("lost")).incident().orElseThrow();
    Incident fromDisk = fromDisk(Recorded.plan(Strategy.RESTORE, 2));
    Incident neverStarted = Copy.with(lostAt(2, fromDisk), "dataLoss", Optional.empty());

    assertThat(restorable("50", lostAt(1, WENT_BACK), lostAt(2, fromDisk), ongoing))
        .isEqualTo("50");
    assertThat(restorable("50", lostAt(1, fromDisk), lostAt(2, WENT_BACK), ongoing))
        .isEqualTo("33");
    assertThat(restorable("50", lostAt(1, WENT_BACK), neverStarted, ongoing)).isEqualTo("33");
  }

  @Table(
      """
      # The revisions of the backups, and those that can be restored.
      20       | 40 20
      50 40 20 | 50 40 40 20
      60 50 40 | 60 50 40 40
      70 60 50 | 70 60 50
      """)
  @DisplayName("can use the data from before the last rebuild, until three backups are newer")
  void formerData(String stored, String restorable) {
    var start = new LogRecord.Start(BEGAN, Optional.of(new Backup("former", BEGAN, 40)), false);

    List<Backup> all =
        ContinuousLog.forRebuild(
            stored(stored), Optional.of(record(CHAIN.withStart(Optional.of(start)))));

    assertThat(revisions(all)).isEqualTo(restorable);
  }

  private static String restorable(String stored, Incident... oldestFirst) {
    return revisions(RestorableBackups.of(stored(stored), Optional.empty(), after(oldestFirst)));
  }

  private static String revisions(List<Backup> backups) {
    return String.join(" ", backups.stream().map(one -> Long.toString(one.revision())).toList());
  }

  private static BackupRecord stored(String revisions) {
    return remembering(
        Stream.of(revisions.split(" "))
            .map(revision -> Copy.with(backup(0), "backup", file(Long.parseLong(revision))))
            .toArray(StoredBackup[]::new));
  }

  /** A higher revision was taken later. */
  private static Backup file(long revision) {
    return new Backup(revision + ".db.gz", NOW.minus(HOUR).plusSeconds(revision), revision);
  }

  private static RecoveryRecord after(Incident... oldestFirst) {
    int last = oldestFirst.length - 1;
    return RecoveryRecord.empty()
        .withHistory(List.of(oldestFirst).subList(0, last))
        .withIncident(Optional.of(oldestFirst[last]));
  }

  private static Incident wentBack(String id, long backup, long revision) {
    Backup data = Copy.with(file(backup), "revision", revision);
    RecoveryPlan plan = Copy.with(Recorded.requestedPlan(), "backup", Optional.of(data));
    return Copy.with(rebuild(Phase.COMPLETED, plan, FIRST_TRY), "id", id);
  }

  private static Incident fromDisk(RecoveryPlan plan) {
    return Copy.with(rebuild(Phase.COMPLETED, plan, FIRST_TRY), "id", "i-0");
  }

  private static Incident forceNewCluster(long keptRevision, long afterBackup) {
    RecoveryPlan any = Recorded.plan(Strategy.FORCE_NEW_CLUSTER, 2);
    RecoveryPlan plan =
        Copy.with(any, "survivor", Copy.with(any.survivor(), "revision", keptRevision));
    Incident rebuild = fromDisk(plan);
    Commitment commitment =
        Copy.with(
            rebuild.commitment().orElseThrow(),
            "noReturnAt",
            Optional.of(file(afterBackup).takenAt()));
    return Copy.with(rebuild, "commitment", Optional.of(commitment));
  }

  private static Incident lostAt(int second, Incident rebuild) {
    return Copy.with(
        abandoned(rebuild),
        "progress",
        Copy.with(rebuild.progress(), "since", NOW.plusSeconds(second)));
  }

  private static Incident abandoned(Incident rebuild) {
    var commitment = new Commitment(BEGAN, rebuild.restore(), Optional.empty(), Optional.of(NOW));
    return Copy.with(rebuild, "commitment", Optional.of(commitment));
  }
}
