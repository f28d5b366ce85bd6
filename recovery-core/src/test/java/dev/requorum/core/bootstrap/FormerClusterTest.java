package dev.requorum.core.bootstrap;

import static dev.requorum.core.model.Expected.assertSays;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.bootstrap.FormerCluster.Refusal;
import dev.requorum.core.bootstrap.FormerCluster.Start;
import dev.requorum.core.disk.DiskFixture;
import dev.requorum.core.growth.FirstMembers;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.FoundData;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * In the tables, {@code 1@2/7/6} is the data of demo-1 that ends with term 2 and index 7, of which
 * 6 are committed.
 */
@Tag("O02")
@DisplayName("A new cluster over the volumes of a former one")
class FormerClusterTest {
  private static final List<MemberId> VOTERS = List.of(Look.id(0), Look.id(1), Look.id(2));
  private static final Map<String, MemberId> IDS =
      Map.of("demo-0", Look.id(0), "demo-1", Look.id(1), "demo-2", Look.id(2));
  private static final DiskContent.Space SPACE = new DiskContent.Space(0, 0);

  @Table(
      """
      0@2/7/7 1@2/7/7 2@2/7/7 | false
      0@2/5/5 1@2/7/6 2@2/8/7 | false
      0@2/7/7 1@2/7/6         | false
      # a majority lacks a committed entry
      0@2/5/5 1@2/6/6 2@2/7/7 | true
      0@2/9/5 1@2/9/5 2@3/7/7 | true
      # a majority does not know the term of an entry
      0@2/7/7 1@2/7/7 2@3/8/7 | true
      """)
  @DisplayName("is rebuilt if they cannot be one history:")
  void moments(String disks, boolean diverged) {
    Start start =
        (Start)
            decide(
                Stream.of(disks.split(" ", -1))
                    .map(FormerClusterTest::claim)
                    .toArray(OldClaim[]::new));

    assertThat(start.known().map(LastKnown::diverged))
        .isEqualTo(Optional.of(true).filter(any -> diverged));
  }

  @Test
  @DisplayName("that is rebuilt starts no member, waits for no grace period, and claims no proof")
  void rebuilt() {
    Look look = Look.of("no leader; 0 1 2 no pod; pods 0 to -1; 0 1 2 never answered as a voter");
    LastKnown known = Copy.with(look.lastKnown(), "diverged", true);
    RecoveryRecord record = look.record().withLastKnown(known);

    Decision detected = look.decide(record);
    Decision begun =
        look.but("0 disk whole; 1 disk whole; 2 disk at 3/51/41").decide(detected.next());

    assertThat(
            new FirstMembers(look.seen().goal(), record, Set.of(0, 1, 2), Optional.empty())
                .window()
                .replicas())
        .isZero();
    assertThat(detected.action()).isEqualTo(Action.none());
    assertThat(detected.announcements())
        .map(Announcement::message)
        .anyMatch(message -> message.contains("different moments"));
    RecoveryPlan plan = begun.next().incident().flatMap(Incident::plan).orElseThrow();
    assertThat(begun.reason()).isEqualTo(Reason.RECOVERY_STARTED);
    assertThat(plan.survivor().name()).isEqualTo("demo-2");
    assertThat(plan.complete()).isFalse();
  }

  @Test
  @DisplayName("records its voters if one has an empty claim, so that this one is replaced")
  void emptyClaim() {
    Start start = (Start) decide(claim("0@2/7/7"), claim("1@2/7/7"), claim(2));

    assertThat(start.known().orElseThrow().diverged()).isFalse();
    assertThat(start.known().orElseThrow().members())
        .map(one -> one.volumeUid().orElseThrow())
        .containsExactly("uid-0", "uid-1", "uid-2");
  }

  @Test
  @DisplayName("records its voters if one has a damaged database, so that this one is replaced")
  void damagedDatabase() {
    FoundData damaged = changed(data("demo-2", 1, 2, 2, 7, 7), DiskFixture::withoutDatabase);

    assertRecordsVoters(decide(claim("0@2/7/7"), claim("1@2/7/7"), claim(2, damaged)));
  }

  @Test
  @DisplayName("starts on the data of the majority if one claim has later data of another cluster")
  void strayVolume() {
    OldClaim stray = claim(2, data("demo-2", 9, 2, 5, 90, 90));

    assertRecordsVoters(decide(claim("0@2/7/7"), claim("1@2/7/7"), stray));
  }

  @Test
  @DisplayName("does not take a former learner for a voter")
  void learner() {
    Map<String, MemberId> ids = new HashMap<>(IDS);
    ids.put("demo-3", Look.id(3));
    IntFunction<OldClaim> listing =
        one -> claim(one, Copy.with(data(Look.name(one), 1, one, 2, 7, 7), "members", ids));

    assertRecordsVoters(decide(listing.apply(0), listing.apply(1), claim(2), listing.apply(3)));
    assertRefused(
        decide(listing.apply(0), listing.apply(3)), "Only demo-0 of 3 voters have data...");
  }

  @Test
  @DisplayName("does not count an empty data directory towards the majority")
  void emptyDirectory() {
    DiskContent none =
        new DiskContent(Optional.empty(), Optional.empty(), Optional.empty(), "", SPACE);
    FoundData empty = changed(data("demo-1", 1, 1, 2, 7, 7), any -> none);

    assertRefused(
        decide(claim("0@2/7/7"), claim(1, empty)), "Only demo-0 of 3 voters have data...");
  }

