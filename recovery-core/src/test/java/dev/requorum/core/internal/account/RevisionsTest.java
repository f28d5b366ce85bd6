package dev.requorum.core.internal.account;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.UnusableBackup;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Revisions across rebuilds, each of which raises them by 1000")
class RevisionsTest {

  /**
   * The columns are revisions: that from which the lost directory was restored, that of the usable
   * backup, and that of a later backup which is damaged. The last one is how many are lost.
   */
  @Table(
      """
      # only the damaged backup is of the lost directory
      40 | 33   | 1044 | 11
      # both are
      40 | 1040 | 1044 | 4
      # neither is
      40 | 33   | 44   | 11
      # an empty database begins at the bump itself
      1  | 1    | 1000 | 0
      """)
  @Tag("S20")
  @DisplayName("S20: the bump of a directory that was lost before it served is not a lost write")
  void lostDirectory(long restored, long usable, long damaged, long lost) {
    Look look = Look.of("0 1 2 at 3/50/%d; on record; lost".formatted(restored));
    RecoveryPlan plan =
        with(Recorded.plan(Strategy.RESTORE, 0), "backup", Optional.of(backupAt(restored)));
    RecoveryRecord abandoned = Recorded.rebuilding(look, Step.ABANDON, plan, 1);
    Incident earlier = Recorded.withLostDirectory(look, abandoned).incident().orElseThrow();
    List<UnusableBackup> unusable = List.of(new UnusableBackup(backupAt(damaged), "damaged"));
    RecoveryRecord record =
        Recorded.but(Recorded.overdue(look), "unusableBackups", unusable)
            .withHistory(List.of(earlier));

    assertThat(Revisions.lostAtLeast(record, backupAt(usable))).isEqualTo(lost);
  }

  @Test
  @Tag("S12")
  @DisplayName("S12: a backup whose log leads through no rebuild gets the usual bump")
  void logWithoutRebuild() {
    RecoveryRecord record = Look.of("0 at 3/50/45; on record").record();

    assertThat(Revisions.revisionBump(withLog(33, 45), record, Recorded.BUMP))
        .isEqualTo(Recorded.BUMP);
  }

  @Test
  @Tag("S12")
  @DisplayName("S12: the bump passes all seen revisions even if a replay stops before a rebuild")
  void logThroughRebuild() {
    Incident rebuilt = Recorded.begun("i-0", Look.AT.minusSeconds(600));
    DataLoss raised = with(rebuilt.dataLoss().orElseThrow(), "revisionBump", Recorded.BUMP);
    RecoveryRecord record =
        Look.of("0 at 3/50/1050; on record")
            .record()
            .withHistory(List.of(with(rebuilt, "dataLoss", Optional.of(raised))));

    long bump = Revisions.revisionBump(withLog(33, 1045), record, Recorded.BUMP);

    assertThat(33 + bump).isEqualTo(1050 + Recorded.BUMP);
  }

  private static Backup backupAt(long revision) {
    return withLog(revision, revision);
  }

  private static Backup withLog(long ofFile, long endOfLog) {
    return new Backup("demo/20260131T110000Z-%d.db".formatted(ofFile), Look.AT, endOfLog);
  }
}
