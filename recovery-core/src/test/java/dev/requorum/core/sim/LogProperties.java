package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.backup.MissingMoments;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.model.Look;
import dev.requorum.core.sim.Event.Kind;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.LogPod;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.AfterTry;

@Label("A cluster with a continuous log")
@PropertyDefaults(tries = 15)
class LogProperties {

  private static final int TURNS = 300;

  private World world;

  @AfterTry
  void noHarmWasDone() {
    assertThat(world.report.wrongs).isEmpty();
  }

  @Property
  @Tag("L01")
  @Tag("S06")
  @Label(
      "With a continuous log, a survivor that was cut off, even as the leader, gets every acknowledged write, wherever the operator dies. The account names the last revision")
  void toppedUp(
      @ForAll @IntRange(max = 2) int survivor,
      @ForAll @IntRange(min = 1, max = 5) int missed,
      @ForAll boolean readsDisks,
      @ForAll @IntRange(max = 40) int turn,
      @ForAll Interruption.Point point) {
    given(Strategy.RESTORE, readsDisks);
    long latest = leaveBehind(survivor, missed);

    loseAllBut(survivor);
    IntStream.range(0, turn).forEach(any -> operator().step());
    operator().interruption = Optional.of(new Interruption(point, true, Interruption.How.DIES, 1));
    DataLoss loss = recovered(1);

    assertThat(world.lives.newest.lostWrites).isZero();
    assertThat(loss.retainedRevision()).isEqualTo(latest);
    assertThat(loss.message()).contains("and the continuous log");
  }

  @Property
  @Tag("L01")
  @Tag("S20")
  @Label(
      "A bucket or a top-up that fails costs a rebuild no attempt. The account says that the log was not used, and counts its revisions as lost")
  void withoutIt(@ForAll @IntRange(min = 1, max = 5) int missed, @ForAll boolean crashes) {
    given(Strategy.RESTORE, true);
    leaveBehind(2, missed);

    happens(crashes ? Kind.CRASH_TOP_UPS : Kind.SILENCE_BUCKET);
    loseAllBut(2);
    DataLoss loss = recovered(1);

    assertThat(loss.lostAtLeast()).isEqualTo(missed);
    assertThat(loss.message()).contains("without the continuous log");
  }

  @Property
  @Tag("L02")
  @Tag("S27")
  @Label(
      "If all volumes are lost, a cluster comes back with its continuous log up to its end or its first gap, and the account is exact")
  void allLost(
      @ForAll @IntRange(min = 4, max = 8) int writes,
      @ForAll @IntRange(min = -1, max = 3) int gap) {
    given(Strategy.RESTORE, true);
    IntStream.range(0, writes).forEach(any -> world.write());
    long latest = revision();
    awaitLogged(latest);

    loseAllBut(-1);
    if (gap >= 0) {
      world.logs.lose(gap);
    }

    long backedUp = world.buckets.remembered().get(0).revision();
    long kept = backedUp < latest - gap ? latest - gap - 1 : latest;
    assertThat(recovered(1))
        .extracting(DataLoss::retainedRevision, DataLoss::lostAtLeast)
        .containsExactly(kept, latest - kept);
  }

  @Property
  @Tag("L02")
  @Label(
      "What ForceNewCluster has lost does not come back from the former log in a later rebuild, although its revisions fit")
  void formerTimeline(@ForAll @IntRange(min = 1, max = 5) int missed) {
    given(Strategy.FORCE_NEW_CLUSTER, true);
    long kept = leaveBehind(2, missed) - missed;
    loseAllBut(2);
    world.buckets.vanished.add(world.buckets.current); // no backup begins another log
    recovered(1);

    world.strategy = Strategy.RESTORE;
    until(world::isWhole);
    loseAllBut(2);

    assertThat(recovered(2).retainedRevision()).isEqualTo(kept);
    assertThat(world.report.times("revisions replayed")).isZero();
  }

  @Property
  @Tag("L03")
  @Label(
      "Whatever becomes of its pod or its bucket, the continuous log goes on or begins again, and its record never claims a revision that was not stored")
  void goesOn(@ForAll @Size(min = 1, max = 4) List<@From("faults") Kind> faults) {
    given(Strategy.RESTORE, false);

    for (Kind fault : faults) {
      world.write();
      happens(fault);
      world.write();
      operator().step();
    }
    new CalmEnd(world).play();
    world.write();

    awaitLogged(revision());
  }

