package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.BeforeContainer;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import net.jqwik.api.statistics.StatisticsReport.StatisticsReportMode;

/**
 * One property for each {@link Invariant}. All get the same stories, which are played once: a share
 * of those of {@code make sim}, with other seeds for each commit, and those that reach rare states.
 */
@Label("In any storm of failures")
@PropertyDefaults(shrinking = ShrinkingMode.OFF)
@StatisticsReport(StatisticsReportMode.OFF)
class StormProperties {
  private static final int SEEDS = 100;

  /** Negative seeds give damaged backups, and backups in another zone. */
  private static final int TROUBLED_SEEDS = 30;

  private static List<Storm> storms = List.of();

  /** {@code make sim SEED=name} tells the story. */
  record Storm(String name, Report report) {
    @Override
    public String toString() {
      return name;
    }
  }

  @BeforeContainer
  static void play() {
    String seed = System.getenv().getOrDefault("SEED", "");
    long from = seed.matches("[1-9][0-9]{0,14}") ? Long.parseLong(seed) : 1;
    System.out.printf("sim: %d stories from seed %d on (SEED)%n", SEEDS, from);
    Map<String, Story> stories = new TreeMap<>();
    LongStream.concat(LongStream.range(from, from + SEEDS), LongStream.range(-TROUBLED_SEEDS, 0))
        .forEach(one -> stories.put(Long.toString(one), StoryGenerator.of(one)));
    Map<String, Story> kept = KeptStories.byName();
    Catalogue.bugs().forEach(bug -> stories.put(bug.story() + ".story", kept.get(bug.story())));
    storms =
        stories.entrySet().parallelStream()
            .map(one -> new Storm(one.getKey(), Simulator.play(one.getValue(), false)))
            .toList();
  }

  @Provide
  Arbitrary<Storm> storms() {
    return Arbitraries.of(storms);
  }

  @Property
  @Tag("S06")
  @Tag("S12")
  @Tag("S14")
  @Label(NoFork.PROMISE)
  void noFork(@ForAll("storms") Storm storm) {
    holds(NoFork.class, storm);
  }

  @Property
  @Tag("S06")
  @Label(NoLostWrite.PROMISE)
  void noLostWrite(@ForAll("storms") Storm storm) {
    holds(NoLostWrite.class, storm);
  }

  @Property
  @Tag("S20")
  @Tag("D05")
  @Label(NoLossBeyondReport.PROMISE)
  void noLossBeyondReport(@ForAll("storms") Storm storm) {
    holds(NoLossBeyondReport.class, storm);
  }

  @Property
  @Tag("S21")
  @Tag("S23")
  @Label(LastCopyStays.PROMISE)
  void lastCopyStays(@ForAll("storms") Storm storm) {
    holds(LastCopyStays.class, storm);
  }

  @Property
  @Tag("S02")
  @Tag("S19")
  @Label(DeletedUnderLeader.PROMISE)
  void deletedUnderLeader(@ForAll("storms") Storm storm) {
    holds(DeletedUnderLeader.class, storm);
  }

  @Property
  @Tag("S18")
  @Label(NoMemberWithoutMemory.PROMISE)
  void noMemberWithoutMemory(@ForAll("storms") Storm storm) {
    holds(NoMemberWithoutMemory.class, storm);
  }

  @Property
  @Tag("S01")
  @Tag("S02")
  @Label(TwoWitnesses.PROMISE)
  void twoWitnesses(@ForAll("storms") Storm storm) {
    holds(TwoWitnesses.class, storm);
  }

  @Property
  @Tag("S12")
  @Label(FenceFirst.PROMISE)
  void fenceFirst(@ForAll("storms") Storm storm) {
    holds(FenceFirst.class, storm);
  }

  @Property
  @Tag("S11")
  @Tag("S12")
  @Label(NoForgottenGuard.PROMISE)
  void noForgottenGuard(@ForAll("storms") Storm storm) {
    holds(NoForgottenGuard.class, storm);
  }

  @Property
  @Tag("S01")
  @Label(GracePeriodPasses.PROMISE)
  void gracePeriodPasses(@ForAll("storms") Storm storm) {
    holds(GracePeriodPasses.class, storm);
  }

  @Property
  @Tag("S27")
  @Tag("D04")
  @Label(LatestData.PROMISE)
  void latestData(@ForAll("storms") Storm storm) {
    holds(LatestData.class, storm);
  }

  @Property
  @Tag("S14")
  @Tag("S23")
  @Label(OneCopyIsForced.PROMISE)
  void oneCopyIsForced(@ForAll("storms") Storm storm) {
    holds(OneCopyIsForced.class, storm);
  }

