package dev.requorum.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.rebuild.Rebuilds;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.backup.LogOrder;
import dev.requorum.ports.backup.LogPod;
import dev.requorum.ports.backup.LogPod.State;
import dev.requorum.ports.backup.LogPods;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.LogRecord.Chain;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A continuous log")
class ContinuousLogTest extends LogFixture {
  @Test
  @DisplayName(
      "asks for one backup after authentication was turned on, though its pod saw no change")
  void authentication() {
    Instant on = NOW.minusSeconds(5);
    LogDecision asked = decide(AuthenticationBackup.demand(RUNNING, backups, on));
    assertThat(asked.backups().nextAt()).contains(NOW);

    backups = remembering(inTimeline(0, FIRST));
    LogRecord done = next(decide(next(asked)));

    assertThat(AuthenticationBackup.demand(done, backups, on).snapshotDueAfter()).isEmpty();
  }

  @Test
  @DisplayName("asks for a backup, and begins with it. An earlier one may lack users")
  void begins() {
    LogDecision asked = decide(LogRecord.empty());
    assertThat(asked.backups().nextAt()).contains(NOW);
    assertThat(asked.start()).isEmpty();
    assertThat(next(asked).trouble()).contains("waiting for a backup to begin with");

    backups = remembering(inTimeline(0, FIRST));
    cluster = Optional.of(Look.of("3 voters").turn());
    LogDecision begun = decide(next(asked));

    assertThat(next(begun))
        .isEqualTo(
            new LogRecord(
                Optional.of(new Chain(FIRST, "bucket", NOW, 100, 100, NOW, false)),
                Optional.empty(),
                OptionalLong.empty(),
                Optional.empty()));
    assertThat(begun.backups()).isEqualTo(backups);
    assertThat(begun.start().orElseThrow().members().keySet())
        .containsExactly("demo-0", "demo-1", "demo-2");
  }

  @Test
  @DisplayName(
      "begins with no backup of another timeline or place, nor beside the pod of a former log")
  void doesNotBegin() {
    LogRecord waiting = next(decide(LogRecord.empty()));

    for (StoredBackup other :
        List.of(backup(0), inTimeline(0, "other"), inTimeline(0, FIRST).at(OTHER_BUCKET))) {
      backups = remembering(other);
      assertThat(next(decide(waiting))).isEqualTo(waiting);
    }
    backups = remembering(inTimeline(0, FIRST));
    pod = Optional.of(POD);
    assertThat(decide(waiting))
        .extracting("next", "discard")
        .containsExactly(Optional.of(waiting), Optional.of("pod"));
  }

  @ParameterizedTest
  @CsvSource({"FORCE_NEW_CLUSTER, false", "RESTORE, true"})
  @DisplayName("has no pod while a cluster is forced, which would follow it into another timeline")
  void forced(Strategy strategy, boolean hasPod) {
    Turn turn = Look.of("3 voters").turn();
    Decision rebuilding = Copy.with(turn.decision(), "next", Rebuilds.at(Step.VERIFY, strategy));
    cluster = Optional.of(Copy.with(turn, "decision", rebuilding));

    assertThat(decide(RUNNING).start().isPresent()).isEqualTo(hasPod);
    pod = Optional.of(POD);
    assertThat(decide(RUNNING).discard().isEmpty()).isEqualTo(hasPod);
  }

  @Test
  @DisplayName("waits five minutes for the backup that it needs if one has failed")
  void afterFailure() {
    backups = Copy.with(backups, "failures", 1);
    assertThat(decide(LogRecord.empty()).backups().nextAt()).contains(NOW.plusSeconds(300));
    backups = backups.dueAt(NOW.plusSeconds(10));
    assertThat(decide(LogRecord.empty()).backups()).isEqualTo(backups);
  }

