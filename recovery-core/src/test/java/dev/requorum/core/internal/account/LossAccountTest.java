package dev.requorum.core.internal.account;

import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Answers;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.LastSeen;
import dev.requorum.ports.record.PassedOver;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("S20")
@DisplayName("S20: the account of what was kept and what was lost; demo-0 had revision 40")
class LossAccountTest {

  private static final ClusterId REBORN = new ClusterId(0xc2);
  private static final RecoveryPlan RESTORE = Recorded.plan(Strategy.RESTORE, 0);

  @ParameterizedTest(name = "one of {0}, another seen {1} revisions later")
  @CsvSource({"2, 0", "2, 2", "3, 0", "3, 5", "5, 7"})
  @DisplayName("what was seen later is lost, and it is never said that nothing else is")
  void atLeast(int voters, long later) {
    Look look = healthy(voters).answer(voters - 1, Answers.freshness(3, 50, 40 + later));
    DataLoss loss = account(look, RESTORE, 1040);

    assertThat(loss.lostAtLeast()).isEqualTo(later);
    assertThat(loss.message()).contains("ater writes");
  }

  @Test
  @DisplayName("every voter is named with how far it was and when, by name; learners are none")
  void lastSeen() {
    Look look = healthy(3).answer(2, Answers.freshness(3, 50, 44));

    assertThat(account(look.newLearner(3), RESTORE, 1040).lastSeen())
        .containsExactly(
            new LastSeen(Look.id(0), "demo-0", 40, Optional.of(Look.AT)),
            new LastSeen(Look.id(1), "demo-1", 40, Optional.of(Look.AT)),
            new LastSeen(Look.id(2), "demo-2", 44, Optional.of(Look.AT)));
  }

  @Test
  @DisplayName("the volumes that lost members had are named")
  void volumes() {
    Look look = healthy(3).stranded(0).but("2 volume bound again").noVolume(1);
    DataLoss loss = account(look, RESTORE, 1040);

    assertThat(loss.lastSeen())
        .extracting(LastSeen::volume)
        .containsExactly(Optional.of("pv-0"), Optional.empty(), Optional.of("pvc-claim-2"));
  }

  @Test
  @DisplayName("a volume that was deleted, or goes with its claim, is not named")
  void deletedVolumes() {
    PersistentVolumeView deleted =
        new PersistentVolumeView("pv-0", Fact.known(Reach.GONE), Optional.empty(), true);
    Look look =
        healthy(3)
            .volume(0, volume -> volume.boundTo(deleted))
            .reach(1, Fact.known(Reach.MOUNTABLE))
            .volume(1, volume -> with(volume, "terminating", true))
            .reach(2, Fact.known(Reach.MOUNTABLE));
    assertThat(account(look, RESTORE, 1040).lastSeen())
        .extracting(LastSeen::volume)
        .containsExactly(Optional.empty(), Optional.empty(), Optional.of("pv-2"));
  }

  @Test
  @DisplayName("a volume that replaced the one of a lost member is not named")
  void replacedVolume() {
    Look look = healthy(3).volume(1, "new").reach(1, Fact.known(Reach.MOUNTABLE));
    DataLoss loss = account(look, look.lastKnown(), RESTORE, now(1040, 4));
    assertThat(loss.lastSeen().get(1).volume()).isEmpty();
  }

  @Test
  @DisplayName("a restore names both clusters, the bump, and the directory that is kept until then")
  void restored() {
    DataLoss loss = account(healthy(3), RESTORE, 1042);

    assertThat(loss.retainedRevision()).isEqualTo(40);
    assertThat(loss.clusterBefore()).contains(Look.OURS);
    assertThat(loss.clusterAfter()).contains(REBORN);
    assertThat(loss.revisionBump()).isEqualTo(Recorded.BUMP);
    assertThat(loss.original())
        .contains("the top directory of claim etcd-data-demo-0, until acknowledged");
    LastKnown known = healthy(3).knownNow();
    LastKnown elsewhere =
        new LastKnown(true, known.clusterId(), known.members(), Optional.of("i-0-1"));
    assertThat(account(healthy(3), elsewhere, RESTORE, now(1042, 4)).original())
        .contains("directory i-0-1 of claim etcd-data-demo-0, until acknowledged");
  }

  @Test
  @DisplayName("a forced cluster keeps its revisions, and its original is kept just so")
  void forced() {
    DataLoss loss = account(healthy(3), Recorded.plan(Strategy.FORCE_NEW_CLUSTER, 0), 42);

    assertThat(loss.retainedRevision()).isEqualTo(40);
    assertThat(loss.revisionBump()).isZero();
    assertThat(loss.original()).hasValueSatisfying(o -> assertThat(o).contains("etcd-data-demo-0"));
  }

  @Test
  @DisplayName("less than the survivor had is lost, too, should a restore ever keep less")
  void keptLess() {
    Look look = healthy(3).but("0 1 2 at 3/50/38");
    DataLoss loss = account(look, RESTORE, 1038);
    assertThat(loss.retainedRevision()).isEqualTo(38);
    assertThat(loss.lostAtLeast()).isEqualTo(2);
  }

