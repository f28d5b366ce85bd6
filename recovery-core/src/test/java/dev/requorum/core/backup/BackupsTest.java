package dev.requorum.core.backup;

import static dev.requorum.ports.Copy.with;
import static dev.requorum.ports.record.Phase.SCALING_OUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.requorum.core.backup.BackupDecision.Await;
import dev.requorum.core.backup.BackupDecision.CompleteStart;
import dev.requorum.core.backup.BackupDecision.Discard;
import dev.requorum.core.backup.BackupDecision.Idle;
import dev.requorum.core.backup.BackupDecision.Start;
import dev.requorum.core.backup.BackupRequest.Answer;
import dev.requorum.core.backup.BackupRequest.Phase;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.rebuild.Rebuilds;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.BackupOrder;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.BackupTry;
import dev.requorum.ports.backup.BackupTry.Failed;
import dev.requorum.ports.backup.BackupTry.Running;
import dev.requorum.ports.backup.BackupTry.Starting;
import dev.requorum.ports.backup.BackupTry.Stored;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The next step of backups")
class BackupsTest extends BackupFixture {

  @Test
  @DisplayName("The first backup is planned early, and a later one at the cluster's moment")
  void plans() {
    BackupDecision first = decide(BackupRecord.empty());
    assertThat(first.next().nextAt()).contains(SCHEDULE.first(NOW));
    assertThat(first.isUnderWay()).isFalse();

    BackupRecord ofALongerInterval = remembering(backup(5)).dueAt(NOW.plus(HOUR).plusSeconds(1));
    assertThat(decide(ofALongerInterval).next().nextAt()).contains(SCHEDULE.next(NOW));
    assertThat(decide(remembering(backup(5))).next()).isEqualTo(remembering(backup(5)));
  }

  @Test
  @DisplayName(
      "A backup that is due is ordered from a follower first, with its place and its limit")
  void starts() {
    cluster = Optional.of(Look.of("3 voters; 2 down").answer(1, "dbSize", 9000L).turn());

    BackupDecision decision = decide(due());

    BackupOrder order = ((Start) decision.act()).order();
    assertThat(decision.isUnderWay()).isTrue();
    assertThat(order.voters()).containsExactly("demo-0", "demo-1", "demo-2");
    assertThat(order.sources().keySet()).containsExactly("demo-1", "demo-0");
    assertThat(order)
        .extracting(
            BackupOrder::at,
            BackupOrder::place,
            BackupOrder::retention,
            BackupOrder::limit,
            BackupOrder::databaseBytes)
        .containsExactly(NOW, BUCKET, Duration.ofDays(30), Duration.ofHours(2), 9000L);
  }

  @Test
  @DisplayName("During an upgrade, the member with the oldest minor version comes first")
  void oldestVersionFirst() {
    cluster = Optional.of(Look.of("3 voters; 0 runs etcd: 3.5.36").turn());

    assertThat(((Start) decide(due()).act()).order().preferred()).isEqualTo("demo-0");
  }

  @Test
  @DisplayName("A request is served at once, also before the next backup is due")
  void onRequest() {
    requests = List.of(new BackupRequest("mine", false));

    assertThat(((Start) decide(remembering()).act()).order().requests()).containsExactly("mine");
  }

  @Test
  @DisplayName(
      "A request waits while there is no quorum, or a rebuild is under way, but not for members to join")
  void waitsForTheCluster() {
    requests = List.of(new BackupRequest("mine", false));
    Look growing = Look.of("3 voters; size 5");
    Turn joining = growing.turn(Recorded.in(growing, SCALING_OUT, 0));
    cluster = Optional.of(joining);
    assertThat(decide(due()).act()).isInstanceOf(Start.class);

    for (Turn unfit :
        List.of(
            Look.of("no leader; 0 1 unreachable").turn(),
            with(
                joining,
                "decision",
                with(joining.decision(), "next", Rebuilds.at(Step.VERIFY, Strategy.RESTORE))))) {
      cluster = Optional.of(unfit);
      assertThat(decide(due()).act()).isEqualTo(new Idle());
      assertThat(answers(decide(due()))).containsExactly("mine PENDING");
    }
  }

  @Test
  @DisplayName("A request whose pod is gone has failed")
  void podIsGone() {
    requests = List.of(new BackupRequest("mine", true));

    assertThat(answers(decide(remembering()))).containsExactly("mine FAILED");
    assertThat(decide(remembering()).act()).isEqualTo(new Idle());

    current = Optional.of(with(attempt(new Running("step 1")), "requests", List.of()));
    assertThat(answers(decide(remembering())))
        .as("beside the next try")
        .containsExactly("mine FAILED");
  }