  @Test
  @DisplayName("starts in the newest directory in which etcd has run, if no claim names one")
  void unnamedDirectory() {
    OldClaim survivor =
        claim(
            0,
            data("demo-0", 9, 0, 5, 7, 7),
            data("demo-0/20260101-1", 1, 0, 2, 7, 7),
            data("demo-0/20260102-1", 2, 0, 1, 1, 1),
            data("demo-0/20260103-1", 1, 0, 2, 6, 6));

    assertThat(decide(survivor, claim(1, data("demo-1/20260101-1", 1, 1, 2, 7, 7))))
        .isEqualTo(new Start(Optional.of("20260101-1"), Optional.empty()));
  }

  /** The columns: the cluster and the term in the top directory, and where the members start. */
  @Table(
      """
      # a restore made another cluster, or the same one has gone on
      9 | 5 | 20260101-1
      1 | 2 | 20260101-1
      # a rebuild was called off, and left a copy
      1 | 3
      """)
  @DisplayName("starts in a later directory with term 3, unless the member got as far before:")
  void laterDirectory(int cluster, long term, String directory) {
    IntFunction<OldClaim> withBoth =
        one ->
            claim(
                one,
                data(Look.name(one), cluster, one, term, 7, 7),
                data(Look.name(one) + "/20260101-1", 1, one, 3, 7, 7));

    assertThat(decide(withBoth.apply(0), withBoth.apply(1)))
        .isEqualTo(new Start(Optional.ofNullable(directory), Optional.empty()));
  }

  @Test
  @DisplayName("takes the voters from the database if the WAL does not list them")
  void votersOfDatabase() {
    Optional<DiskContent.Log> log = Optional.of(new DiskContent.Log(new LogPosition(2, 7), false));
    FoundData data = changed(data("demo-0", 1, 0, 2, 7, 7), disk -> Copy.with(disk, "log", log));

    assertRefused(decide(claim(0, data)), "Only demo-0 of 3 voters have data...");
  }

  @Test
  @DisplayName(
      "names what it has found if its members cannot start on that, and advises no deletion")
  void refusals() {
    assertRefused(
        decide(claim(0, data("demo-1", 1, 1, 2, 7, 7)), claim(1, data("demo-0", 1, 0, 2, 7, 7))),
        "Claim data-0 has data in directory demo-1, but demo-0 looks for it in directory demo-0. Bind each volume to the claim of its member");
    assertRefused(decide(claim(0), claim(1)), "No data of etcd was found on data-0, data-1...");
    assertRefused(
        new FormerCluster(List.of(claim("0@2/7/7")), Optional.of("gone-1")).decide(),
        "No volume has data in directory gone-1, but there is some in: demo-0...");
    assertRefused(
        decide(claim("0@2/7/7"), claim(1)),
        "Only demo-0 of 3 voters have data in the top directory...spec.bootstrap.volumes");
    assertRefused(
        decide(claim("0@2/7/7"), claim(1, data("demo-1", 9, 1, 2, 7, 7))),
        "The volumes are of different clusters: demo-0 (1), demo-1 (9)...");
  }

  @Test
  @DisplayName("refuses a copy, even under the name of another pod")
  void copy() {
    FoundData copied =
        Copy.with(
            data("prod-0", 1, 0, 2, 7, 7), "original", Optional.of(new ClusterRef("shop", "prod")));

    assertThat(((Refusal) decide(claim(0, copied))).reason()).isEqualTo(Reason.COPIED_VOLUMES);
  }

  @Test
  @DisplayName("starts on files that are not understood")
  void laterEtcd() {
    assertThat(
            decide(claim(0, Copy.with(data("demo-0", 1, 0, 2, 7, 7), "content", Optional.empty()))))
        .isEqualTo(new Start(Optional.empty(), Optional.empty()));
  }

  private static void assertRecordsVoters(FormerCluster.Next next) {
    LastKnown known = ((Start) next).known().orElseThrow();
    assertThat(known.clusterId()).contains(new ClusterId(1));
    assertThat(known.members()).map(KnownMember::id).isEqualTo(VOTERS);
    assertThat(known.diverged()).isFalse();
  }

  private static FoundData changed(FoundData data, UnaryOperator<DiskContent> change) {
    return Copy.with(data, "content", data.content().map(change));
  }

  private static void assertRefused(FormerCluster.Next next, String message) {
    Refusal refusal = (Refusal) next;
    assertThat(refusal.reason()).isEqualTo(Reason.FORMER_DATA_UNUSABLE);
    assertThat(refusal.message()).doesNotContainIgnoringCase("delete");
    assertSays(refusal.message(), message);
  }

  static FormerCluster.Next decide(OldClaim... claims) {
    return new FormerCluster(List.of(claims), Optional.empty()).decide();
  }

  static OldClaim claim(String disk) {
    int[] figures = Stream.of(disk.split("[@/]", -1)).mapToInt(Integer::parseInt).toArray();
    return claim(
        figures[0], data(Look.name(figures[0]), 1, figures[0], figures[1], figures[2], figures[3]));
  }

  private static OldClaim claim(int ordinal, FoundData... found) {
    return new OldClaim(Look.name(ordinal), "data-" + ordinal, "uid-" + ordinal, List.of(found));
  }

  private static FoundData data(
      String path, int cluster, int ordinal, long term, long index, long commit) {
    DiskContent content =
        new DiskContent(
            Optional.of(new DiskContent.Owner(new ClusterId(cluster), Look.id(ordinal))),
            Optional.of(
                new DiskContent.Log(new LogPosition(term, index), false, Optional.of(VOTERS))),
            Optional.of(new DiskContent.Database(new LogPosition(term, commit), commit, VOTERS)),
            "",
            SPACE);
    return new FoundData(path, Optional.of(content), term, commit, IDS, Optional.empty());
  }
}