  @Test
  @DisplayName("what was passed over counts, even where it is not known any more")
  void passedOver() {
    PassedOver later = new PassedOver(new MemberId(0x999), "demo-1", "claim-1", 49);
    RecoveryPlan plan = with(RESTORE, "passedOver", List.of(later));
    DataLoss loss = account(healthy(3), plan, 1040);
    assertThat(loss.lostAtLeast()).isEqualTo(9);
  }

  @Test
  @DisplayName("the message says it all in words")
  void message() {
    Look look = healthy(3).answer(1, Answers.freshness(3, 50, 45));
    assertThat(account(look, RESTORE, 1040).message())
        .isEqualTo(
            "The cluster was rebuilt from demo-0 and has everything up to revision 40. Of the later"
                + " writes, at least 5 revisions are lost");
    assertThat(account(healthy(3), RESTORE, 1040).message())
        .endsWith("Later writes may be lost, though no member was seen at a later revision");
  }

  /**
   * Once it serves, and could not be asked before: what it has by then, the raft index that it is
   * at, and what of it was kept for certain.
   */
  @ParameterizedTest(name = "at revision {0} and raft index {1}: {2} is kept")
  @CsvSource({"1040, 4, 40", "1047, 4, 43", "1047, 11, 40", "1038, 4, 38"})
  @DisplayName(
      "of a survivor that was only last seen, what may be new since does not count as kept")
  void lastSeenSurvivor(long revision, long raftIndex, long kept) {
    DataLoss loss = lastSeenSurvivor(healthy(3), revision, raftIndex);
    assertThat(loss.retainedRevision()).isEqualTo(kept);
    assertThat(loss.raftIndex()).isZero();
    assertThat(loss.lostAtLeast()).isEqualTo(Math.max(0, 40 - (revision - Recorded.BUMP)));
  }

  @Test
  @DisplayName("only what is later than all that it may have had is lost for certain")
  void laterThanAll() {
    Look later = healthy(3).answer(1, Answers.freshness(3, 50, 45));
    assertThat(lastSeenSurvivor(later, 1047, 4).lostAtLeast()).isZero();
    assertThat(lastSeenSurvivor(later, 1042, 4).lostAtLeast()).isEqualTo(3);
  }

  @Test
  @DisplayName("that it was only last seen is said in words, and what it kept perhaps")
  void lastSeenMessage() {
    assertThat(lastSeenSurvivor(healthy(3), 1047, 4).message())
        .contains("everything up to revision 43, perhaps up to 47");
  }

  @Test
  @DisplayName("what rebuilds have added to revisions since a backup was taken is not lost")
  void raisedSinceTheBackup() {
    Look look = healthy(1);
    Backup backup = new Backup("demo/1", Look.AT.minusSeconds(900), 33);
    RecoveryPlan plan = with(RESTORE, "backup", Optional.of(backup));
    Incident rebuilt = Recorded.in(look, Phase.COMPLETED, 0).incident().orElseThrow();
    DataLoss raised = with(rebuilt.dataLoss().orElseThrow(), "revisionBump", Recorded.BUMP);
    LastKnown known =
        look.lastKnown().withMembers(List.of(look.lastKnown().members().get(0).at(1044)));
    RecoveryRecord record =
        Recorded.rebuilding(look, Step.VERIFY, plan, 1)
            .withLastKnown(known)
            .withHistory(List.of(with(rebuilt, "dataLoss", Optional.of(raised))));

    assertThat(LossAccount.lostAtLeast(record, plan, 33)).isEqualTo(11);
    RecoveryPlan later = with(plan, "backup", Optional.of(with(backup, "takenAt", Look.AT)));
    assertThat(LossAccount.lostAtLeast(record, later, 1040)).isEqualTo(4);
  }

  private static DataLoss lastSeenSurvivor(Look look, long revision, long raftIndex) {
    Survivor survivor = Survivor.lastSeenAt(Look.id(0), "demo-0", 0, 40);
    RecoveryPlan plan = with(RESTORE, "survivor", survivor);
    return account(look, look.knownNow(), plan, now(revision, raftIndex));
  }

  private static DataLoss account(Look look, RecoveryPlan plan, long revision) {
    return account(look, look.knownNow(), plan, now(revision, 4));
  }

  private static DataLoss account(Look look, LastKnown known, RecoveryPlan plan, MemberStatus now) {
    return LossAccount.of(
        look.seen(), Recorded.rebuilding(look, Step.VERIFY, plan, 1).withLastKnown(known), now);
  }

  /** What the survivor says of itself after the rebuild. */
  private static MemberStatus now(long revision, long raftIndex) {
    MemberStatus before = healthy(1).seen().etcd().status("demo-0").orElseThrow();
    return Answers.freshness(2, raftIndex, revision).apply(with(before, "clusterId", REBORN));
  }
}
