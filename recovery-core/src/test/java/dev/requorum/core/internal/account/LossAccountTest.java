package dev.requorum.core.internal.account;

import static dev.requorum.core.model.Expected.assertSays;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.LastSeen;
import dev.requorum.ports.record.PassedOver;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Survivor;
import dev.requorum.ports.record.UnusableBackup;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("S20")
@DisplayName("S20: the account of what was kept and what was lost; demo-0 had revision 40")
class LossAccountTest {

  private static final RecoveryPlan RESTORE = Recorded.plan(Strategy.RESTORE, 0);

  @Table(
      """
      # it is never said that nothing else is lost
      2 voters                          | 1040 | 40 | 0 | ...Later writes may be lost, though no member was seen at a later revision
      2 voters; 1 at 3/50/42; on record | 1040 | 40 | 2 | ...later writes...
      5 voters; 4 at 3/50/47; on record | 1040 | 40 | 7 | ...later writes...
      # writes since the rebuild do not count as kept
      3 voters                          | 1042 | 40 | 0
      # should a restore ever keep less than the survivor had
      0 1 2 at 3/50/38; on record       | 1038 | 38 | 2
      """)
  @DisplayName("by the revision after the restore, this is kept, and so much is lost at least")
  void atLeast(Look look, int revision, long kept, long lost, String message) {
    DataLoss loss = account(look, RESTORE, revision, 4);

    assertThat(loss.retainedRevision()).isEqualTo(kept);
    assertThat(loss.lostAtLeast()).isEqualTo(lost);
    assertSays(loss.message(), message);
  }

  /** The columns: the look, revision and raft index once it serves, kept for certain, lost. */
  @Table(
      """
      3 voters                | 1040 | 4  | 40 | 0 | 40.
      3 voters                | 1047 | 4  | 43 | 0 | 43, perhaps up to 47.
      3 voters                | 1047 | 11 | 40 | 0 | 40, perhaps up to 47.
      3 voters                | 1038 | 4  | 38 | 2 | 38.
      # only what is later than all that it may have had is lost for certain
      1 at 3/50/45; on record | 1047 | 4  | 43 | 0 | 43, perhaps up to 47.
      1 at 3/50/45; on record | 1042 | 4  | 40 | 3 | 40, perhaps up to 42.
      """)
  @DisplayName("of a survivor that was only last seen, what may be new does not count as kept")
  void lastSeenSurvivor(Look look, int revision, int raftIndex, long kept, long lost, String upTo) {
    Survivor survivor = Survivor.lastSeenAt(Look.id(0), "demo-0", 0, 40);

    DataLoss loss = account(look, with(RESTORE, "survivor", survivor), revision, raftIndex);

    assertThat(loss.retainedRevision()).isEqualTo(kept);
    assertThat(loss.raftIndex()).isZero();
    assertThat(loss.lostAtLeast()).isEqualTo(lost);
    assertThat(loss.message()).contains("everything up to revision " + upTo);
  }

  /** The columns: the look, what the try did and kept, the revision once it serves. */
  @Table(
      """
      3 voters | true  | ALL_ACKNOWLEDGED | 1042 | 40 | 0 | ...from demo-0, the best of a majority of the disks. No acknowledged write is lost
      3 voters | false | ALL_OF_ITS_DISK  | 1040 | 40 | 0 | ...has everything that this disk held, up to revision 40. Later writes may be lost...
      # a drained log raises only the upper bound
      3 voters                | true | ALL_OF_ITS_DISK | 1047 | 40 | 0 | ...up to revision 40, perhaps up to 47...
      1 at 3/50/45; on record | true | ALL_OF_ITS_DISK | 1042 | 40 | 3 | ...at least 3 revisions are lost
      # a member was seen with more than the disks prove
      1 at 3/50/45; on record | true | ALL_ACKNOWLEDGED | 1044 | 40 | 1 | ...at least 1 revision is lost
      """)
  @Tag("D05")
  @DisplayName("it says what the disks prove, whether the survivor answered or was read")
  void proven(
      Look look, boolean drained, Kept kept, int revision, long has, long lost, String message) {
    Survivor read = with(RESTORE.survivor(), "basis", Survivor.Basis.LAST_SEEN);
    for (RecoveryPlan plan : List.of(RESTORE, with(RESTORE, "survivor", read))) {
      DataLoss loss =
          account(
              look,
              plan,
              revision,
              tried -> (drained ? tried.draining() : tried).keeping(Optional.of(kept)));

      assertThat(loss.retainedRevision()).isEqualTo(has);
      assertThat(loss.lostAtLeast()).isEqualTo(lost);
      assertSays(loss.message(), message);
    }
  }

