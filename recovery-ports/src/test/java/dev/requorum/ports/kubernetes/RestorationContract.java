package dev.requorum.ports.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.ports.Copy;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.RestoreView.State;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What every {@link Restoration} guarantees. */
@Tag("S23")
public abstract class RestorationContract extends WorkloadFixture {

  private static final String DIRECTORY = "i-20260131-120000-1";
  private static final String ANOTHER = "i-20260131-120000-2";
  private static final Backup BACKUP =
      new Backup("demo/1", Instant.parse("2026-01-31T11:00:00Z"), 7);

  private RestorationWorld restores;
  private Restoration restoration;

  /** A world that this test alone uses until it ends. */
  protected abstract RestorationWorld world();

  @BeforeEach
  void twoMembersOfWhichTheLastSurvives() {
    restores = world();
    givenCluster(restores.workloads(), 2);
    restoration = restores.restoration();
  }

  @Test
  @DisplayName("That there is no restore is known, unless pods cannot be read")
  void nothing() {
    assertThat(restoration.find(cluster)).isEqualTo(ABSENT);
    assertThat(restoration.find(world.nothing())).isEqualTo(ABSENT);
    assertThat(restores.blind().find(cluster).why().orElseThrow()).isNotBlank();
  }

  @ParameterizedTest
  @EnumSource(Strategy.class)
  @DisplayName("What a rebuild creates is tried without effect, and a refusal is passed on")
  void rehearsed(Strategy strategy) {
    WorkloadView before = view();
    assertThat(restoration.rehearse(cluster, strategy)).isEqualTo(ABSENT);

    String words = restores.refusePods(cluster);
    assertThat(restoration.rehearse(cluster, strategy).value().orElseThrow().orElseThrow())
        .contains(words);
    assertThat(view()).isEqualTo(before);
    assertThat(restoration.find(cluster)).isEqualTo(ABSENT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("S06")
  @DisplayName(
      "A restore or a copy starts once, has no other beside it, and is not seen as a member")
  void started(boolean copy) {
    stopAll();
    List<VolumeView> volumes = volumes();
    var order = copy ? Copy.with(into(DIRECTORY), "newCluster", Optional.empty()) : into(DIRECTORY);
    assertDone(restore(order));

    RestoreView begun = found();
    assertThat(begun.state()).isEqualTo(State.UNDER_WAY);
    assertThat(begun.directory()).isEqualTo(DIRECTORY);
    assertThat(begun.terminating()).isFalse();
    assertThat(cluster.ordinalOf(begun.pod())).isEmpty();
    assertThat(pods()).isEmpty();
    assertThat(volumes()).isEqualTo(volumes);
    assertRefused(restore(into(ANOTHER)));

    assertDone(restore(order));
    restores.run(cluster);
    restores.succeed(cluster);
    assertDone(restore(order));
    assertThat(found().uid()).isEqualTo(begun.uid());
    assertThat(found().state()).isEqualTo(State.SUCCEEDED);
  }

  @Test
  @DisplayName("An order is rehearsed without effect, and a refusal is passed on")
  void orderRehearsed() {
    assumeTrue(restores.rehearsesRestores());
    stopAll();
    WorkloadView before = view();
    RestoreOrder order = Copy.with(into(DIRECTORY), "drains", true);
    assertThat(restoration.rehearseRestore(cluster, order)).isEqualTo(ABSENT);

    String words = restores.refusePods(cluster);
    assertThat(restoration.rehearseRestore(cluster, order).value().orElseThrow().orElseThrow())
        .contains(words);
    assertThat(view()).isEqualTo(before);
    assertThat(restoration.find(cluster)).isEqualTo(ABSENT);
  }

  @Test
  @DisplayName("A restore is refused while the StatefulSet runs an ordinal")
  void whileOrdinalsRun() {
    assertNotStarted(set(), into(DIRECTORY));
    resize(1, 1);
    world.settle(cluster);
    world.deletePod(cluster, last);
    assertThat(pods()).isEmpty();
    assertNotStarted(set(), into(DIRECTORY));
  }

  @Test
  @DisplayName("A restore is refused while a member's pod is terminating, unless its node is gone")
  void whilePodsExist() {
    resize(1, 0);
    assertNotStarted(set(), into(DIRECTORY));

    pods().forEach(pod -> world.removeNode(pod.node().orElseThrow()));
    assertThat(pods()).isNotEmpty();
    assertDone(restore(into(DIRECTORY)));
  }

  @Test
  @DisplayName("A restore is refused if the StatefulSet or the claim is no longer as it was seen")
  void staleLook() {
    stopAll();
    StatefulSetView seen = set();
    RestoreOrder order = into(DIRECTORY);

    assertNotStarted(Copy.with(seen, "uid", "of-another-uid"), order);
    assertNotStarted(seen, order(DIRECTORY, "of-another-uid", Optional.empty()));
    world.changeSpec(cluster);
    assertNotStarted(seen, order);
    restores.doomVolume(cluster, last);
    assertNotStarted(set(), order);
  }

  @Test
  @Tag("A01")
  @DisplayName(
      "A restore says how many sessions it has ended, but only if it was ordered to and has succeeded")
  void sessions() {
    OptionalInt held = restores.sessions();
    assumeTrue(held.isPresent(), "sessions is not implemented");
    stopAll();
    assertDone(
        restore(Copy.with(into(DIRECTORY), "longestSession", Optional.of(Duration.ofMinutes(10)))));
    restores.run(cluster);
    assertThat(found().endedSessions()).isEmpty();
    restores.succeed(cluster);
    assertThat(found().endedSessions()).isEqualTo(held);

    assertDone(restoration.discard(cluster, found().uid()));
    world.settle(cluster);
    assertDone(restore(into(ANOTHER)));
    restores.run(cluster);
    restores.succeed(cluster);
    assertThat(found().endedSessions()).isEmpty();
  }

  @Test
  @DisplayName("A restore that failed says why")
  void failed() {
    running();
    restores.fail(cluster, "no space left on device");

    assertThat(found().state()).isEqualTo(State.FAILED);
    assertThat(found().detail()).contains("no space left on device");
  }

  @Test
  @DisplayName("Only the restore that was seen is discarded. Another one can start when it is gone")
  void discarded() {
    running();
    String uid = found().uid();
    assertDone(restoration.discard(cluster, "of-another-uid"));
    assertRefused(restore(into(ANOTHER)));
    assertThat(found().terminating()).isFalse();

    assertDone(restoration.discard(cluster, uid));
    assertDone(restoration.discard(cluster, uid));
    assertRefused(restore(into(ANOTHER)));
    assertThat(found())
        .matches(RestoreView::terminating)
        .returns(DIRECTORY, RestoreView::directory);

    world.settle(cluster);
    assertThat(restoration.find(cluster)).isEqualTo(ABSENT);
    assertDone(restoration.discard(cluster, uid));
    assertDone(restore(into(ANOTHER)));
    assertThat(found())
        .doesNotReturn(uid, RestoreView::uid)
        .returns(ANOTHER, RestoreView::directory);
  }

  @Test
  @DisplayName("Marks replace those that were there, and only on the claim that was seen")
  void marked() {
    KeptDirectory top = new KeptDirectory("i-1", Optional.empty());
    List<KeptDirectory> kept = List.of(top, new KeptDirectory("i-2", Optional.of(DIRECTORY)));
    VolumeMarks all = new VolumeMarks(Optional.of(ANOTHER), Optional.of(new MemberId(-2)), kept);
    VolumeMarks fewer = new VolumeMarks(Optional.of(ANOTHER), Optional.empty(), List.of());
    for (String member : List.of(last, cluster.memberName(7))) {
      assertRefused(restoration.mark(cluster, List.of(new VolumeMark(member, "another-uid", all))));
    }
    assertThat(volume(last).marks()).isEqualTo(VolumeMarks.none());

    String uid = volume(last).uid();
    for (VolumeMarks marks : List.of(all, all, fewer, VolumeMarks.none())) {
      assertDone(restoration.mark(cluster, List.of(new VolumeMark(last, uid, marks))));
      assertThat(volume(last).marks()).isEqualTo(marks);
      assertThat(volume(first).marks()).isEqualTo(VolumeMarks.none());
    }
  }

  @Test
  @DisplayName("Marks that come late are refused, even if the claim has its former marks again")
  void markedLate() {
    String uid = volume(last).uid();
    VolumeMarks another = new VolumeMarks(Optional.of(ANOTHER), Optional.empty(), List.of());
    List<VolumeMark> marks = List.of(new VolumeMark(last, uid, another));
    Versions before = view().versions();
    assertDone(restoration.mark(cluster, marks, before));
    assertDone(restoration.mark(cluster, marks, before));
    assertDone(restoration.mark(cluster, List.of(new VolumeMark(last, uid, VolumeMarks.none()))));

    assertRefused(restoration.mark(cluster, marks, before));
    assertThat(volume(last).marks()).isEqualTo(VolumeMarks.none());
  }

  @Test
  @DisplayName("A claim is not deleted if it was marked since that was decided")
  void discardedLate() {
    stopAll();
    String uid = volume(last).uid();
    Versions before = view().versions();
    VolumeMarks marks = new VolumeMarks(Optional.of(ANOTHER), Optional.empty(), List.of());
    assertDone(restoration.mark(cluster, List.of(new VolumeMark(last, uid, marks))));

    assertRefused(workload.discardVolume(cluster, last, uid, before));
    assertDone(workload.discardVolume(cluster, last, uid, view().versions()));
  }

  @Test
  @DisplayName("The newest backup remains. If volumes cannot be read, it is unknown what remains")
  void newestBackup() {
    assertThat(remains()).isEqualTo(Remains.nothing());
    Backup newest = new Backup("demo/2", BACKUP.takenAt().plusSeconds(60), 9);
    restores.backUp(cluster, BACKUP);
    restores.backUp(cluster, newest);

    assertThat(remains().backup()).contains(newest);
    assertThat(restores.restorationBlindTo(WorkloadPart.VOLUMES).remains(cluster).why())
        .isPresent();
  }

  @Test
  @Tag("S02")
  @DisplayName("A member's PersistentVolume remains until it is deleted, even without its claim")
  void volumesRemain() {
    restores.backUp(cluster, BACKUP);
    restores.keepVolume(cluster, last);
    Map<String, String> all = new HashMap<>();
    volumes().forEach(one -> all.put(one.uid(), one.persistentVolume().orElseThrow().name()));
    String uid = volume(last).uid();
    assertThat(remains().volumes()).containsAllEntriesOf(all);
    assertThat(remains().usedSince()).isEqualTo(all.keySet());

    world.deletePodAndVolume(cluster, last);
    world.settle(cluster);
    assertThat(volume(last).uid()).isNotEqualTo(uid);
    assertThat(remains().volumes()).containsAllEntriesOf(all);
    restores.release(all.get(uid));
    assertThat(remains().volumes()).containsAllEntriesOf(all);
    restores.deleteVolume(all.get(uid));
    assertThat(remains().volumes()).doesNotContainKey(uid).hasSize(all.size());
  }

  @Test
  @DisplayName(
      "To restore a backup, a missing claim is created once, unless the restore is refused")
  void backupWithoutClaim() {
    restores.backUp(cluster, BACKUP);
    stopAll();
    world.deletePodAndVolume(cluster, last);
    world.settle(cluster);
    StatefulSetView seen = set();
    world.changeSpec(cluster);
    assertNotStarted(seen, ofBackup(""));
    assertNotStarted(set(), ofBackup("of-another-uid"));
    resize(0, 1);
    assertNotStarted(set(), ofBackup(""));
    assertThat(view().volume(last)).isEmpty();

    world.settle(cluster);
    stopAll();
    assertDone(restore(ofBackup("")));
    String uid = volume(last).uid();
    assertThat(found().state()).isEqualTo(State.UNDER_WAY);
    assertDone(restore(ofBackup("")));
    assertThat(volume(last).uid()).isEqualTo(uid);
    assertThat(volume(last).made().isPresent())
        .as("it has a time of creation if other claims do")
        .isEqualTo(volume(first).made().isPresent());
  }

  @Test
  @DisplayName("The restore of a backup is refused if there is a claim that was not seen")
  void backupBesideClaim() {
    restores.backUp(cluster, BACKUP);
    stopAll();

    assertNotStarted(set(), ofBackup(""));
    assertDone(restore(ofBackup(volume(last).uid())));
  }

  @Test
  @Tag("S02")
  @DisplayName(
      "A claim is discarded as empty only without marks, while it is sealed and nobody can run")
  void emptyVolume() {
    assumeTrue(restores.discardsEmptyVolumes(), "discardEmptyVolume is not implemented");
    String uid = volume(last).uid();
    Optional<InitialCluster> sealed = Optional.of(InitialCluster.sealed());
    assertDone(workload.writeInitialCluster(cluster, view().told(), sealed.get()));
    assertRefused(restoration.discardEmptyVolume(cluster, set(), last, uid));

    stopAll();
    StatefulSetView seen = set();
    world.changeSpec(cluster);
    assertRefused(restoration.discardEmptyVolume(cluster, seen, last, uid));

    var open = new InitialCluster(InitialCluster.State.NEW, Map.of(last, URL));
    assertDone(workload.writeInitialCluster(cluster, sealed, open));
    assertRefused(restoration.discardEmptyVolume(cluster, set(), last, uid));
    assertDone(workload.writeInitialCluster(cluster, Optional.of(open), sealed.get()));

    VolumeMarks used = new VolumeMarks(Optional.of(DIRECTORY), Optional.empty(), List.of());
    assertDone(restoration.mark(cluster, List.of(new VolumeMark(last, uid, used))));
    assertRefused(restoration.discardEmptyVolume(cluster, set(), last, uid));
    assertDone(restoration.mark(cluster, List.of(new VolumeMark(last, uid, VolumeMarks.none()))));

    assertDone(restoration.discardEmptyVolume(cluster, set(), last, "of-another-uid"));
    assertThat(volume(last).terminating()).isFalse();

    assertDone(restoration.discardEmptyVolume(cluster, set(), last, uid));
    world.settle(cluster);
    assertThat(view().volume(last)).isEmpty();
  }

  private void running() {
    stopAll();
    assertDone(restore(into(DIRECTORY)));
    restores.run(cluster);
  }

  private Outcome restore(RestoreOrder order) {
    return restoration.restore(cluster, set(), order);
  }

  private void assertNotStarted(StatefulSetView seen, RestoreOrder order) {
    assertRefused(restoration.restore(cluster, seen, order));
    assertThat(restoration.find(cluster)).isEqualTo(ABSENT);
  }

  private RestoreOrder into(String directory) {
    return order(directory, volume(last).uid(), Optional.empty());
  }

  private RestoreOrder ofBackup(String claimUid) {
    return order(DIRECTORY, claimUid, Optional.of(BACKUP.name()));
  }

  private RestoreOrder order(String directory, String claimUid, Optional<String> backup) {
    var anew =
        Optional.of(new RestoreOrder.NewCluster("requorum-" + directory, URL, 1_000_000_000));
    return new RestoreOrder(last, claimUid, Optional.empty(), directory, anew, backup);
  }

  private RestoreView found() {
    return restoration.find(cluster).value().orElseThrow().orElseThrow();
  }

  private Remains remains() {
    return restoration.remains(cluster).value().orElseThrow();
  }
}
