package dev.requorum.core.internal.recovery;

import static dev.requorum.core.model.Expected.assertSays;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S01")
@Tag("S02")
@DisplayName("S01, S02: the grace period")
class GraceWindowTest {

  private static final Duration SHORT = RecoveryPolicy.defaults().gracePeriod();
  private static final Duration LONG = RecoveryPolicy.defaults().downGracePeriod();
  private static final Duration TO_NOTICE = RecoveryPolicy.defaults().silentNodeDelay();

  @Test
  @DisplayName("is long if the voters that are left are just a majority")
  void justAMajority() {
    Look look = Look.of("no leader; 0 gone; 1 down; 1 disk whole; 1 log lists no voters");

    assertThat(length(look)).isEqualTo(LONG);
  }

  @Test
  @DisplayName("is long if they are a majority after a removal that only their WALs have")
  void removalInTheWal() {
    String twoOfFourAreLeft = "4 voters; no leader; 0 3 gone; 1 2 down";

    assertThat(length(Look.of(twoOfFourAreLeft).but("1 2 disk whole"))).isEqualTo(SHORT);
    assertThat(length(Look.of(twoOfFourAreLeft).but("3 not a member; 1 2 disk whole")))
        .isEqualTo(LONG);
  }

  /** demo-0 is down with a whole disk, and demo-9 is a learner. */
  @Table(
      """
      2 voters | 1 gone; 9 down                     | true
      4 voters | 1 2 gone; 3 9 down; 3 disk whole   | true
      # the learner cannot come back
      2 voters | 1 9 gone                           | false
      2 voters | 1 gone; 9 down; 9 database damaged | false
      # two of four are no majority
      3 voters | 1 2 gone; 9 down                   | false
      # a voter answers, and lists it as a learner
      4 voters | 1 2 gone; 9 down                   | false
      """)
  @DisplayName("is long if they are a majority with a learner that may have been promoted")
  void promotedLearner(Look look, String loss, boolean isLong) {
    look.but("9 a learner; on record; no leader; 0 down; 0 disk whole").but(loss);

    assertThat(length(look)).isEqualTo(isLong ? LONG : SHORT);
  }

  @Table(
      """
      # the last looks, in which 0 and 1 are gone | seconds
      no leader, 2 runs              | 0
      2 runs, no leader, 2 runs      | 0
      2 runs, 2 runs                 | 31
      2 runs, no leader              | 31
      # a look without an answer changes nothing
      2 runs, 2 unreachable, 2 runs    | 31
      no leader, 2 unreachable, 2 runs | 0
      """)
  @DisplayName("starts again if a voter knows a leader, and did not when it last answered")
  void leaderIsKnownAgain(String phrases, long seconds) {
    List<Look> looks =
        Stream.of(phrases.split(", "))
            .map(look -> Look.of("member list fails; 0 1 gone; " + look))
            .toList();
    Duration observed = Duration.ofSeconds(30);
    Instant before = Look.AT.minusSeconds(1);
    LossEvidence evidence = Incidents.evidence(looks.get(0).assess(), observed, before, 50);
    for (Look look : looks.subList(1, looks.size() - 1)) {
      evidence = Incidents.evidenceAfter(evidence, look.assess(), observed, before);
    }

    assertThat(observedAfter(evidence, looks.get(looks.size() - 1))).hasSeconds(seconds);
  }

  @Table(
      """
      # before | now                  | seconds
      4 runs   | 4 down               | 0
      4 down   | 4 down               | 31
      # demo-3 has no later writes than the survivor
      3 runs   | 3 down; 4 at 3/50/40 | 31
      """)
  @DisplayName("starts again when a voter with later writes than the survivor stops answering")
  void fresherVoterStops(String before, String now, long seconds) {
    String lost = "5 voters; lost; 2 gone; 3 at 3/50/39; ";
    RecoveryRecord record = Recorded.detecting(Look.of(lost + before), Duration.ofSeconds(30), 50);

    GraceWindow window = GraceWindow.after(Look.of(lost + now).situation().with(record));

    assertThat(window.observed()).hasSeconds(seconds);
  }

  @Table(
      """
      # Kubernetes has not created the pod, or no scheduler has answered for it
      1 no pod                                      | 30 | The grace period stands still until Kubernetes creates and schedules the pods of demo-1
      1 no pod; 1 because: failed calling webhook   | 30 | ...the pods of demo-1: failed calling webhook
      1 down; 1 pod unbound                         | 30 | The grace period stands still...
      # it has had its chance, or could not use one
      1 down; 1 pod unbound; 1 Unschedulable        | 31 | The quorum has been lost for 31 of 600 s...
      1 down; 1 crashed once                        | 31 | The quorum has been lost for 31 of 600 s...
      1 no pod; 1 volume NO_NODE                    | 31 | The quorum has been lost for 31 of 600 s...
      1 no pod; survivor 2                          | 31 | The quorum has been lost for 31 of 55 s...
      """)
  @DisplayName("counts only while the voters that are down get pods")
  void withoutPods(String down, long seconds, String message) {
    Look look = Look.of("no leader; 0 gone; " + down);
    RecoveryRecord record = Recorded.detecting(look, Duration.ofSeconds(30), 50);

    assertThat(GraceWindow.after(look.situation().with(record)).observed()).hasSeconds(seconds);
    assertSays(look.decide(record).message(), message);
  }

  @Table(
      """
      lost             | The quorum has been lost for 11 of 60 s: 2 of 3 voters are gone or down...
      lost; survivor 2 | The quorum has been lost for 11 of 55 s: pods that were deleted by force may run...
      """)
  @DisplayName("says how long the wait is, and why it is longer than was asked for")
  void message(Look look, String message) {
    RecoveryRecord record = Recorded.detecting(look, Duration.ofSeconds(10), 50);

    assertSays(look.decide(record).message(), message);
  }

  @Table(
      """
      0 1 no pod                       | true
      # a pod without an address has not been started by the kubelet of that node
      0 1 down; 0 1 pod has no address | true
      # a pod on another node says nothing of the former node
      0 1 down; 0 1 pod on node-2      | true
      # two of four are a majority if a removal went unseen
      3 votes elsewhere; on record; 0 1 no pod | true
      # one of the two cannot run unseen
      0 no pod; 1 down                 | false
      0 1 no pod; 1 node off           | false
      """)
  @DisplayName(
      "lasts until silent nodes are noticed if a majority may run unseen, despite a choice")
  void unseenMajority(String given, boolean waits) {
    assertThat(length(Look.of("no leader; survivor 2; " + given)))
        .isEqualTo(waits ? TO_NOTICE : Duration.ZERO);
  }

  private static Duration observedAfter(LossEvidence evidence, Look look) {
    Situation now = look.situation().with(Recorded.overdue(look));
    return GraceWindow.after(now.noting(draft -> draft.withEvidence(evidence))).observed();
  }

  private static Duration length(Look look) {
    RecoveryRecord record = Recorded.overdue(look);
    return GraceWindow.after(look.situation().with(record)).length();
  }
}