  @Test
  @DisplayName(
      "goes on with a new pod from the revision on record, if there is a quorum and a destination")
  void newPod() {
    assertThat(decide(RUNNING).start().orElseThrow())
        .extracting("timeline", "clusterId", "after", "every")
        .containsExactly(FIRST, Look.OURS, 150L, EVERY.get());

    goal = Copy.with(HOURLY, "place", Fact.unknown("it is invalid"));
    assertThat(decide(RUNNING))
        .extracting("next", "start")
        .containsExactly(Optional.of(RUNNING), Optional.empty());
    goal = HOURLY;
    cluster = Optional.of(Look.of("lost").turn());
    assertThat(decide(RUNNING).start()).isEmpty();
    cluster = Optional.empty();
    assertThat(decide(RUNNING))
        .extracting("next", "start")
        .containsExactly(Optional.of(RUNNING), Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({
    "3 voters, 170, 15, 170",
    "3 voters, 170, 16, 150",
    "3 voters, 120, 1, 150",
    "lost, 151, 30, 151",
    "lost, 150, 27, 150"
  })
  @DisplayName("records what its pod has stored: every now and then, and at once during a loss")
  void progress(String look, long revision, int ago, long recorded) {
    cluster = Optional.of(Look.of(look).turn());
    pod = Optional.of(Copy.with(POD, "progress", says(revision, ago, 7)));

    Chain chain = next(decide(RUNNING)).chain().orElseThrow();

    assertThat(chain.revision()).isEqualTo(recorded);
    assertThat(chain.completeAt()).isEqualTo(NOW.minusSeconds(ago == 16 ? 30 : ago));
    assertThat(decide(RUNNING)).extracting("start", "discard").containsOnly(Optional.empty());
  }

  @Test
  @DisplayName(
      "keeps its end during a loss if only the clocks differ, so that the plan stays the same")
  void steadyDuringLoss() {
    cluster = Optional.of(Look.of("lost").turn());
    for (int ago : List.of(28, 40)) {
      pod = Optional.of(Copy.with(POD, "progress", says(150, ago, 7)));
      assertThat(next(decide(RUNNING))).isEqualTo(RUNNING);
    }
  }

  @ParameterizedTest
  @CsvSource({"30, 1, 29", "30, 48, 28", "1, 1, 0"})
  @DisplayName("offers only moments for which retention has kept a backup")
  void since(int retentionDays, int everyHours, int daysAgo) {
    goal =
        Copy.with(
            Copy.with(HOURLY, "retention", Duration.ofDays(retentionDays)),
            "every",
            Duration.ofHours(everyHours));
    pod = Optional.of(POD);

    Chain chain =
        next(decide(record(Copy.with(CHAIN, "since", Instant.EPOCH)))).chain().orElseThrow();

    assertThat(chain.since()).isEqualTo(daysAgo == 0 ? BEGAN : NOW.minus(Duration.ofDays(daysAgo)));
  }

  @Test
  @DisplayName("asks for a backup when users have changed, and goes on meanwhile")
  void users() {
    pod = Optional.of(POD);
    assertThat(decide(Copy.with(RUNNING, "revisionOfUsers", OptionalLong.empty())).backups())
        .isEqualTo(backups);
    pod = Optional.of(Copy.with(POD, "progress", says(170, 1, 8)));

    LogDecision changed = decide(RUNNING);

    assertThat(changed.backups().nextAt()).contains(NOW);
    assertThat(changed.discard()).isEmpty();
    backups = remembering(inTimeline(0, FIRST));
    assertThat(next(decide(next(changed))))
        .isEqualTo(Copy.with(next(changed), "snapshotDueAfter", Optional.empty()));
  }

  @Test
  @DisplayName("ends with a rebuild, another destination or a gap, and keeps what it has")
  void ends() {
    pod =
        Optional.of(
            Copy.with(
                Copy.with(POD, "state", State.LOG_ENDED),
                "progress",
                Fact.unknown("etcd has compacted")));
    assertEnds("etcd has compacted");

    pod = Optional.of(Copy.with(POD, "progress", Fact.unknown("no answer")));
    goal = Copy.with(HOURLY, "place", Fact.known(OTHER_BUCKET));
    assertEnds("backups have another destination");

    goal = HOURLY;
    cluster = Optional.of(Look.of("directory on record: i-1-1").turn());
    assertEnds("the cluster was rebuilt");
  }

  private void assertEnds(String why) {
    LogDecision decision = decide(RUNNING);
    assertThat(next(decision).chain()).contains(Copy.with(CHAIN, "ended", true));
    assertThat(next(decision).trouble()).contains("it begins again with a backup, because " + why);
    assertThat(decision.backups().nextAt()).contains(NOW);
    assertThat(decision.discard()).contains("pod");
  }

  @Test
  @DisplayName("replaces a pod whose members have other URLs now, as after a move to TLS")
  void formerUrls() {
    Turn turn = Look.of("3 voters").turn();
    ClusterGoal plain = turn.observation().goal();
    ClusterGoal tls = plain.with(ClusterGoal.Scheme.HTTPS);
    cluster = Optional.of(turn);

    pod = Optional.of(POD.withClientUrls(POD.members().stream().map(plain::clientUrl).toList()));
    assertThat(decide(RUNNING).discard()).isEmpty();

    pod = Optional.of(POD.withClientUrls(POD.members().stream().map(tls::clientUrl).toList()));
    assertThat(decide(RUNNING).discard()).contains("pod");
  }

  @Test
  @DisplayName("replaces a pod that is outdated, old or silent only while there is a quorum")
  void replaced() {
    LogRecord behind = record(Copy.with(CHAIN, "completeAt", NOW.minusSeconds(120)));
    LogPod silent = Copy.with(POD, "progress", Fact.unknown("no answer"));
    for (LogPod useless :
        List.of(
            Copy.with(POD, "outdated", true),
            Copy.with(POD, "members", Set.of("demo-0")),
            Copy.with(POD, "createdAt", NOW.minus(Duration.ofHours(12))),
            silent)) {
      pod = Optional.of(useless);
      cluster = Optional.of(Look.of("lost").turn());
      assertThat(decide(behind).discard()).isEmpty();
      cluster = Optional.of(Look.of("3 voters").turn());
      assertThat(decide(behind).discard()).contains("pod");
    }
    assertThat(next(decide(behind)).trouble()).contains("no answer");
    assertThat(decide(RUNNING))
        .extracting("next", "discard")
        .containsExactly(Optional.of(RUNNING), Optional.empty());
    pod = Optional.of(Copy.with(silent, "createdAt", NOW.minusSeconds(119)));
    assertThat(decide(behind).discard()).isEmpty();
  }

  @Test
  @DisplayName(
      "removes a pod that has failed, or is of another timeline, whose word does not count")
  void removed() {
    pod = Optional.of(Copy.with(POD, "timeline", "other"));
    assertThat(decide(RUNNING))
        .extracting("next", "discard")
        .containsExactly(Optional.of(RUNNING), Optional.of("pod"));

    pod =
        Optional.of(
            Copy.with(
                Copy.with(POD, "state", State.GONE), "progress", Fact.unknown("it was evicted")));
    assertThat(decide(RUNNING))
        .extracting("next", "discard")
        .containsExactly(
            Optional.of(Copy.with(RUNNING, "trouble", Optional.of("it was evicted"))),
            Optional.of("pod"));
  }

  @Test
  @DisplayName("lets a rebuild count the backups that it continues as being of its end")
  void forRebuild() {
    StoredBackup continued = inTimeline(10, FIRST);
    var others =
        Stream.of(
            backup(10),
            inTimeline(10, "other"),
            continued.at(OTHER_BUCKET),
            inTimeline(0, FIRST),
            atRevision(continued, 99),
            atRevision(continued, 151));

    assertThat(
            ContinuousLog.forRebuild(
                remembering(continued, atRevision(continued, 150)), Optional.of(RUNNING)))
        .containsOnly(new Backup("10.db.gz", CHAIN.completeAt(), 150));
    assertThat(others)
        .allSatisfy(
            one ->
                assertThat(ContinuousLog.forRebuild(remembering(one), Optional.of(RUNNING)))
                    .containsExactly(one.backup()));
  }

  @Test
  @DisplayName("says why its pod is refused, and is forgotten only when its pod is gone")
  void engine() {
    List<String> discarded = new ArrayList<>();
    LogEngine engine =
        new LogEngine(
            new LogPods() {
              @Override
              public Optional<LogPod> find(ClusterRef any) {
                return pod;
              }

              @Override
              public Outcome start(ClusterRef any, LogOrder order) {
                return Outcome.refused("exceeded quota");
              }

              @Override
              public void discard(ClusterRef any, String uid) {
                discarded.add(uid);
              }
            },
            InstantSource.fixed(NOW));

    LogDecision refused = engine.turn(goal, EVERY, backups, Optional.of(RUNNING), cluster);
    assertThat(next(refused).trouble()).contains("exceeded quota");
    assertThat(refused.start()).isEmpty();
    assertThat(engine.turn(goal, Optional.empty(), backups, Optional.of(RUNNING), cluster).next())
        .isEmpty();
    pod = Optional.of(POD);
    assertThat(engine.turn(goal, Optional.empty(), backups, Optional.of(RUNNING), cluster).next())
        .contains(RUNNING);
    engine.stop(goal.cluster());
    assertThat(discarded).containsExactly("pod", "pod");
  }

  @Test
  @DisplayName("replaces the pod of a former timeline in one turn, unless that is being deleted")
  void formerTimeline() {
    LogPod former = Copy.with(POD, "timeline", "former");
    pod = Optional.of(former);
    assertThat(decide(RUNNING).discard()).contains("pod");
    assertThat(decide(RUNNING).start().map(LogOrder::timeline)).contains(FIRST);

    pod = Optional.of(Copy.with(former, "state", State.GONE));
    assertThat(decide(RUNNING).start()).isEmpty();
  }

  @Test
  @DisplayName("has its pod follow the leader first")
  void leaderFirst() {
    cluster = Optional.of(Look.of("2 leads").turn());

    assertThat(decide(RUNNING).start().orElseThrow().members().keySet())
        .containsExactly("demo-2", "demo-0", "demo-1");
  }

  @Test
  @DisplayName("keeps the trouble that its pod has reported until the pod answers without it")
  void keepsTrouble() {
    LogProgress troubled =
        Copy.with(
            POD.progress().value().orElseThrow(), "trouble", Optional.of("the bucket is full"));
    pod = Optional.of(Copy.with(POD, "progress", Fact.known(troubled)));
    LogRecord reported = next(decide(RUNNING));
    pod = Optional.of(Copy.with(POD, "progress", Fact.unknown("timed out")));

    assertThat(next(decide(reported)).trouble()).contains("the bucket is full");
    pod = Optional.of(POD);
    assertThat(next(decide(reported)).trouble()).isEmpty();
  }

  @Table(
      """
      3 voters         | false | false | true
      3 voters         | true  | false | false
      3 voters         | false | true  | false
      3 voters; 2 down | true  | true  | true
      """)
  @DisplayName(
      "keeps a pod that knows only demo-2 while members join or a backup is awaited, if demo-2 is up")
  void fewerMembers(Look look, boolean joining, boolean awaitsBackup, boolean replaced) {
    cluster = turn(look, Recorded.in(look, joining ? Phase.SCALING_OUT : Phase.COMPLETED, 2));
    pod = Optional.of(Copy.with(POD, "members", Set.of("demo-2")));
    Optional<Instant> due = Optional.of(NOW).filter(any -> awaitsBackup);

    assertThat(decide(Copy.with(RUNNING, "snapshotDueAfter", due)).discard().isPresent())
        .isEqualTo(replaced);
  }
}