  @Property
  @Tag("L02")
  @Tag("S27")
  @Label(
      "If a backup cannot be restored with its log, a plan for the backup alone says what it loses, and is carried out only after its approval, wherever the operator dies")
  void replayFails(
      @ForAll @IntRange(min = 1, max = 5) int writes,
      @ForAll @IntRange(max = 6) int turn,
      @ForAll Interruption.Point point) {
    long latest = givenFailedReplay(writes);
    long backedUp = world.buckets.remembered().get(0).revision();
    IntStream.range(0, 10).forEach(any -> operator().step());
    assertThat(operator().last.blocked()).isTrue();
    assertThat(operator().last.message())
        .contains("losing at least " + (latest - backedUp))
        .hasSizeLessThanOrEqualTo(Words.LONGEST);

    world.approvePlan();
    IntStream.range(0, turn).forEach(any -> operator().step());
    operator().interruption = Optional.of(new Interruption(point, true, Interruption.How.DIES, 1));

    DataLoss loss = recovered(1);
    assertThat(loss.retainedRevision()).isEqualTo(backedUp);
    assertThat(loss.lostAtLeast()).isEqualTo(latest - backedUp);
    assertThat(loss.message()).contains("without the continuous log");
  }

  @Property
  @Tag("L02")
  @Tag("S27")
  @Label(
      "If a human deletes the pod that could not restore a backup, its log is tried again, also after an approved try without the log has failed. That uses up no attempt")
  void replayIsMended(@ForAll boolean failsWithoutLog) {
    long latest = givenFailedReplay(3);
    if (failsWithoutLog) {
      world.disks.restoresKilled = 1;
      world.approvePlan();
      until(() -> operator().last.reason() == Reason.RESTORE_FAILED);
    }

    world.logs.replaysFail = false;
    world.kube.restore.orElseThrow().delete();

    assertThat(recovered(2).retainedRevision()).isEqualTo(latest);
    assertThat(Incidents.begunWithin(Duration.ofDays(1), world.record(), world.now())).hasSize(1);
  }

  @Property
  @Tag("L02")
  @Label(
      "A restore that ends before an abandoned one of the same loss waits for an approval of its own")
  void shorterThanAbandoned(@ForAll @IntRange(max = 2) int gap) {
    givenLastBackup();
    long latest = revision();
    loseAllBut(-1);
    until(() -> world.kube.restore.isPresent());
    operator().step();
    world.pass(Duration.ofSeconds(20));
    world.chosen = Optional.of(1);
    until(() -> world.rebuilding().isEmpty());
    world.chosen = Optional.empty();
    world.logs.lose(gap);
    until(
        () -> {
          world.approvePlan();
          return world.kube.restore.isPresent();
        });

    until(() -> operator().last.reason() == Reason.AWAITING_APPROVAL);

    assertThat(operator().last.message())
        .startsWith("The restore ends at revision " + (latest - gap - 1))
        .hasSizeLessThanOrEqualTo(Words.LONGEST);
    world.approvePlan();
    assertThat(recovered(2).lostAtLeast()).isEqualTo(gap + 1);
  }

  @Property(tries = 8)
  @Tag("L02")
  @Tag("S27")
  @Label(
      "The log goes on with the first write after a rebuild. Without a new backup, further losses of all volumes lose no stored write, wherever the operator dies")
  void chain(
      @ForAll @IntRange(min = -1, max = 2) int survivor,
      @ForAll @Size(min = 1, max = 3) List<@IntRange(max = 3) Integer> writes,
      @ForAll @IntRange(max = 40) int turn,
      @ForAll Interruption.Point point) {
    givenLastBackup();
    loseAllBut(survivor);
    IntStream.range(0, turn).forEach(any -> operator().step());
    operator().interruption = Optional.of(new Interruption(point, true, Interruption.How.DIES, 1));
    for (int link = 1; link <= writes.size(); link++) {
      recovered(link);
      long latest = logged(writes.get(link - 1));
      loseAllBut(-1);

      assertThat(recovered(link + 1).retainedRevision()).isEqualTo(latest);
      assertThat(world.lives.newest.lostWrites).isZero();
    }
  }