  @Test
  @Tag("D05")
  @DisplayName("it says if the log was not kept")
  void withoutLog() {
    DataLoss loss =
        account(Look.of("3 voters"), RESTORE, 1040, tried -> tried.notDraining("it is damaged"));

    assertSays(
        loss.message(), "...from demo-0 without its log, and has everything up to revision 40...");
  }

  @Table(
      """
      1 | ALL_OF_ITS_DISK  | ...; 1 session was ended
      2 | ALL_OF_ITS_DISK  | ...; 2 sessions were ended
        | ALL_OF_ITS_DISK  | ...; sessions could not be ended
        | ALL_ACKNOWLEDGED | ...No acknowledged write is lost
      """)
  @Tag("A01")
  @DisplayName("it counts the sessions that were ended, or says that they should have been")
  void sessions(Integer ended, Kept kept, String message) {
    OptionalInt count = ended == null ? OptionalInt.empty() : OptionalInt.of(ended);

    DataLoss loss =
        account(
            Look.of("sessions up to 60 s"),
            RESTORE,
            1040,
            tried -> tried.keeping(Optional.of(kept)).ending(count));

    assertSays(loss.message(), message);
  }

  @Table(
      """
      45 | | 45 | 0 | ...up to revision 45, where its log ends. Later writes may be lost...
      30 | a segment is missing | 30 | 10 | ...up to revision 30, where its log has a gap. Of the later writes, at least 10 revisions are lost
      """)
  @DisplayName("it counts up to where a log was replayed, whatever the plan expected")
  void replayed(long revision, String gap, long retained, long lost, String message) {
    var log = new Replayed(revision, Optional.empty(), Optional.ofNullable(gap));

    RecoveryPlan plan = with(RESTORE, "backup", Optional.of(Recorded.backup(1)));
    DataLoss loss = account(Look.of(""), plan, 1050, tried -> tried.replaying(Optional.of(log)));

    assertThat(loss).extracting("retainedRevision", "lostAtLeast").containsExactly(retained, lost);
    assertSays(loss.message(), message);
  }

  @Test
  @DisplayName("it does not name a continuous log that added nothing to the survivor's data")
  void nothingToTopUp() {
    var log = Optional.of(new Replayed(40, Optional.empty(), Optional.empty()));

    DataLoss loss = account(Look.of("3 voters"), RESTORE, 1040, tried -> tried.replaying(log));

    assertSays(loss.message(), "...from demo-0 and has everything up to revision 40. Later...");
  }

  @Test
  @DisplayName("it names both clusters, the bump, and every voter with how far it was and when")
  void restored() {
    DataLoss loss = account("2 at 3/50/45; 3 a new learner; on record", RESTORE);

    assertThat(loss.clusterBefore()).contains(Look.OURS);
    assertThat(loss.clusterAfter()).contains(new ClusterId(9));
    assertThat(loss.revisionBump()).isEqualTo(Recorded.BUMP);
    assertThat(loss.lastSeen())
        .containsExactly(
            new LastSeen(Look.id(0), "demo-0", 40, Optional.of(Look.AT)),
            new LastSeen(Look.id(1), "demo-1", 40, Optional.of(Look.AT)),
            new LastSeen(Look.id(2), "demo-2", 45, Optional.of(Look.AT)));
    assertThat(loss.message())
        .isEqualTo(
            "The cluster was rebuilt from demo-0 and has everything up to revision 40. Of the later"
                + " writes, at least 5 revisions are lost");
  }

