package dev.requorum.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.internal.Origin;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Fact;
import dev.requorum.ports.backup.LogOrder;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.LogRecord.Chain;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Survivor;
import dev.requorum.ports.record.TopUp;
import dev.requorum.ports.task.TimelineStart;
import dev.requorum.ports.task.TimelineStart.Link;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("L02")
@DisplayName("A continuous log after a rebuild that has raised the revision by 1,000")
class ChainStartTest extends LogFixture {
  private static final String SECOND = FIRST.replace("/first/", "/i-1-1/");
  private static final Instant REBUILT_AT = NOW.minusSeconds(3);
  private static final Backup END_OF_LOG = new Backup("10.db.gz", CHAIN.completeAt(), 150);

  private Chain former = CHAIN;
  private RecoveryPlan plan = fromSurvivorAt(140);
  private RestoreTry tried = toppingUpFrom(FIRST);
  private long seenRevision = 1200;
  private Phase phase = Phase.SCALING_OUT;

  @Table(
      """
      # The backup has revision 100, and the log ends at 150.
      99  | false
      100 | true
      150 | true
      151 | false
      """)
  @DisplayName("is linked if the backup and the log give the last revision of the survivor")
  void survivor(long revision, boolean linked) {
    plan = fromSurvivorAt(revision);

    assertThat(link()).isEqualTo(linkTo("10.db.gz", revision).filter(any -> linked));
  }

  @Table(
      """
      # The basis of its revision 140, whether its WAL was drained, and the revision seen since.
      ANSWERED  | false | 1141 | true
      ANSWERED  | true  | 1141 | false
      ANSWERED  | true  | 1140 | true
      LAST_SEEN | false | 1141 | false
      LAST_SEEN | false | 1140 | true
      """)
  @DisplayName("has no link if the survivor may have had more revisions than the plan says")
  void uncertainSurvivor(Survivor.Basis basis, boolean drained, long seen, boolean linked) {
    plan = Copy.with(plan, "survivor", Copy.with(plan.survivor(), "basis", basis));
    tried = drained ? tried.draining() : tried;
    seenRevision = seen;

    assertThat(link()).isEqualTo(linkTo("10.db.gz", 140).filter(any -> linked));
  }

  @Table(
      """
      # The last revision of the result, and whether the log had ended. The record has up to 150.
      150 | true  | true
      160 | false | true
      160 | true  | false
      # The survivor was left as it is, and the log does not end with it.
      0   | false | false
      """)
  @DisplayName("is linked to the revision to which the survivor was topped up")
  void toppedUp(long revision, boolean ended, boolean linked) {
    former = ended ? CHAIN.asEnded() : CHAIN;
    tried =
        tried
            .draining()
            .replaying(Optional.of(new Replayed(revision, Optional.empty(), Optional.empty())));

    assertThat(link()).isEqualTo(linkTo("10.db.gz", revision).filter(any -> linked));
  }

  @Test
  @DisplayName("has no link after ForceNewCluster, which uses revisions again")
  void forced() {
    plan = Copy.with(Copy.with(plan, "strategy", Strategy.FORCE_NEW_CLUSTER), "revisionBump", 0L);

    assertThat(link()).isEmpty();
  }

  @Test
  @DisplayName("has no link if the survivor is not of the timeline of the former log")
  void otherTimeline() {
    for (RestoreTry other : List.of(FIRST_TRY, toppingUpFrom("other"))) {
      tried = other;
      assertThat(link()).isEmpty();
    }
  }

  @Table(
      """
      # The former log began at 100, and has no backup of its own.
      true  | 100 | true
      true  | 99  | false
      false | 100 | false
      """)
  @DisplayName("is linked through the link of the former timeline after a second rebuild")
  void secondRebuild(boolean formerLinked, long revision, boolean linked) {
    StoredBackup earlier = atRevision(inTimeline(60, "earlier"), 20);
    backups = remembering(earlier);
    former =
        CHAIN.withStart(
            Optional.of(new LogRecord.Start(BEGAN, Optional.of(earlier.backup()), formerLinked)));
    plan = fromSurvivorAt(revision);

    assertThat(link()).isEqualTo(linkTo("60.db.gz", revision).filter(any -> linked));
  }