  @Property(tries = 1)
  @Tag("L02")
  @Label(
      "If a gap stops a replay before an earlier rebuild, the cluster still begins above all revisions that clients have seen")
  void gapBeforeLink() {
    givenLastBackup();
    long kept = revision();
    Optional<LogRecord> first = world.logs.record;
    loseAllBut(-1);
    recovered(1);
    long seen = logged(3);
    world.logs.lose(first.flatMap(LogRecord::chain), 0);
    loseAllBut(-1);

    assertThat(recovered(2).retainedRevision()).isEqualTo(kept - 1);
    assertThat(revision()).isGreaterThan(seen);
  }

  @Property
  @Tag("L02")
  @Label(
      "If the survivor was ahead of the log, or was forced, a backup and the log begin before the other members have joined")
  void ahead(@ForAll Strategy strategy) {
    given(strategy, true);
    happens(Kind.SILENCE_BUCKET);
    world.write();
    operator().step();
    loseAllBut(2);
    until(() -> world.record().incident().flatMap(Incident::dataLoss).isPresent());
    happens(Kind.WAKE_BUCKET);
    Instant serves = world.now();
    until(
        () ->
            world
                .tries
                .find(World.CLUSTER)
                .filter(pod -> !pod.createdAt().isBefore(serves))
                .isPresent());

    assertThat(world.record().ongoing()).isPresent();

    assertThat(world.logs.chain().flatMap(LogRecord.Chain::start).orElseThrow().linked()).isFalse();
  }

  @Property
  @Tag("L02")
  @Tag("S27")
  @Label(
      "A loss of all volumes after going back never brings the discarded writes back, even if nothing was stored since")
  void afterGoingBack(
      @ForAll @IntRange(max = 1) int revisions,
      @ForAll @IntRange(max = 14) int turn,
      @ForAll boolean stores) {
    givenLastBackup();
    world.restores.ask(0, revisions, world.now());
    IntStream.range(0, 3).forEach(any -> happens(Kind.BACK_UP));
    world.logs.silent = !stores;
    world.restores.approve();
    until(() -> world.lives.newest.number > 0);
    BitSet kept = world.lives.newest.required;
    IntStream.range(0, turn).forEach(any -> operator().step());
    loseAllBut(-1);
    until(
        () ->
            world.lives.newest.number > 1 || operator().last.reason() == Reason.AWAITING_APPROVAL);
    world.approvePlan(); // members that had not joined have new volumes
    until(() -> world.lives.newest.number > 1 && world.isWhole());

    assertThat(world.leaders().get(0).data.writes).isEqualTo(kept);
  }

  @Property
  @Tag("L02")
  @Label(
      "A log that leaves a gap says which moments it lacks, and begins again with a backup and the same pod. A later rebuild loses no write")
  void gap(
      @ForAll @IntRange(min = 1, max = 5) int missed,
      @ForAll @IntRange(min = 1, max = 3) int gaps) {
    given(Strategy.RESTORE, true);
    Optional<String> pod = world.shippers.find(Look.CLUSTER).map(LogPod::uid);
    for (int i = 0; i < gaps; i++) {
      long stored = logged(1);
      happens(Kind.STALL_LOG);
      IntStream.range(0, missed).forEach(any -> world.write());
      until(() -> world.logs.chain().orElseThrow().ended());
      LogRecord ended = world.logs.record.orElseThrow();
      assertThat(ended.chain().orElseThrow().revision()).isEqualTo(stored);
      awaitLogged(revision());
      assertThat(MissingMoments.between(ended, world.logs.record.orElseThrow()).orElseThrow())
          .contains(
              "from %s to %s"
                  .formatted(
                      ended.chain().orElseThrow().completeAt(),
                      world.logs.chain().orElseThrow().since()),
              "3 watches");
    }
    long latest = logged(2);
    assertThat(world.shippers.find(Look.CLUSTER).map(LogPod::uid)).isEqualTo(pod);

    loseAllBut(-1);

    assertThat(recovered(1).retainedRevision()).isEqualTo(latest);
  }