  @Table(
      """
      1 stranded                      | pv-1
      1 volume bound again; on record | pvc-claim-1
      1 no volume
      1 volume deleted
      1 volume MOUNTABLE; 1 claim doomed
      1 new volume; 1 volume MOUNTABLE
      """)
  @DisplayName("the volume of a lost member is named, unless it is deleted or was replaced")
  void volume(String given, String volume) {
    assertThat(account(given, RESTORE).lastSeen().get(1).volume())
        .isEqualTo(Optional.ofNullable(volume));
  }

  @Table(
      """
      3 voters                   | RESTORE           | 1042 | 1000 | the top directory
      directory on record: i-0-1 | RESTORE           | 1042 | 1000 | directory i-0-1
      3 voters                   | FORCE_NEW_CLUSTER | 42   | 0    | the top directory
      """)
  @DisplayName("either strategy keeps the revisions, and names the original directory")
  void original(Look look, Strategy strategy, int revision, long bump, String directory) {
    DataLoss loss = account(look, Recorded.plan(strategy, 0), revision, 4);

    assertThat(loss.retainedRevision()).isEqualTo(40);
    assertThat(loss.revisionBump()).isEqualTo(bump);
    assertThat(loss.original())
        .contains(directory + " of claim etcd-data-demo-0, until acknowledged");
  }

  @Test
  @DisplayName("what was passed over counts, even where it is not known any more")
  void passedOver() {
    List<PassedOver> later = List.of(new PassedOver(new MemberId(0x999), "demo-1", "claim-1", 49));

    assertThat(account("3 voters", with(RESTORE, "passedOver", later)).lostAtLeast()).isEqualTo(9);
  }

  @ParameterizedTest(name = "a backup {0} min old at revision {1}: {2} are lost")
  @CsvSource({"15, 33, 11", "0, 1040, 4", "0, 33, 11", "15, 1040, 4"})
  @DisplayName(
      "what rebuilds have added to revisions since a backup is not lost, whatever clocks say")
  void raisedSinceTheBackup(int minutes, long revision, long lost) {
    Look look = Look.of("1 voter; 0 at 3/50/1044; on record");
    Incident rebuilt = Recorded.begun("i-0", Look.AT.minusSeconds(5));
    DataLoss raised = with(rebuilt.dataLoss().orElseThrow(), "revisionBump", Recorded.BUMP);
    List<Incident> history = List.of(with(rebuilt, "dataLoss", Optional.of(raised)));
    Backup backup = with(Recorded.backup(minutes), "revision", revision);
    RecoveryPlan plan = with(RESTORE, "backup", Optional.of(backup));

    assertThat(Revisions.lostAtLeast(look.record().withHistory(history), plan, revision))
        .isEqualTo(lost);
  }

  @ParameterizedTest(name = "data in directory {0}, a backup at revision {1}: {2} are lost")
  @CsvSource({"i-0-1, 1040, 4", "i-0-1, 33, 0", "dropped-1, 1040, 0"})
  @DisplayName("a full history proves a loss only if the last rebuild was before the backup")
  void fullHistory(String directory, long revision, long lost) {
    Look look = Look.of("1 voter; 0 at 3/50/1044; on record; directory on record: " + directory);
    Incident restored = Recorded.rebuilding(look, Step.DISARM, RESTORE, 1).incident().orElseThrow();
    List<Incident> history =
        Collections.nCopies(RecoveryRecord.HISTORY_LIMIT, with(restored, "id", "i-0"));
    Backup backup = with(Recorded.backup(15), "revision", revision);
    RecoveryPlan plan = with(RESTORE, "backup", Optional.of(backup));

    assertThat(Revisions.lostAtLeast(look.record().withHistory(history), plan, revision))
        .isEqualTo(lost);
  }