  @Table(
      """
      OWN_DISK    | 140
      LAST_BACKUP | 150
      REQUEST     | 150
      """)
  @DisplayName("is linked to the data of the rebuild, unless the destination has changed")
  void destination(Origin origin, long revision) {
    RecoveryPlan fromBackup = Copy.with(plan, "backup", Optional.of(END_OF_LOG));
    plan =
        switch (origin) {
          case OWN_DISK -> plan;
          case LAST_BACKUP -> fromBackup;
          case REQUEST -> Copy.with(fromBackup, "request", Optional.of(Recorded.REQUEST));
        };
    assertThat(link()).isEqualTo(linkTo("10.db.gz", revision));

    goal = Copy.with(HOURLY, "place", Fact.known(OTHER_BUCKET));
    assertThat(link()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"LAST_BACKUP", "REQUEST"})
  @DisplayName("has no link to a backup that is on record in a former bucket")
  void backupInFormerBucket(Origin origin) {
    plan = Copy.with(plan, "backup", Optional.of(END_OF_LOG));
    plan =
        Copy.with(
            plan, "request", Optional.of(Recorded.REQUEST).filter(any -> origin == Origin.REQUEST));
    backups = remembering(inTimeline(10, FIRST).at(OTHER_BUCKET));

    assertThat(link()).isEmpty();
  }

  @Test
  @DisplayName("begins at the raised revision if it is linked, and forgets the former log's state")
  void linked() {
    rebuilt();
    LogRecord before =
        new LogRecord(
            Optional.of(CHAIN),
            Optional.empty(),
            OptionalLong.of(7),
            Optional.of("no member answers"),
            Optional.of(new LogRecord.Proven(BEGAN, 100)));

    assertThat(next(decide(before)))
        .isEqualTo(
            new LogRecord(
                Optional.of(beginning(1140, Copy.with(END_OF_LOG, "revision", 140L), true)),
                Optional.of(REBUILT_AT),
                OptionalLong.empty(),
                Optional.empty()));
  }

  @Test
  @DisplayName("begins at the revision that was seen if it has no link, and keeps the former data")
  void unlinked() {
    plan = fromSurvivorAt(151);

    LogDecision begun = begin();

    assertThat(chain(begun)).isEqualTo(beginning(1200, END_OF_LOG, false));
    assertThat(ContinuousLog.forRebuild(backups, begun.next())).containsExactly(END_OF_LOG);
  }

  @Test
  @DisplayName("ends if the members use a directory that no rebuild on record has made")
  void unknownRebuild() {
    tried = tried.next(OptionalLong.empty());

    assertThat(chain(begin())).isEqualTo(CHAIN.asEnded());
  }

  @Table(
      """
      1140 | 0 | true
      1141 | 0 | false
      1140 | 1 | false
      """)
  @DisplayName("tells each new pod to store the start, until a pod has reported progress")
  void storesStart(long revision, int secondsLater, boolean ordered) {
    Chain chain = chain(begin()).withProgress(revision, REBUILT_AT.plusSeconds(secondsLater));

    assertThat(decide(record(chain)).start().orElseThrow().start())
        .isEqualTo(
            Optional.of(new TimelineStart(SECOND, REBUILT_AT, linkTo("10.db.gz", 140)))
                .filter(any -> ordered));
  }

  @Test
  @DisplayName("lets a later rebuild use the new timeline only once its link is stored")
  void restorable() {
    LogDecision begun = begin();
    assertThat(ContinuousLog.forRebuild(backups, begun.next()))
        .containsExactly(Copy.with(END_OF_LOG, "revision", 140L));

    podSays(says(1210, 0, 7));
    assertThat(ContinuousLog.forRebuild(backups, decide(next(begun)).next()))
        .containsExactly(new Backup("10.db.gz", NOW, 1210));
  }

