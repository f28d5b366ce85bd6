package dev.requorum.resources.database;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.Turn;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.status.Finding;
import dev.requorum.resources.status.StatusReport;
import dev.requorum.resources.status.Turns;
import dev.requorum.resources.validation.SampleClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The upkeep of three databases with a quota of 100 MiB, of which the first leads,")
@Tag("unit")
class DatabasesTest {

  private static final long MIB = 1 << 20;
  private static final List<Size> FRAGMENTED = three(60, 20);

  private final EtcdCluster cluster =
      SampleClusters.cluster("upkeep: {}, etcdOptions: [--quota-backend-bytes, '104857600']");
  private final List<String> started = new ArrayList<>();
  private Optional<Outcome> end = Optional.empty();
  private EtcdView answers = EtcdView.nothingAsked();
  private final Databases databases =
      new Databases(
          (endpoints, limits) -> answers,
          Reflection.newProxy(Membership.class, (proxy, method, arguments) -> Outcome.done()),
          member -> {
            started.add(member.name());
            return () -> end;
          });

  DatabasesTest() {
    cluster.getMetadata().setUid("uid");
  }

  @Test
  @DisplayName("begins no second member before the first has ended")
  void oneAtATime() {
    look(members(FRAGMENTED, null), 0);
    assertThat(started).containsExactly("demo-1");

    end = Optional.of(Outcome.done());
    look(members(FRAGMENTED, null), 0);

    assertThat(started).containsExactly("demo-1", "demo-2");
  }

  @Test
  @DisplayName("says why it failed, and goes on after ten minutes")
  void fails() {
    end = Optional.of(Outcome.refused("no space left on device"));

    assertThat(look(members(FRAGMENTED, null), 0).message())
        .endsWith("Defragmenting demo-1 failed: no space left on device");
    assertThat(work(members(FRAGMENTED, null), 9)).isEmpty();
    assertThat(work(members(FRAGMENTED, null), 11)).isPresent();
  }

  @ParameterizedTest(name = "a claim of {0} MiB, alarm {1}")
  @CsvSource({"440,", "70, NOSPACE"})
  @DisplayName("does not begin on a volume without room for a copy")
  void smallVolume(long claim, String alarm) {
    Turns members = members(three(95, 20), alarm).claim(1, claim * MIB, VolumeMarks.none());

    assertThat(look(members, 0).message()).contains("no room for a copy");
    assertThat(started).isEmpty();
  }

  @Test
  @DisplayName("warns of the member whose claim is full before the quota is reached")
  void claimIsNearer() {
    Turns members = members(three(50, 50), null).claim(0, 1024 * MIB, VolumeMarks.none());
    assertThat(look(members, 0).reason()).isEqualTo(Reason.DATABASE_HAS_ROOM);

    Finding space = look(members.claim(2, 420 * MIB, VolumeMarks.none()), 0);

    assertThat(space.reason()).isEqualTo(Reason.DATABASE_FILLING);
    assertThat(space.message())
        .isEqualTo(
            "The claim of demo-2 holds 420 MiB: the WAL will take 367 MiB, and the database takes about 50 MiB. Raise spec.storageSpec.volumeSizeRequest.");
  }

  @Test
  @DisplayName("shows that it is the WAL which does not fit, if the database is tiny")
  void walFillsClaim() {
    Turns members = members(one(1, 1), null).claim(0, 64 * MIB, VolumeMarks.none());

    assertThat(look(members, 0).message())
        .startsWith(
            "The claim of demo-0 holds 64 MiB: the WAL will take 367 MiB, and the database takes about 1 MiB.");
  }

  @Test
  @DisplayName("counts former data, and as many WAL files as the manifest asks for")
  void formerData() {
    var former = List.of(new VolumeMarks.KeptDirectory("incident", Optional.empty()));
    var marks = new VolumeMarks(Optional.of("new"), Optional.empty(), former);
    Turns members = members(one(50, 50), null).claim(0, 840 * MIB, marks);
    assertThat(look(members, 0).message())
        .startsWith(
            "The claim of demo-0 holds 840 MiB: the WAL will take 367 MiB, former data 420 MiB, and the database takes about 50 MiB.")
        .endsWith("or acknowledge the data loss.");

    cluster.getSpec().etcdOptions.add("--max-wals=2");

    assertThat(look(members, 0).reason()).isEqualTo(Reason.DATABASE_HAS_ROOM);
  }

  @ParameterizedTest
  @ValueSource(longs = {60, 85})
  @DisplayName("begins only for NOSPACE if a member runs an etcd with known defects, and says so")
  void defectiveVersion(long fileMib) {
    assertThat(look(members(Turns.healthy().patch(6), three(fileMib, 20), null), 0).message())
        .contains("Upgrade to etcd 3.6.5 or newer: 3.6.4 is only defragmented when it is full");
    assertThat(started).isEmpty();

    look(members(Turns.healthy().patch(6), three(99, 20), "NOSPACE"), 0);

    assertThat(started).containsExactly("demo-1");
  }

  @Test
  @DisplayName("warns with the growth rate and the date, long before the quota is near")
  void forecast() {
    look(members(one(10, 10), null), 0);
    look(members(one(11, 11), null), 60);
    assertThat(look(members(one(12, 12), null), 120).reason()).isEqualTo(Reason.DATABASE_HAS_ROOM);
    assertThat(after(members(one(13, 13), null), 180).warnings().get(0).message())
        .startsWith(
            "The database takes 13 % of its quota of 100 MiB, grows by 24 MiB a day, and will be full on 2026-02-04.");
  }

  /** Three rounds in a row. */
  private Finding look(Turns members, int minutes) {
    after(members, minutes);
    after(members, minutes);
    return after(members, minutes).finding(Finding.Type.SPACE_LEFT).orElseThrow();
  }

  private Optional<String> work(Turns members, int minutes) {
    Optional<Finding> progress = after(members, minutes).finding(Finding.Type.PROGRESSING);
    return progress.filter(one -> one.reason() == Reason.DEFRAGMENTING).map(Finding::message);
  }

  private StatusReport after(Turns members, int minutes) {
    Observation seen = members.turn().observation();
    Observation later = seen.with(Turns.AT.plus(Duration.ofMinutes(minutes)), seen.etcd());
    return reconcile(Copy.with(members.turn(), "observation", later), true);
  }

  private StatusReport reconcile(Turn turn, boolean mayAct) {
    StatusReport report = StatusReport.of(turn);
    answers = turn.observation().etcd();
    databases.reconcile(cluster, turn, mayAct, report);
    return report;
  }

  private static Turns members(List<Size> sizes, String alarm) {
    return members(Turns.healthy(), sizes, alarm);
  }

  private static Turns members(Turns three, List<Size> sizes, String alarm) {
    String[] errors =
        Stream.ofNullable(alarm).map("memberID:256 alarm:"::concat).toArray(String[]::new);
    Turns members = three.without(1).without(2);
    for (int i = 0; i < sizes.size(); i++) {
      members.database(i, sizes.get(i).fileMib() * MIB, sizes.get(i).inUseMib() * MIB, errors);
    }
    return members;
  }

  private record Size(long fileMib, long inUseMib) {}

  private static List<Size> one(long fileMib, long inUseMib) {
    return List.of(new Size(fileMib, inUseMib));
  }

  private static List<Size> three(long fileMib, long inUseMib) {
    return Collections.nCopies(3, new Size(fileMib, inUseMib));
  }
}