  @Test
  @DisplayName("a full history proves the loss of a cluster that was never rebuilt")
  void neverRebuilt() {
    Look look = Look.of("1 voter");
    Incident abandoned = Recorded.rebuilding(look, Step.ABANDON, 0).incident().orElseThrow();
    List<Incident> history = Collections.nCopies(RecoveryRecord.HISTORY_LIMIT, abandoned);
    RecoveryPlan plan = with(RESTORE, "backup", Optional.of(Recorded.backup(15)));

    assertThat(Revisions.lostAtLeast(look.record().withHistory(history), plan, 33)).isEqualTo(7);
  }

  @Test
  @DisplayName("the volume that got a backup is not named as one that was kept")
  void volumeOfBackup() {
    Look look = Look.of("3 voters; 0 in an empty zone");
    RecoveryPlan ofBackup = with(RESTORE, "backup", Optional.of(Recorded.backup(10)));

    assertThat(account(look, RESTORE, 1040, 4).lastSeen().get(0).volume()).isPresent();
    assertThat(account(look, ofBackup, 1040, 4).lastSeen().get(0).volume()).isEmpty();
    assertThat(
            account(look, with(ofBackup, "unusableVolumes", List.of("claim-0")), 1040, 4)
                .lastSeen()
                .get(0)
                .volume())
        .as("unless it has kept damaged data")
        .isPresent();
  }

  @Test
  @DisplayName("an earlier backup continues above the revision of a later one that is unusable")
  void aboveAnUnusableBackup() {
    UnusableBackup later = new UnusableBackup(with(Recorded.backup(5), "revision", 90L), "damaged");
    RecoveryRecord record =
        Recorded.but(Recorded.overdue(Look.of("lost")), "unusableBackups", List.of(later));
    Backup earlier = Recorded.backup(15);

    assertThat(earlier.revision() + Revisions.revisionBump(earlier, record, 1000)).isEqualTo(1090);
  }

  private static DataLoss account(String given, RecoveryPlan plan) {
    return account(Look.of(given), plan, 1040, 4);
  }

  private static DataLoss account(
      Look look, RecoveryPlan plan, int revision, UnaryOperator<RestoreTry> change) {
    RecoveryRecord record =
        Recorded.trying(Recorded.rebuilding(look, Step.VERIFY, plan, 1), change);
    Look after = Look.of("0 answers as of cluster 9; 0 at 2/4/" + revision);
    return LossAccount.of(look.seen(), record, after.seen().etcd().status("demo-0").orElseThrow());
  }

  /** The survivor is at this revision and raft index after the rebuild. */
  private static DataLoss account(Look look, RecoveryPlan plan, int revision, int raftIndex) {
    Look after = Look.of("0 answers as of cluster 9; 0 at 2/%d/%d".formatted(raftIndex, revision));
    MemberStatus now = after.seen().etcd().status("demo-0").orElseThrow();
    return LossAccount.of(look.seen(), Recorded.rebuilding(look, Step.VERIFY, plan, 1), now);
  }

  @Test
  @DisplayName("it says how many later backups were damaged or missing")
  void laterBackups() {
    assertThat(messageAfterUnusable(1)).contains(", because a later one was damaged or missing,");
    assertThat(messageAfterUnusable(2)).contains(", because 2 later ones were damaged or missing,");
  }

  private static String messageAfterUnusable(int backups) {
    Look look = Look.of("3 voters");
    var unusable = Collections.nCopies(backups, new UnusableBackup(Recorded.backup(5), "damaged"));
    RecoveryRecord record =
        Recorded.but(
            Recorded.rebuilding(look, Step.VERIFY, RESTORE, 1), "unusableBackups", unusable);
    return LossAccount.of(look.seen(), record, look.seen().etcd().status("demo-0").orElseThrow())
        .message();
  }
}
