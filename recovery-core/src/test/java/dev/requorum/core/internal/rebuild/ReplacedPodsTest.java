package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.recovery.Recovery;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Uptime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S06")
@DisplayName("S06: demo-0 and demo-1 are lost, and their pods may be deleted between two looks")
class ReplacedPodsTest {

  private static final String NEW_CLAIMS = "no leader; 0 1 down; 0 1 new volume; generation 4";
  private static final String STOPPED = "lost; pods 2 to 1; 2 no pod; generation 5";

  /** The last look was one second before the time that the phrases count from. It saw a new pod. */
  @Table(
      """
      0 1 pod 0 s old; after 5 s                    | 0
      0 1 no pod; after 5 s                         | 0
      0 1 no pod; STATEFUL_SET hidden; after 5 s    | 0
      # two of four are a majority if a removal went unseen
      3 votes elsewhere; on record; 0 1 no pod; after 5 s | 0
      # the gap is short
      0 1 pod 0 s old; after 4 s                    | 35
      # the pods of a majority were there all the time, or were not asked for
      0 1 pod 1 s old; after 5 s                    | 35
      0 pod 0 s old; 1 pod 1 s old; after 5 s       | 35
      0 1 no pod; pods 1 to 2; 2 pod runs; after 5 s | 35
      """)
  @DisplayName("a grace period of which 30 s were observed then begins again")
  void gracePeriod(String given, int observed) {
    Look look = Look.of(NEW_CLAIMS).but(given);

    Decision decision =
        look.decide(sawNewPod(Recorded.detecting(look, Duration.ofSeconds(30), 50)));

    assertThat(evidence(decision.next()).observedLost()).hasSeconds(observed);
  }

  @Table(
      """
      0 1 no pod      | demo-0 demo-1 | 35
      0 1 no pod      | demo-0        | 35
      0 1 no pod      | demo-2        | 0
      """)
  @DisplayName("a member does not count if Kubernetes shows that it had no pod in the gap")
  void history(String given, String unchanged, int observed) {
    Look look = Look.of(NEW_CLAIMS).but(given).but("after 5 s");
    Observation seen = look.seen().withUnchangedPods(Set.of(unchanged.split(" ", -1)));

    Decision decision = decide(seen, Recorded.detecting(look, Duration.ofSeconds(30), 50));

    assertThat(evidence(decision.next()).observedLost()).hasSeconds(observed);
  }

  @Table(
      """
      # the operator's clock is ahead, and both pods seem older than the last look
      100 | 98  | 0
      # it is behind, and pods that it has seen seem newer
      0   | 0   | 10
      """)
  @DisplayName(
      "new pods are those that were made after the ones seen, whatever the operator's clock says")
  void wrongClock(int ageSeen, int ageAfterGap, int observed) {
    Look before = Look.of(NEW_CLAIMS).but("0 1 pod %d s old".formatted(ageSeen));
    RecoveryRecord seen =
        before.decide(Recorded.detecting(before, Duration.ofSeconds(4), 50)).next();
    Instant lastLook = Look.AT.minusSeconds(1);

    Decision decision =
        Look.of(NEW_CLAIMS)
            .but("0 1 pod %d s old; after 9 s".formatted(ageAfterGap))
            .decide(Recorded.but(seen, "evidence", with(evidence(seen), "lastLook", lastLook)));

    assertThat(evidence(decision.next()).observedLost()).hasSeconds(observed);
  }

  @Table(
      """
      first  | 5 | 32
      # the clock was set back
      first  | 6 | 0
      # the clock of another operator may be behind
      second | 1 | 0
      """)
  @DisplayName("a gap of 1 s by the time of day is short only if the uptime of one process agrees")
  void uptime(String process, int secondsUp, int observed) {
    Look before = Look.of(NEW_CLAIMS).but("0 1 pod 9 s old");
    RecoveryRecord record = Recorded.detecting(before, Duration.ofSeconds(30), 50);
    record = recordAfter(before, new Uptime("first", Duration.ZERO), record);

    Look after = Look.of(NEW_CLAIMS).but("0 1 pod 0 s old; after 1 s");
    record = recordAfter(after, new Uptime(process, Duration.ofSeconds(secondsUp)), record);

    assertThat(evidence(record).observedLost()).hasSeconds(observed);
  }

  @Table(
      """
      first  | 4 | 4
      # the clock was set forward
      first  | 2 | 2
      # the clock of another operator may be ahead
      second | 4 | 1
      """)
  @DisplayName("a gap of 4 s by the time of day counts only as far as the uptime confirms it")
  void credit(String process, int secondsUp, int counted) {
    Look look = Look.of(NEW_CLAIMS).but("0 1 pod 9 s old");
    RecoveryRecord detected = Recorded.detecting(look, Duration.ofSeconds(30), 50);
    RecoveryRecord before = recordAfter(look, new Uptime("first", Duration.ZERO), detected);

    Uptime uptime = new Uptime(process, Duration.ofSeconds(secondsUp));
    RecoveryRecord after = recordAfter(look.but("after 4 s"), uptime, before);

    assertThat(evidence(after).observedLost())
        .isEqualTo(evidence(before).observedLost().plusSeconds(counted));
  }