  @Test
  @DisplayName("An invalid destination counts as a failed try, and is announced")
  void invalidDestination() {
    goal = with(HOURLY, "place", Fact.unknown("it has no bucket"));
    requests = List.of(new BackupRequest("mine", false));

    BackupDecision decision = decide(due());

    assertThat(decision.act()).isEqualTo(new Idle());
    assertThat(decision.next().failure()).contains("it has no bucket");
    assertThat(answers(decision)).containsExactly("mine FAILED");
    assertThat(decision.warnings())
        .map(Announcement::key, Announcement::reason)
        .containsExactly(tuple("backup-refused-" + NOW.getEpochSecond(), Reason.BACKUP_FAILED));
  }

  @Test
  @DisplayName("A try that is under way answers its requests, and others wait")
  void follows() {
    requests = List.of(new BackupRequest("mine", false), new BackupRequest("later", false));

    current = Optional.of(attempt(new Starting(Optional.empty())));
    assertThat(decide(due()).act()).isEqualTo(new CompleteStart("try"));
    assertThat(decide(due()).answers()).map(Answer::message).contains("its pod starts");

    current = Optional.of(attempt(new Running("step 2")));
    assertThat(decide(due()).act()).isEqualTo(new Await());
    assertThat(answers(decide(due()))).containsExactly("later PENDING", "mine RUNNING");
    assertThat(decide(due()).next()).isEqualTo(due());
  }

  @Test
  @DisplayName("A stored backup is recorded with the place of its try, and three are remembered")
  void records() {
    StoredBackup placeless = with(backup(0), "place", Optional.empty());
    current =
        Optional.of(
            with(
                attempt(new Stored(placeless, Optional.of("no right"))),
                "place",
                Optional.of(OTHER_BUCKET)));
    requests = List.of(new BackupRequest("mine", true));

    BackupDecision decision =
        decide(with(remembering(backup(60), backup(120), backup(180)), "failures", 2));

    assertThat(decision.next())
        .isEqualTo(
            new BackupRecord(
                List.of(backup(0).at(OTHER_BUCKET), backup(60), backup(120)),
                Optional.of(SCHEDULE.next(NOW)),
                0,
                Optional.of("no right"),
                Optional.of("try")));
    assertThat(decision.answers())
        .map(Answer::message)
        .containsExactly("everything up to revision 100 is in 0.db.gz");
    assertThat(decision.warnings()).isEmpty();
  }

  @Test
  @DisplayName("The try of an earlier release has stored its backup in the current place")
  void tryWithoutPlace() {
    StoredBackup placeless = with(backup(0), "place", Optional.empty());
    current =
        Optional.of(
            with(attempt(new Stored(placeless, Optional.empty())), "place", Optional.empty()));

    assertThat(decide(due()).next().newest()).contains(backup(0));
  }

  @Test
  @DisplayName("A corrupt member that a backup found is announced")
  void announcesCorruption() {
    var found = new StoredBackup.Comparison(Optional.empty(), false, List.of("demo-2"));
    current =
        Optional.of(attempt(new Stored(with(backup(0), "comparison", found), Optional.empty())));

    assertThat(decide(due()).warnings())
        .map(Announcement::reason)
        .containsExactly(Reason.MEMBER_CORRUPT);
  }

  @Test
  @DisplayName(
      "A failed try on schedule is repeated after a pause, and one on request leaves the schedule as it is")
  void fails() {
    current = Optional.of(attempt(new Failed("no space")));
    requests = List.of(new BackupRequest("mine", true));

    BackupDecision decision = decide(with(due(), "failures", 1));

    assertThat(decision.next())
        .isEqualTo(
            new BackupRecord(
                due().backups(),
                Optional.of(NOW.plusSeconds(120)),
                2,
                Optional.of("no space"),
                Optional.of("try")));
    assertThat(decision.answers())
        .map(Answer::phase, Answer::message)
        .containsExactly(tuple(Phase.FAILED, "no space"));
    assertThat(decide(remembering()).next().nextAt()).isEqualTo(remembering().nextAt());
  }

  @Test
  @DisplayName(
      "A try is discarded when the stored record has its result, and its requests have theirs")
  void discards() {
    current = Optional.of(attempt(new Stored(backup(0), Optional.empty())));
    BackupRecord stored = decide(due()).next();
    assertThat(decide(stored).act()).isEqualTo(new Discard("try"));

    requests = List.of(new BackupRequest("mine", true));
    assertThat(decide(stored).act()).isEqualTo(new Await());
    assertThat(answers(decide(stored))).containsExactly("mine SUCCEEDED");
    assertThat(answers(decide(stored.withBackups(List.of()))))
        .as("a rebuild found it damaged meanwhile")
        .containsExactly("mine FAILED");
  }

  private static List<String> answers(BackupDecision decision) {
    return decision.answers().stream().map(one -> one.id() + " " + one.phase()).toList();
  }

  @Test
  @DisplayName("say how far a try is once it has lasted for ten seconds")
  void progress() {
    current = Optional.of(attempt(new BackupTry.Running("storing it")));

    assertThat(decide(due(), NOW.plusSeconds(10)).progress()).isEmpty();
    assertThat(decide(due(), NOW.plusSeconds(11)).progress()).contains("storing it");
  }
}
