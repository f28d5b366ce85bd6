package dev.requorum.core.backup;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.StoredBackup.Comparison;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The condition of backups")
class BackupConditionTest extends BackupFixture {

  private static final Comparison CORRUPT =
      new Comparison(Optional.empty(), false, List.of("demo-2"));

  @Test
  @DisplayName("names the newest backup, the next one, and why old ones stay")
  void backedUp() {
    assertThat(condition(with(remembering(backup(5)), "failure", Optional.of("no right"))))
        .isEqualTo(
            new BackupCondition(
                true,
                false,
                Reason.BACKED_UP,
                "The last backup is from 2026-01-31T11:55:00Z, and has everything up to revision 100. The next one is due at 2026-01-31T12:10:00Z. Old ones stay: no right"));
  }

  @Test
  @DisplayName("counts the failed tries")
  void failures() {
    assertThat(condition(failed(remembering(), 1)).message())
        .isEqualTo(
            "There is no backup yet. 1 try failed: no space. Next try at 2026-01-31T12:10:00Z");
    assertThat(condition(failed(remembering(backup(5)), 2)).message())
        .contains("100. Since then 2 tries failed: no space.");
    assertThat(condition(failed(remembering(), 1)).reason()).isEqualTo(Reason.BACKUP_FAILED);
  }

  @Test
  @DisplayName(
      "awaits the first backup, which is due since the cluster was created until one is planned")
  void first() {
    assertThat(condition(remembering()).reason()).isEqualTo(Reason.BACKUP_AWAITED);
    assertThat(condition(BackupRecord.empty()).overdue()).isTrue();
  }

  @Test
  @DisplayName("names a member that differed from the majority, unless there is worse news")
  void corruptMember() {
    BackupRecord found = remembering(with(backup(5), "comparison", CORRUPT));

    assertThat(condition(found).reason()).isEqualTo(Reason.MEMBER_CORRUPT);
    assertThat(condition(found).message()).contains("the data of demo-2 differed");
    assertThat(condition(failed(found, 1)).message()).contains("1 try failed");
    assertThat(condition(remembering(with(backup(120), "comparison", CORRUPT))).reason())
        .isEqualTo(Reason.BACKUP_OVERDUE);
  }

  @Test
  @DisplayName("says why the backup was not compared")
  void notCompared() {
    var open = new Comparison(Optional.of("demo-1 did not answer"), false, List.of());

    BackupCondition condition = condition(remembering(with(backup(5), "comparison", open)));

    assertThat(condition.reason()).isEqualTo(Reason.BACKUP_NOT_COMPARED);
    assertThat(condition.message()).endsWith("it was not compared: demo-1 did not answer");
  }

  private static BackupRecord failed(BackupRecord record, int failures) {
    return with(with(record, "failures", failures), "failure", Optional.of("no space"));
  }

  private static BackupCondition condition(BackupRecord record) {
    return BackupCondition.of(HOURLY, record, NOW);
  }
}