  private static RecoveryRecord recordAfter(Look look, Uptime uptime, RecoveryRecord before) {
    return decide(look.seen().withUptime(Optional.of(uptime)), before).next();
  }

  private static Decision decide(Observation seen, RecoveryRecord before) {
    return new Recovery(seen, before, RecoveryPolicy.defaults(), SurvivorHealth.leadsItself())
        .decide();
  }

  @Test
  @DisplayName("pods that were there when the loss was detected are not new after a gap")
  void seenAtDetection() {
    Look first = Look.of(NEW_CLAIMS).but("0 1 pod 9 s old");
    RecoveryRecord detected = first.decide(first.record()).next();

    Decision decision = first.but("after 9 s").decide(detected);

    assertThat(evidence(decision.next()).observedLost()).hasSeconds(5);
  }

  @Table(
      """
      0 1 pod 0 s old | wait    | STOPPING  | Waiting for 0 of 55 s, since a pod that was deleted after the plan may run on a node...
      0 1 pod 9 s old | Restore | RESTORING
      """)
  @DisplayName("after the plan, the fence stops all members, and then waits for silent nodes")
  void fence(String pods, String act, Reason reason, String message) {
    Look late = Look.of(NEW_CLAIMS).but(pods).but("after 5 s");

    Decision stop = late.decide(planned());
    Decision next = Look.of(STOPPED).but("after 5 s").decide(stop.next());

    assertStep(stop, "Resize", Reason.STOPPING, null);
    assertStep(next, act, reason, message);
  }

  @Test
  @DisplayName(
      "the fence also waits if the clock was set back, and passes the time of the plan again")
  void clockSetBack() {
    Instant begun = planned().incident().orElseThrow().startedAt().orElseThrow();
    long planSecond = Duration.between(Look.AT, begun).toSeconds();
    RecoveryRecord record =
        Look.of(NEW_CLAIMS)
            .but("0 1 no pod; after %d s".formatted(planSecond - 2))
            .decide(planned())
            .next();

    for (long second = planSecond - 1; second <= planSecond + 1; second++) {
      Decision wait = Look.of(STOPPED).but("after %d s".formatted(second)).decide(record);
      assertStep(wait, "wait", Reason.STOPPING, "Waiting for...");
      record = wait.next();
    }
  }

  @Table(
      """
      generation 5    | Restore | RESTORING
      generation 7    | wait    | STOPPING
      new StatefulSet | wait    | STOPPING
      """)
  @DisplayName("it also waits if somebody may have scaled the StatefulSet up and down again")
  void scaledUnseen(String given, String act, Reason reason) {
    Decision stop = Look.of(NEW_CLAIMS).but("0 1 pod 9 s old").decide(planned());

    Decision next = Look.of(STOPPED).but(given).but("after 9 s").decide(stop.next());

    assertStep(next, act, reason, null);
  }

  @Test
  @DisplayName("the rebuild goes on when Kubernetes would have noticed them")
  void goesOn() {
    RecoveryRecord record =
        Look.of(NEW_CLAIMS).but("0 1 no pod; after 5 s").decide(planned()).next();
    for (int second = 10; second <= 60; second += 5) {
      Decision wait = Look.of(STOPPED).but("after %d s".formatted(second)).decide(record);
      assertStep(wait, "wait", Reason.STOPPING, null);
      record = wait.next();
    }

    Decision decision = Look.of(STOPPED).but("after 61 s").decide(record);

    assertStep(decision, "Restore", Reason.RESTORING, null);
  }

  @Test
  @DisplayName("a grace period that was shorter than that is no reason to wait")
  void shortGracePeriod() {
    RecoveryRecord record = planned();
    LossEvidence brief = with(evidence(record), "observedLost", Duration.ofSeconds(5));

    Decision decision = Look.of(STOPPED).decide(Recorded.but(record, "evidence", brief));

    assertStep(decision, "Restore", Reason.RESTORING, null);
  }

  private static RecoveryRecord planned() {
    RecoveryRecord record = Recorded.rebuilding(Look.of(NEW_CLAIMS), Step.FENCE, 2);
    Incident incident = record.incident().orElseThrow();
    return sawNewPod(
        Recorded.but(
            record,
            "evidence",
            with(incident.evidence(), "lastLook", incident.startedAt().orElseThrow())));
  }

  private static RecoveryRecord sawNewPod(RecoveryRecord record) {
    return Recorded.but(
        record, "evidence", evidence(record).withNewestPod(Optional.of(Look.AT.minusSeconds(1))));
  }

  private static LossEvidence evidence(RecoveryRecord record) {
    return record.incident().orElseThrow().evidence();
  }
}