  @Property
  @Tag("S06")
  @Tag("S07")
  @Label(RecordBeforeAct.PROMISE)
  void recordBeforeAct(@ForAll("storms") Storm storm) {
    holds(RecordBeforeAct.class, storm);
  }

  @Property
  @Tag("S22")
  @Label(EachAttemptCounts.PROMISE)
  void eachAttemptCounts(@ForAll("storms") Storm storm) {
    holds(EachAttemptCounts.class, storm);
  }

  @Property
  @Tag("B08")
  @Tag("D06")
  @Label(OwnerDecides.PROMISE)
  void ownerDecides(@ForAll("storms") Storm storm) {
    holds(OwnerDecides.class, storm);
  }

  @Property
  @Tag("D02")
  @Tag("D03")
  @Label(SoundMembersStay.PROMISE)
  void soundMembersStay(@ForAll("storms") Storm storm) {
    holds(SoundMembersStay.class, storm);
  }

  @Property
  @Tag("S18")
  @Label(LearnerCatchesUp.PROMISE)
  void learnerCatchesUp(@ForAll("storms") Storm storm) {
    holds(LearnerCatchesUp.class, storm);
  }

  @Property
  @Tag("S23")
  @Label(RevisionsNeverRepeat.PROMISE)
  void revisionsNeverRepeat(@ForAll("storms") Storm storm) {
    holds(RevisionsNeverRepeat.class, storm);
  }

  @Property
  @Tag("L02")
  @Tag("B08")
  @Label(RightHistory.PROMISE)
  void rightHistory(@ForAll("storms") Storm storm) {
    holds(RightHistory.class, storm);
  }

  @Property
  @Tag("A01")
  @Label(SessionsEnd.PROMISE)
  void sessionsEnd(@ForAll("storms") Storm storm) {
    holds(SessionsEnd.class, storm);
  }

  @Property
  @Tag("A04")
  @Label(LoginsStayRevoked.PROMISE)
  void loginsStayRevoked(@ForAll("storms") Storm storm) {
    holds(LoginsStayRevoked.class, storm);
  }

  @Property
  @Tag("L01")
  @Tag("D05")
  @Label(FullRestoreFirst.PROMISE)
  void fullRestoreFirst(@ForAll("storms") Storm storm) {
    holds(FullRestoreFirst.class, storm);
  }

  @Property
  @Tag("B02")
  @Tag("B03")
  @Tag("L03")
  @Label(BackupsAreTrue.PROMISE)
  void backupsAreTrue(@ForAll("storms") Storm storm) {
    holds(BackupsAreTrue.class, storm);
  }

  @Property
  @Tag("B04")
  @Label(BackupsStay.PROMISE)
  void backupsStay(@ForAll("storms") Storm storm) {
    holds(BackupsStay.class, storm);
  }

  @Property
  @Tag("B05")
  @Tag("B06")
  @Label(UpkeepKeepsQuorum.PROMISE)
  void upkeepKeepsQuorum(@ForAll("storms") Storm storm) {
    holds(UpkeepKeepsQuorum.class, storm);
  }

  @Property
  @Tag("B07")
  @Label(RightFirstData.PROMISE)
  void rightFirstData(@ForAll("storms") Storm storm) {
    holds(RightFirstData.class, storm);
  }

  @Property
  @Tag("S06")
  @Tag("S27")
  @Label(ClusterComesBack.PROMISE)
  void clusterComesBack(@ForAll("storms") Storm storm) {
    holds(ClusterComesBack.class, storm);
  }

  @Property
  @Tag("S06")
  @Label("The operator throws no exception, and no message is longer than 250 characters")
  void nothingElseGoesWrong(@ForAll("storms") Storm storm) {
    assertThat(storm.report.broken.isEmpty() ? storm.report.wrongs : List.<String>of()).isEmpty();
  }

  @Example
  @Tag("S26")
  @Label(
      "These storms have rebuilds with both strategies and from backups, damaged backups, and operators that die or overtake each other")
  void stormsAreHard() {
    Report all = new Report(false);
    storms.forEach(storm -> all.addCounts(storm.report));
    assertThat(
            List.of(
                "recoveries completed",
                "members forced",
                "restores",
                "starts from a backup",
                "damaged backups found",
                "empty volumes discarded",
                "deaths of an operator",
                "lost updates of the record"))
        .allMatch(hardship -> all.times(hardship) > 0);
  }

  /** Also fails if the invariant had nothing to check in any story. */
  private static void holds(Class<? extends Invariant> invariant, Storm storm) {
    assertThat(storm.report.broken).doesNotContainKey(invariant);
    Statistics.collect(storm.report.checked.contains(invariant));
    Statistics.coverage(stories -> stories.check(true).count(count -> count > 0));
  }
}
