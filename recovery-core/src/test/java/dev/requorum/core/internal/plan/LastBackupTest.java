package dev.requorum.core.internal.plan;

import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The newest backup as the last survivor")
class LastBackupTest {

  private static final Duration OVER = Duration.ofMinutes(20);

  @ParameterizedTest(name = "{0}, a backup {1} min old, volumes {2}: {3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 voters; 0 1 2 gone                | 10  |         | RECOVERY_STARTED
          # a former member had it, before the backup
          3 voters; 0 1 2 gone                | 10  | claim-9 | RECOVERY_STARTED
          3 voters; 0 1 2 gone                | 10  | claim-1 | FRESHER_VOLUME
          # somebody made it after the loss began, so a member is alive
          3 voters; 0 1 2 gone                | 0   |         | MEMBER_UNREACHABLE
          # older than two hours
          3 voters; 0 1 2 gone                | 180 |         | AWAITING_APPROVAL
          3 voters; 0 1 gone; 2 down          | 10  |         | NO_SURVIVOR
          3 voters; 0 1 gone; 2 unreachable   | 10  |         | MEMBER_UNREACHABLE
          """)
  void plan(Look look, long minutes, String volume, Reason reason) {
    look.leaderless()
        .remains(
            Fact.known(
                new Remains(
                    Optional.of(backup(minutes)),
                    volume == null ? Map.of() : Map.of(volume, "pv-1"),
                    Set.of())));

    Decision decision = look.decide(Recorded.detecting(look, OVER, 50));

    assertThat(decision.reason()).isEqualTo(reason);
    assertThat(decision.next().attempts()).isEqualTo(reason == Reason.RECOVERY_STARTED ? 1 : 0);
  }

  @Test
  @Tag("S02")
  @DisplayName("is not used while the volume of a learner is left, which may have later writes")
  void learner() {
    Look look = healthy(3).member(3, true).runs(3);
    LastKnown known = look.knownNow();
    look.but("0 1 2 3 gone").leaderless().remains(left("claim-3"));

    Decision decision = look.decide(Recorded.detecting(look, OVER, 50).withLastKnown(known));

    assertThat(decision.reason()).isEqualTo(Reason.FRESHER_VOLUME);
  }

  @Test
  @Tag("S02")
  @DisplayName("is not used while a volume is left that an earlier rebuild passed over")
  void passedOver() {
    Look look = lost(3).remains(left("claim-of-old"));
    List<Incident> earlier = List.of(Recorded.passingOver("claim-of-old"));

    Decision decision = look.decide(Recorded.detecting(look, OVER, 50).withHistory(earlier));

    assertThat(decision.reason()).isEqualTo(Reason.FRESHER_VOLUME);
  }

  @Test
  @DisplayName("needs an approval if it was taken after the loss began, as a member may be alive")
  void takenAfterTheLoss() {
    Look look = lost(3).remains(newest(0));
    RecoveryRecord waited = Recorded.detecting(look, OVER, 50);
    Decision held = look.decide(waited);
    assertThat(held.reason()).isEqualTo(Reason.MEMBER_UNREACHABLE);
    String hash = held.next().incident().flatMap(Incident::plan).orElseThrow().hash();
    assertThat(held.message()).endsWith("approve-recovery=" + hash);

    look.wish(with(RecoveryWish.defaults(), "approvedPlan", Optional.of(hash)));

    assertThat(look.decide(waited).reason()).isEqualTo(Reason.RECOVERY_STARTED);
  }

  @Test
  @Tag("S02")
  @DisplayName("needs an approval while a volume is left that a former member has used since")
  void formerMember() {
    Look look = lost(3).remains(left("claim-9"));
    RecoveryRecord waited = Recorded.detecting(look, OVER, 50);

    Decision held = look.decide(waited);

    assertThat(held.reason()).isEqualTo(Reason.AWAITING_APPROVAL);
    String hash = held.next().incident().flatMap(Incident::plan).orElseThrow().hash();
    assertThat(held.message()).contains("pv-1").endsWith("approve-recovery=" + hash);
    look.wish(with(RecoveryWish.defaults(), "approvedPlan", Optional.of(hash)));
    assertThat(look.decide(waited).reason()).isEqualTo(Reason.RECOVERY_STARTED);
  }

  @Test
  @DisplayName("is used beside the empty volume that a member got for its lost one")
  void emptyVolume() {
    Look look = lost(3).volume(1, "new-claim").remains(left("new-claim"));

    assertThat(look.decide(Recorded.detecting(look, OVER, 50)).reason())
        .isEqualTo(Reason.RECOVERY_STARTED);
  }

  @Test
  @DisplayName("is not used while it is unknown whether a volume is left")
  void unknown() {
    Look look = lost(3).remains(Fact.unknown("timed out"));

    Decision decision = look.decide(Recorded.detecting(look, OVER, 50));

    assertThat(decision.reason()).isEqualTo(Reason.EVIDENCE_INCOMPLETE);
  }

  @Test
  @Tag("S12")
  @DisplayName("continues at a revision that no client has seen, also at another attempt")
  void revision() {
    Look look = lost(3).remains(newest(10));
    long latest = look.lastKnown().voters().get(0).revision();
    long once = RecoveryPolicy.defaults().revisionBump();
    RecoveryRecord record = Recorded.detecting(look, OVER, 50);
    Incident begun = Recorded.rebuilding(look, Step.ABANDON, 2).incident().orElseThrow();

    assertThat(bumped(look, record)).isEqualTo(latest + once);
    assertThat(bumped(look, record.withHistory(List.of(begun)))).isEqualTo(latest + 2 * once);
    Incident ofAnotherLoss = with(begun, "detectedAt", Instant.EPOCH);
    assertThat(bumped(look, record.withHistory(List.of(ofAnotherLoss)))).isEqualTo(latest + once);
  }

  private static long bumped(Look look, RecoveryRecord record) {
    RecoveryPlan plan = look.decide(record).next().incident().flatMap(Incident::plan).orElseThrow();
    return plan.survivor().revision() + plan.revisionBump();
  }

  @Test
  @DisplayName("also saves the data of an only member")
  void onlyMember() {
    Look look = lost(1);
    assertThat(look.decide(Recorded.noIncident(look)).reason()).isEqualTo(Reason.SINGLE_MEMBER);

    look.remains(newest(10));

    assertThat(look.decide(Recorded.noIncident(look)).next().incident())
        .map(Incident::phase)
        .contains(Phase.DETECTING);
  }

  @Test
  @DisplayName("is restored into a claim of the first member, though there is none yet")
  void restored() {
    Look look = lost(3).window(0, 0);

    RecoveryPlan plan = plan(look);

    Decision decision = look.decide(Recorded.rebuilding(look, Step.STOP, plan, 0));

    assertThat(decision.message()).contains("the backup of 2026-01-31T11:50:00Z");
    assertThat(decision.action())
        .isInstanceOfSatisfying(
            Action.Restore.class,
            restore -> {
              assertThat(restore.order().survivor()).isEqualTo("demo-0");
              assertThat(restore.order().volumeUid()).isEmpty();
              assertThat(restore.order().backup()).contains("demo/1");
            });
  }

  @Test
  @DisplayName("is given up before anything starts from it, if a volume comes back")
  void volumeIsBack() {
    Look look = lost(3);
    RecoveryPlan plan = plan(look);
    RecoveryRecord rebuilding = Recorded.rebuilding(look, Step.STOP, plan, 0);

    Decision decision = look.volume(1, "claim-1").down(1).decide(rebuilding);

    assertThat(decision.next().incident().orElseThrow().abandoned()).isTrue();
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"NODES hidden", "VOLUMES hidden"})
  @DisplayName("is not given up because of what cannot be read")
  void blind(String phrase) {
    Look look = lost(3);
    RecoveryRecord rebuilding = Recorded.rebuilding(look, Step.STOP, plan(look), 0);

    Decision decision = look.but(phrase).decide(rebuilding);

    assertThat(decision.reason()).isEqualTo(Reason.EVIDENCE_INCOMPLETE);
    assertThat(decision.next().incident().orElseThrow().abandoned()).isFalse();
  }

  @Test
  @DisplayName("is given up for a newer one")
  void newerBackup() {
    Look look = lost(3);
    RecoveryRecord rebuilding = Recorded.rebuilding(look, Step.STOP, plan(look), 0);

    Decision decision = look.remains(newest(9)).decide(rebuilding);

    assertThat(decision.next().incident().orElseThrow().abandoned()).isTrue();
  }

  @Test
  @DisplayName("takes the place of a survivor that loses its volume before it was started anew")
  void survivorLost() {
    Look look = lost(3).remains(newest(10));

    Decision decision = look.decide(Recorded.rebuilding(look, Step.STOP, 2));

    assertThat(decision.next().incident().orElseThrow().abandoned()).isTrue();
  }

  @ParameterizedTest(name = "a learner: {0}")
  @CsvSource({"false, FRESHER_VOLUME", "true, AWAITING_APPROVAL"})
  @DisplayName("is not used unasked beside the volume of a member whose claim was never seen")
  void unknownClaim(boolean learner, Reason reason) {
    LastKnown known = healthy(3).member(2, learner).noVolume(2).knownNow();
    Look look = lost(3).remains(left("claim-2"));
    if (learner) {
      look.but("2 own volume");
    }
    assertThat(look.decide(Recorded.detecting(look, OVER, 50).withLastKnown(known)).reason())
        .isEqualTo(reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"v3.5.9", "latest"})
  @DisplayName("is not restored by an etcd that may be unable to raise the revision")
  void version(String tag) {
    Look look = lost(3).remains(newest(10)).imageTag(Optional.of(tag));
    assertThat(look.decide(Recorded.detecting(look, OVER, 50)).reason())
        .isEqualTo(Reason.VERSION_UNSAFE);
  }

  @Test
  @DisplayName("is part of the plan's hash, so an approval is for one backup only")
  void hash() {
    Optional<Backup> other = Optional.of(with(backup(10), "name", "demo/2"));
    Look look = lost(3).remains(Fact.known(new Remains(other, Map.of(), Set.of())));
    Decision decision = look.decide(Recorded.detecting(look, OVER, 50));
    assertThat(decision.next().incident().flatMap(Incident::plan).orElseThrow().hash())
        .isNotEqualTo(plan(lost(3)).hash());
  }

  @Test
  @DisplayName("goes to the lowest ordinal, whatever the member ids are")
  void lowestOrdinal() {
    Look look = lost(3);
    List<Voter> voters = look.assess().voters();
    Assessment loss = with(look.assess(), "voters", List.of(voters.get(2), voters.get(1)));
    assertThat(LastBackup.survivor(look.seen(), loss, backup(10)).ordinal()).isEqualTo(1);
  }

  private static Look lost(int size) {
    Look look = healthy(size).leaderless();
    for (int member = 0; member < size; member++) {
      look.gone(member);
    }
    return look.remains(Fact.known(Remains.nothing()));
  }

  private static RecoveryPlan plan(Look look) {
    look.remains(newest(10));
    return look.decide(Recorded.detecting(look, OVER, 50))
        .next()
        .incident()
        .flatMap(Incident::plan)
        .orElseThrow();
  }

  private static Fact<Remains> newest(long minutesAgo) {
    return Fact.known(new Remains(Optional.of(backup(minutesAgo)), Map.of(), Set.of()));
  }

  private static Fact<Remains> left(String claim) {
    return Fact.known(new Remains(Optional.of(backup(10)), Map.of(claim, "pv-1"), Set.of(claim)));
  }

  private static Backup backup(long minutesAgo) {
    return new Backup("demo/1", Look.AT.minus(Duration.ofMinutes(minutesAgo)), 33);
  }
}
