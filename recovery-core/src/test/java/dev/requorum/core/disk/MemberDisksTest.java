package dev.requorum.core.disk;

import static dev.requorum.core.disk.DiskFixture.MIB;
import static dev.requorum.core.disk.DiskFixture.disks;
import static dev.requorum.core.disk.DiskFixture.read;
import static dev.requorum.core.disk.DiskFixture.whole;
import static dev.requorum.core.disk.DiskFixture.withoutDatabase;
import static dev.requorum.core.disk.DiskFixture.withoutWal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Observation;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Fact;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("D01")
@DisplayName("What a reading says of a member")
class MemberDisksTest {
  private static final MemberId ONE = Look.id(1);
  private static final DiskContent DAMAGED = withoutDatabase(whole(1, 50));

  private final Look look = Look.of("1 down; 1 crashed once");

  static Stream<Named<Consumer<Look>>> changes() {
    return Stream.of(
        Named.of("its etcd has started again", look -> look.pod(1, "restarts", 2)),
        Named.of("its etcd runs", look -> look.pod(1, "running", true)),
        Named.of("its pod is another one", look -> look.pod(1, "uid", "another")),
        Named.of("it answers", look -> look.answer(1, "revision", 41)),
        Named.of("its claim is another one", look -> look.but("1 new volume")),
        Named.of("its claim is being deleted", look -> look.but("1 claim doomed")),
        Named.of("its claim has grown", look -> look.volume(1, "capacity", OptionalLong.of(1))),
        Named.of("members use another directory", look -> look.but("directory on record: i-1-1")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("changes")
  @DisplayName("counts no longer, and is discarded, if")
  void outdated(Consumer<Look> change) {
    assertThat(disks(read(look, 1, DAMAGED)).isDamaged(ONE)).isTrue();
    assertThat(new Readings(disks(look), look.assess()).outdated()).isEmpty();

    change.accept(look);

    assertThat(disks(look).of(ONE)).isEmpty();
    assertThat(new Readings(disks(look), look.assess()).outdated()).hasSize(1);
  }

  @Test
  @DisplayName("counts no longer for a member without a pod once the StatefulSet has changed")
  void withoutPod() {
    Look stopped = read(Look.of("1 no pod"), 1, DAMAGED);
    assertThat(disks(stopped).isDamaged(ONE)).isTrue();

    assertThat(disks(stopped.but("generation 2")).of(ONE)).isEmpty();
  }

  /** The columns: the look, and the phase of an incident whose plan found the claim unusable. */
  @Table(
      """
      1 down; 1 database damaged | COMPLETED | true
      1 down; 1 disk empty       | COMPLETED | true
      1 down; 1 WAL damaged      | COMPLETED | false
      1 down                     | COMPLETED | false
      # the plan of a rebuild counts until there is a new reading, or the member runs
      1 no pod               | REBUILDING  | true
      1 no pod; 1 disk whole | REBUILDING  | false
      1 no pod; 1 new volume | REBUILDING  | false
      no leader; 1 restarted | REBUILDING  | false
      1 runs                 | REBUILDING  | false
      1 no pod               | SCALING_OUT | false
      """)
  @Tag("D04")
  @DisplayName("is that no rebuild can use its volume, if that has no database")
  void unusable(Look given, Phase phase, boolean unusable) {
    RecoveryPlan plan =
        Copy.with(Recorded.plan(Strategy.RESTORE, 0), "unusableVolumes", List.of("claim-1"));
    RecoveryRecord record =
        phase == Phase.REBUILDING
            ? Recorded.rebuilding(given, Step.RESTORE, plan, 1)
            : Recorded.but(Recorded.in(given, phase, 0), "plan", Optional.of(plan));

    assertThat(
            new MemberDisks(given.seen(), record)
                .unusableVolume(given.assess().voter(ONE).orElseThrow()))
        .isEqualTo(unusable ? Optional.of("claim-1") : Optional.empty());
  }

  /** The columns: the look, the step of the rebuild, its survivor, and whether it is damaged. */
  @Table(
      """
      1 crashed once | ADOPT   | 1 | true
      # otherwise a reading is of the directory on record
      1 crashed once | RESTORE | 1 | false
      1 crashed once | ADOPT   | 2 | false
      1 no pod       | ADOPT   | 1 | false
      """)
  @DisplayName("is about its new directory if it was started as the survivor of a rebuild")
  void newDirectory(String given, Step step, int survivor, boolean damaged) {
    Observation seen = Look.of("no leader; 1 down; " + given).seen();
    RecoveryRecord record =
        Recorded.rebuilding(look, step, Recorded.plan(Strategy.RESTORE, survivor), 1);

    assertThat(damageOfNewDirectory(seen, record, whole(1, 50))).isEmpty();
    assertThat(damageOfNewDirectory(seen, record, DAMAGED))
        .isEqualTo(Optional.of("has a damaged database").filter(any -> damaged));
  }

  @Table(
      """
      no leader; 0 1 2 gone                        | true
      no leader; 0 1 gone; 2 down; 2 disk empty    | true
      no leader; 0 1 gone; 2 down                  | false
      no leader; 0 1 gone                          | false
      # a voter that runs in no pod of the cluster has no volume here
      3 votes elsewhere; on record; no leader; 0 1 2 gone | true
      """)
  @DisplayName("and of the others may be that no voter has its data")
  void noneHasData(Look given, boolean none) {
    assertThat(disks(given).noneHasData(given.assess())).isEqualTo(none);
  }

  @Test
  @DisplayName("is never damage while its etcd runs")
  void runs() {
    MemberDisks disks = disks(read(look.but("1 restarted"), 1, DAMAGED));
    assertThat(disks.isDamaged(ONE)).isFalse();
    assertThat(disks.describe(ONE)).contains("is unknown: its etcd uses it");
  }

  @Test
  @DisplayName(
      "is not its own if the WAL names another member or cluster, or the database does not list it")
  void others() {
    DiskContent ofAnotherCluster =
        Copy.with(whole(1, 50), "owner", Optional.of(new DiskContent.Owner(new ClusterId(9), ONE)));
    DiskContent notListed =
        Copy.with(
            withoutWal(whole(1, 50)),
            "database",
            Optional.of(new DiskContent.Database(new LogPosition(1, 1), 1, List.of(Look.id(0)))));

    assertThat(List.of(whole(2, 50), ofAnotherCluster, notListed))
        .allMatch(disk -> disks(read(Look.of("1 down"), 1, disk)).of(ONE).isEmpty());
    assertThat(disks(read(look, 1, withoutWal(whole(1, 50)))).isDamaged(ONE)).isTrue();
  }

  @Test
  @DisplayName("is told with its state, its owner and its last entry")
  void words() {
    DiskContent empty =
        new DiskContent(
            Optional.empty(), Optional.empty(), Optional.empty(), "", DiskFixture.ROOMY);

    assertThat(disks(look).describe(ONE)).isEmpty();
    assertThat(told(Optional.empty())).isEqualTo("is being read");
    assertThat(told(Optional.of(Fact.unknown("no image")))).isEqualTo("is unknown: no image");
    assertThat(told(empty)).isEqualTo("is empty");
    assertThat(told(Copy.with(empty, "damage", "all")))
        .isEqualTo("has a damaged WAL and database (all)");
    assertThat(told(DAMAGED))
        .isEqualTo(
            "has a damaged database (database: page 7 is invalid). It has the data of member 101 of cluster c1. Its last entry has term 3 and index 50");
    assertThat(told(withoutWal(whole(1, 48))))
        .isEqualTo(
            "has a damaged WAL (WAL: it is missing). Its last entry has term 3 and index 48");
    assertThat(told(whole(2, 50)))
        .startsWith("is whole. It has the data of another member: member 102 of cluster c1");
  }

  @Test
  @Tag("D07")
  @DisplayName("is a full volume if a file of the WAL does not fit, and its etcd does not run")
  void full() {
    assertThat(full(1024 * MIB, 64_000_000)).isEmpty();
    FullVolume full = full(1000 * MIB, 63_999_999).get(0);
    assertThat(full.needed()).isEqualTo(1500 * MIB);
    assertThat(full(100 * MIB, 0).get(0).needed()).isEqualTo(356 * MIB);
    assertThat(full(500_000 * MIB, 0).get(0).needed())
        .as("it shares its file system")
        .isEqualTo(1536 * MIB);

    assertThat(full.growthWithin(OptionalLong.empty())).isEmpty();
    assertThat(full.growthWithin(OptionalLong.of(1024 * MIB))).isEmpty();
    assertThat(full.growthWithin(OptionalLong.of(1200 * MIB))).hasValue(1200 * MIB);
    assertThat(full.growthWithin(OptionalLong.of(9000 * MIB))).hasValue(1500 * MIB);

    DiskContent noRoom = Copy.with(whole(1, 50), "space", new DiskContent.Space(MIB, 0));
    assertThat(FullVolume.among(disks(read(look.but("1 restarted"), 1, noRoom)))).isEmpty();
  }

  private static Optional<String> damageOfNewDirectory(
      Observation seen, RecoveryRecord record, DiskContent found) {
    Observation read =
        DiskFixture.withReadings(
            seen, record, Map.of(1, Optional.of(Fact.known(found))), Optional.empty());
    return new MemberDisks(read, record).damageOfNewDirectory(ONE);
  }

  private static List<FullVolume> full(long total, long free) {
    Look down = Look.of("1 down").volume(1, "capacity", OptionalLong.of(1024 * MIB));
    return FullVolume.among(
        disks(read(down, 1, Copy.with(whole(1, 50), "space", new DiskContent.Space(total, free)))));
  }

  private static String told(DiskContent disk) {
    return told(Optional.of(Fact.known(disk)));
  }

  private static String told(Optional<Fact<DiskContent>> result) {
    return disks(DiskFixture.reading(Look.of("1 down"), 1, result)).describe(ONE).orElseThrow();
  }
}
