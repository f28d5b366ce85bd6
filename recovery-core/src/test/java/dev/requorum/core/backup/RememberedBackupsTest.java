package dev.requorum.core.backup;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Fact;
import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.ports.record.UnusableBackup;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The remembered backups")
class RememberedBackupsTest extends BackupFixture {

  @Test
  @DisplayName("stay in their bucket if the owner names another one, which gets a backup at once")
  void moved() {
    goal = with(HOURLY, "place", Fact.known(OTHER_BUCKET));

    BackupRecord next = decide(remembering(backup(5))).next();

    assertThat(next.backups()).containsExactly(backup(5));
    assertThat(next.nextAt()).contains(NOW);
  }

  @Test
  @DisplayName(
      "do not shorten the pause after a failed try in a new bucket, nor delay a backup that is due")
  void movedAndFailed() {
    goal = with(HOURLY, "place", Fact.known(OTHER_BUCKET));
    BackupRecord failed = with(remembering(backup(5)), "failures", 1);
    BackupRecord overdue = remembering(backup(5)).dueAt(NOW.minusSeconds(9));

    assertThat(decide(failed).next()).isEqualTo(failed);
    assertThat(decide(overdue).next()).isEqualTo(overdue);
  }

  @Test
  @DisplayName("get today's keys to their bucket, and a place if an earlier release recorded none")
  void located() {
    StoredBackup withOldKeys = backup(5).at(new BackupPlace(BUCKET.location(), "old keys"));
    StoredBackup placeless = with(backup(65), "place", Optional.empty());

    assertThat(decide(remembering(withOldKeys, placeless)).next())
        .isEqualTo(remembering(backup(5), backup(65)));
  }

  @Test
  @DisplayName("are followed by a new one at once when backups are turned on again")
  void resumed() {
    assertThat(decide(BackupRecord.empty().withBackups(List.of(backup(5)))).next().nextAt())
        .contains(NOW);
  }

  @Test
  @DisplayName("are forgotten if they were unusable, once the cluster is rebuilt")
  void unusable() {
    BackupRecord stored = remembering(backup(5), backup(65));

    recovery(SampleRecords.rebuilding(), backup(5));
    assertThat(decide(stored).next()).isEqualTo(stored);

    recovery(SampleRecords.scalingOut(), backup(5));
    assertThat(decide(stored).next()).isEqualTo(remembering(backup(65)).dueAt(NOW));
  }

  private void recovery(RecoveryRecord record, StoredBackup unusable) {
    RecoveryRecord next =
        Recorded.but(
            record,
            "unusableBackups",
            List.of(new UnusableBackup(unusable.backup(), "it is damaged")));
    cluster = cluster.map(turn -> with(turn, "decision", with(turn.decision(), "next", next)));
  }

  @Test
  @Tag("B08")
  @DisplayName(
      "a backup is due at once after a requested restore, until one has the raised revision")
  void afterRequestedRestore() {
    Look look = Look.of("3 voters");
    RecoveryRecord rebuilt = Recorded.in(look, Phase.COMPLETED, 2);
    RecoveryRecord lost =
        Recorded.but(
            rebuilt,
            "dataLoss",
            rebuilt
                .incident()
                .flatMap(Incident::dataLoss)
                .map(loss -> with(loss, "revisionBump", 61L)));
    BackupRecord atRevision100 = remembering(backup(1));
    BackupRecord atRevision101 =
        remembering(with(backup(1), "backup", with(backup(1).backup(), "revision", 101L)));

    cluster = Optional.of(look.turn(lost));
    assertThat(decide(atRevision100).next().isDue(NOW)).isFalse();
    cluster =
        Optional.of(look.turn(Recorded.but(lost, "plan", Optional.of(Recorded.requestedPlan()))));
    assertThat(decide(atRevision100).next().isDue(NOW)).isTrue();
    assertThat(decide(with(atRevision100, "failures", 1)).next().isDue(NOW)).isFalse();
    assertThat(decide(atRevision101).next().isDue(NOW)).isFalse();
  }
}