  @Test
  @DisplayName("asks for a backup when all members are back if it is linked, or if it has trouble")
  void backupWaits() {
    LogDecision begun = begin();
    assertThat(begun.backups()).isEqualTo(backups);

    LogRecord troubled = Copy.with(next(begun), "trouble", Optional.of("the bucket is full"));
    assertThat(decide(troubled).backups().nextAt()).contains(NOW);

    phase = Phase.COMPLETED;
    rebuilt();
    assertThat(decide(next(begun)).backups().nextAt()).contains(NOW);
  }

  @Test
  @DisplayName("asks for a backup at once if it has no link, even if earlier ones have failed")
  void backupAtOnce() {
    plan = fromSurvivorAt(151);
    backups = Copy.with(backups, "failures", 2);

    LogDecision begun = begin();

    assertThat(begun.backups().nextAt()).contains(NOW);
    assertThat(next(begun).trouble()).contains("waiting for a backup to begin with");
  }

  @Test
  @DisplayName("promises no later moment without a link, until its first backup is stored")
  void completeWithBackup() {
    plan = fromSurvivorAt(151);
    LogRecord begun = next(begin());
    podSays(says(1210, 0, 7));
    LogRecord waiting = next(decide(begun));
    assertThat(waiting.chain().map(Chain::completeAt)).contains(REBUILT_AT);

    backUp();
    podSays(Fact.unknown("timed out"));
    LogRecord backedUp = next(decide(waiting));
    assertThat(backedUp.trouble()).isEmpty();
    assertThat(backedUp.snapshotDueAfter()).isEmpty();

    podSays(says(1220, 0, 7));
    assertThat(chain(decide(backedUp)).completeAt()).isEqualTo(NOW);
  }

  @Test
  @DisplayName("still reports the trouble of its pod after a backup")
  void troubleAfterBackup() {
    LogRecord troubled = Copy.with(next(begin()), "trouble", Optional.of("the bucket is full"));
    backUp();
    podSays(Fact.unknown("timed out"));

    assertThat(next(decide(troubled)).trouble()).contains("the bucket is full");
  }

  @Test
  @DisplayName("promises the moments from its first backup on. A later backup does not change that")
  void since() {
    LogRecord begun = next(begin());
    backUp();
    assertThat(chain(decide(begun)).since()).isEqualTo(NOW);

    Chain backedUp = begun.chain().orElseThrow().withSince(NOW.minusSeconds(1));
    assertThat(chain(decide(Copy.with(begun, "chain", Optional.of(backedUp))))).isEqualTo(backedUp);
  }

  private void rebuilt() {
    Look look = Look.of("directory on record: i-1-1; 2 last seen at revision " + seenRevision);
    cluster = turn(look, look.record().withIncident(Optional.of(rebuild(phase, plan, tried))));
  }

  private LogDecision begin() {
    rebuilt();
    return decide(record(former));
  }

  /** The link in the order for the first pod of the new timeline. */
  private Optional<Link> link() {
    return begin().start().flatMap(LogOrder::start).orElseThrow().link();
  }

  private void podSays(Fact<LogProgress> progress) {
    pod = Optional.of(Copy.with(Copy.with(POD, "timeline", SECOND), "progress", progress));
  }

  private void backUp() {
    backups = remembering(atRevision(inTimeline(0, SECOND), 1205), inTimeline(10, FIRST));
  }

  private static Optional<Link> linkTo(String backup, long revision) {
    return Optional.of(new Link(backup, revision, revision + Recorded.BUMP));
  }

  private static Chain beginning(long revision, Backup before, boolean linked) {
    return new Chain(SECOND, "bucket", REBUILT_AT, revision, revision, REBUILT_AT, false)
        .withStart(Optional.of(new LogRecord.Start(REBUILT_AT, Optional.of(before), linked)));
  }

  private static RecoveryPlan fromSurvivorAt(long revision) {
    RecoveryPlan plan = Recorded.plan(Strategy.RESTORE, 2);
    return Copy.with(plan, "survivor", Copy.with(plan.survivor(), "revision", revision));
  }

  private static RestoreTry toppingUpFrom(String timeline) {
    return FIRST_TRY.toppingUp(Optional.of(new TopUp(timeline, 150, Optional.empty())));
  }
}