  @Property(tries = 1)
  @Tag("L02")
  @Tag("S27")
  @Label(
      "If the backup that a cluster went back to is damaged, a rebuild takes an earlier one, and its log up to the discarded writes")
  void earlierAfterGoingBack() {
    givenLastBackup();
    long kept = revision();
    happens(Kind.BACK_UP);
    logged(2);
    world.restores.ask(0, 0, world.now());
    world.restores.approve();
    until(() -> world.lives.newest.number > 0 && world.record().ongoing().isEmpty());
    world.buckets.damage(0);
    loseAllBut(-1);

    assertThat(recovered(3).retainedRevision()).isEqualTo(kept);
  }

  /** The log has three writes after it. */
  private void givenLastBackup() {
    given(Strategy.RESTORE, true);
    world.backsUp = false;
    logged(3);
  }

  /** Returns the last revision. */
  private long logged(int writes) {
    IntStream.range(0, writes).forEach(any -> assertThat(world.write()).isTrue());
    Instant written = world.now();
    until(() -> world.logs.chain().orElseThrow().completeAt().isAfter(written));
    return revision();
  }

  /** Returns the last revision of the log. */
  private long givenFailedReplay(int writes) {
    given(Strategy.RESTORE, true);
    IntStream.range(0, writes).forEach(any -> world.write());
    long latest = revision();
    awaitLogged(latest);
    happens(Kind.FAIL_REPLAYS);
    loseAllBut(-1);
    until(() -> operator().last.reason() == Reason.AWAITING_APPROVAL);
    return latest;
  }

  @Provide
  Arbitrary<Kind> faults() {
    return Arbitraries.of(
        Kind.KILL_LOG,
        Kind.POWER_OFF_LOG,
        Kind.CUT_OFF_LOG,
        Kind.OVERTAKE_LOG,
        Kind.STALL_LOG,
        Kind.SILENCE_BUCKET,
        Kind.LOSE_BUCKET,
        Kind.CHANGE_BUCKET,
        Kind.CHANGE_USERS);
  }

  private void given(Strategy strategy, boolean readsDisks) {
    world = new World(Setup.quiet(3, Volume.Kind.LOCAL), 1, new Report(false));
    world.strategy = strategy;
    world.readsDisks = readsDisks;
    Simulator.begin(world, operator());
    world.keepLog();
    world.write();
    until(world.shippers::follows);
  }

  /** Returns the last acknowledged revision, which is on record as stored. */
  private long leaveBehind(int member, int missed) {
    world.net.partition(1 << member, Network.MACHINES);
    world
        .running()
        .filter(one -> one.leads && one.machine.place == member)
        .forEach(one -> one.data.write(Short.MAX_VALUE));
    until(() -> !world.leaders().isEmpty());
    IntStream.range(0, missed).forEach(any -> assertThat(world.write()).isTrue());
    awaitLogged(revision());
    return revision();
  }

  private void loseAllBut(int survivor) {
    IntStream.range(0, 3)
        .filter(one -> one != survivor)
        .forEach(one -> world.member(one).loseVolume());
    world.second();
    world.net.healAll();
  }

  private DataLoss recovered(int attempts) {
    until(() -> world.record().attempts() >= attempts && world.record().ongoing().isEmpty());
    assertThat(world.record().attempts()).isEqualTo(attempts);
    return world.record().incident().flatMap(Incident::dataLoss).orElseThrow();
  }

  private void awaitLogged(long revision) {
    until(
        () ->
            world
                .logs
                .chain()
                .filter(log -> !log.ended() && log.revision() == revision)
                .isPresent());
  }

  private void until(BooleanSupplier reached) {
    for (int turn = 0; turn < TURNS && !reached.getAsBoolean(); turn++) {
      operator().step();
    }
    assertThat(reached.getAsBoolean())
        .as(() -> operator().last.message() + world.record().attempts())
        .isTrue();
  }

  private void happens(Kind kind) {
    Event.of(kind, 1).happenTo(world);
  }

  private long revision() {
    return world.leaders().get(0).data.revision;
  }

  private OperatorProcess operator() {
    return world.operator(0);
  }
}
