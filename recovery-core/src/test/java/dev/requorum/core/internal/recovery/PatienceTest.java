package dev.requorum.core.internal.recovery;

import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.core.model.Look.lost;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.MissingVoter;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S01")
@Tag("S02")
@DisplayName(
    "S01, S02: how long is waited, when is looked again, and what makes a window begin anew")
class PatienceTest {

  private static final RecoveryPolicy POLICY = RecoveryPolicy.defaults();
  private static final Duration ALMOST = Duration.ofSeconds(59);

  @Test
  @DisplayName("after an act is looked again at once, while waiting at the incident's pace")
  void pace() {
    Look uncut = lost();
    assertThat(uncut.decide(Recorded.rebuilding(uncut, Step.FENCE, 2)).recheckAfter())
        .isEqualTo(Situation.AT_ONCE);
    Look unfenced = lost().window(2, 3).pod(1, false, false);
    assertThat(unfenced.decide(Recorded.rebuilding(unfenced, Step.FENCE, 2)).recheckAfter())
        .isEqualTo(POLICY.incidentInterval());
  }

  @Test
  @DisplayName("a healthy cluster is looked at calmly, one that is being mended is not")
  void calm() {
    assertThat(steady(healthy(3)).recheckAfter()).isEqualTo(POLICY.calmInterval());
    assertThat(steady(healthy(3)).message()).isEqualTo("3 members, as the manifest asks");
    assertThat(steady(healthy(3).down(1)).recheckAfter()).isEqualTo(POLICY.incidentInterval());
    assertThat(steady(healthy(3).gone(1)).recheckAfter()).isEqualTo(Situation.AT_ONCE);
  }

  @Test
  @DisplayName("after a recovery is looked again at once: there may be pods to restart")
  void completed() {
    Decision end = healthy(3).decide(Recorded.in(healthy(3), Phase.SCALING_OUT, 2));
    assertThat(end.reason()).isEqualTo(Reason.RECOVERY_COMPLETED);
    assertThat(end.recheckAfter()).isEqualTo(Situation.AT_ONCE);
  }

  @Test
  @DisplayName("a step takes too long when it takes longer than its limit")
  void stepLimit() {
    Look look = lost().window(2, 3).pod(1, false, false);
    RecoveryRecord before = Recorded.rebuilding(look, Step.FENCE, 2);
    Instant limit = before.incident().orElseThrow().progress().since().plus(POLICY.stepLimit());
    assertThat(look.at(limit).decide(before).blocked()).isFalse();
    assertThat(look.at(limit.plusMillis(1)).decide(before).blocked()).isTrue();
  }

  @Test
  @DisplayName("adding members takes too long when no new voter came for longer than the limit")
  void eachVoterIsProgress() {
    Look look = healthy(3).down(0);
    RecoveryRecord before = Recorded.in(look, Phase.SCALING_OUT, 2);
    Look later =
        look.at(before.incident().orElseThrow().progress().since().plus(Duration.ofHours(1)));
    assertThat(later.decide(before).blocked()).isTrue();

    LastKnown known = before.lastKnown();
    RecoveryRecord oneLess = before.withLastKnown(known.withMembers(known.members().subList(1, 3)));
    Decision joined = later.decide(oneLess);
    assertThat(joined.blocked()).isFalse();
    assertThat(later.decide(joined.next()).blocked()).isFalse();
  }

  @Test
  @DisplayName("a loss that cannot be told is blocked once it lasts longer than the window")
  void overdue() {
    Look look = outOfSight();
    RecoveryRecord before = Recorded.detecting(look, ALMOST, 50);
    assertThat(look.decide(before).blocked()).isFalse();
    assertThat(look.at(Look.AT.plusMillis(1)).decide(before).blocked()).isTrue();
  }

  @Test
  @DisplayName("a window that is suspended begins anew where a commit was seen, and only then")
  void suspended() {
    Look look = outOfSight();
    assertThat(observed(look.decide(Recorded.detecting(look, ALMOST, 50)))).isEqualTo(ALMOST);
    assertThat(observed(look.decide(Recorded.detecting(look, ALMOST, 49)))).isZero();
  }

  @Test
  @DisplayName("the answer of a voter that did not run before proves a leader in between")
  void startedSince() {
    RecoveryRecord before = Recorded.detecting(lost(), ALMOST, 50);
    for (Missing how : Missing.values()) {
      RecoveryRecord missed = missed(before, new MissingVoter(Look.id(2), Look.name(2), how, ""));
      Decision decision = lost().decide(missed);
      if (how == Missing.DOWN) {
        assertThat(observed(decision)).isZero();
      } else {
        assertThat(decision.reason()).isEqualTo(Reason.RECOVERY_STARTED);
      }
    }
  }

  private static RecoveryRecord missed(RecoveryRecord before, MissingVoter voter) {
    Incident incident = before.incident().orElseThrow();
    LossEvidence was = incident.evidence();
    LossEvidence evidence =
        new LossEvidence(was.observedLost(), was.lastLook(), was.raftIndex(), List.of(voter));
    return before.withIncident(
        Optional.of(IncidentDraft.of(incident).withEvidence(evidence).build()));
  }

  @Test
  @DisplayName("the first answer of anybody is no proof of a commit in between")
  void firstAnswer() {
    Decision decision = lost().decide(Recorded.detecting(lost(), ALMOST, 0));
    assertThat(decision.reason()).isEqualTo(Reason.RECOVERY_STARTED);
  }

  @Test
  @DisplayName("a survivor that is lost while it is alone is no loss of a quorum of others")
  void aloneWhileScalingOut() {
    Look look = healthy(1).leaderless().gone(0);
    Decision decision = look.decide(Recorded.in(look, Phase.SCALING_OUT, 0));
    assertThat(decision.reason()).isEqualTo(Reason.SINGLE_MEMBER);
    assertThat(decision.next().incident().map(Incident::phase)).contains(Phase.SCALING_OUT);
    assertThat(decision.blocked()).as("gone").isTrue();
    Look restarts = healthy(1).leaderless().down(0);
    assertThat(restarts.decide(Recorded.in(restarts, Phase.SCALING_OUT, 0)).blocked())
        .as("may come back")
        .isFalse();
  }

  @Test
  @Tag("S03")
  @DisplayName("S03: a cluster over former volumes says so while it waits for all its members")
  void overFormerVolumes() {
    LastKnown known = lost().lastKnown();
    RecoveryRecord never =
        RecoveryRecord.empty()
            .withLastKnown(new LastKnown(false, known.clusterId(), known.members()));
    assertThat(lost().decide(never).message()).contains("over the volumes of a former cluster");
    Look first = lost().initialCluster(Optional.of(started()));
    assertThat(first.decide(never).message())
        .contains("healthy for the first time")
        .doesNotContain("former cluster");
  }

  @Test
  @DisplayName("a rebuild that begins says from whom, how, and at which revision")
  void planInWords() {
    RecoveryRecord started = lost().decide(Recorded.detecting(lost(), ALMOST, 50)).next();
    assertThat(started.incident().orElseThrow().message())
        .isEqualTo("Restore from demo-2 at revision 40");
  }

  private static InitialCluster started() {
    return new InitialCluster(InitialCluster.State.NEW, java.util.Map.of());
  }

  /** One is gone; one may be alive, and is not called Ready. */
  private static Look outOfSight() {
    return healthy(3).leaderless().gone(0).unreachable(1);
  }

  private static Duration observed(Decision decision) {
    return decision.next().incident().orElseThrow().evidence().observedLost();
  }

  private static Decision steady(Look look) {
    return look.decide(Recorded.noIncident(look));
  }
}
