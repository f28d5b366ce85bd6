package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.AdmittedPod;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RemovedMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S18")
@Tag("S19")
@Tag("S26")
@DisplayName("S18, S19, S26: the next step towards the wanted membership")
class GrowthTest {

  @Table(
      """
      size 3 | wait | AS_DESIRED
      # S19: nothing is done on a member list that no quorum confirmed, or that is empty
      size 1; member list fails   | wait | MEMBER_LIST_UNUSABLE
      size 1; member list empty   | wait | MEMBER_LIST_UNUSABLE
      size 1; STATEFUL_SET hidden | wait | EVIDENCE_INCOMPLETE
      size 1; PODS hidden         | wait | EVIDENCE_INCOMPLETE
      size 1; no StatefulSet      | wait | WORKLOAD_MISSING
      # a member is added next to those that run, the lower one first
      2 alone                                   | AddLearner demo-1        | ADDING_LEARNER
      0 alone                                   | AddLearner demo-1        | ADDING_LEARNER
      1 alone                                   | AddLearner demo-0        | ADDING_LEARNER
      2 alone; VOLUMES hidden                   | wait                     | EVIDENCE_INCOMPLETE
      2 alone; unsealed                         | WriteInitialCluster seal | SEALING
      2 alone; unsealed; INITIAL_CLUSTER hidden | wait                     | EVIDENCE_INCOMPLETE
      # what a former member left is in its way
      2 alone; 1 new volume                 | DiscardVolume demo-1 new | DISCARDING_VOLUME
      2 alone; 1 new volume; 1 claim doomed | wait                     | DISCARDING_VOLUME
      2 alone; 1 new volume; 1 pod waits    | wait                     | DISCARDING_VOLUME
      2 not a member                        | Resize [0, 2)            | RESIZING
      1 not a member                        | AddLearner demo-1        | ADDING_LEARNER
      1 not a member; 1 crashed once        | AddLearner demo-1        | ADDING_LEARNER
      # its pod may wait for minutes by now, but a claim that is marked for deletion would go with it
      1 not a member; 1 crashed twice                 | RestartPod demo-1 | STARTING_LEARNER
      1 not a member; 1 crashed twice; 1 claim doomed | RestartPod demo-1 | DISCARDING_VOLUME
      # a learner that never answered: a ticket, then its pod
      2 alone; 1 a new learner               | WriteInitialCluster demo-1 | STARTING_LEARNER
      2 alone; 1 a new learner; 1 new volume | Remove 201                 | MEMBER_REPLACED
      2 alone; 1 a new learner; 1 admitted   | Resize [1, 3)              | RESIZING
      # a learner is measured by the leader, whatever others say
      1 a learner; 1 at 3/50/37; 2 at 3/50/60 | Promote 101 | PROMOTING
      # O03: the member goes before its pod, and not while another one is missing
      size 2                                  | Remove 102    | REMOVING_MEMBER
      size 2; 2 not a member                  | Resize [0, 2) | RESIZING
      size 2; 1 down                          | wait          | MEMBER_UNHEALTHY
      3 runs; 3 a member; pods 0 to 3; size 2 | Remove 103    | REMOVING_MEMBER
      3 a learner; pods 0 to 3                | Remove 103    | REMOVING_MEMBER
      3 a learner; pods 0 to 3; 1 down        | Remove 103    | REMOVING_MEMBER
      9 learns elsewhere                      | wait          | AS_DESIRED
      # a voter that does not answer is replaced if its volume is lost
      1 down; 1 new volume   | Remove 101 and demo-1 claim-1 | MEMBER_REPLACED
      1 gone                 | Remove 101 and demo-1 claim-1 | MEMBER_REPLACED
      1 down                 | wait                          | MEMBER_UNHEALTHY
      1 gone; VOLUMES hidden | wait                          | MEMBER_UNHEALTHY
      1 new volume           | wait                          | AS_DESIRED
      # the end waits also for a voter that was just promoted
      1 restarted; on record | wait | STARTING_LEARNER | Waiting for new member demo-1 to serve clients
      # the others find a member where its pod serves, and it keeps its host
      2 serves over TLS; 1 down                    | UpdatePeerUrl 102 https://...               | ROLLING_OUT
      2 serves over TLS; 2 listed at: demo-2.short | UpdatePeerUrl 102 https://demo-2.short:2380 | ROLLING_OUT
      2 serves over TLS; member list fails         | wait                                        | MEMBER_LIST_UNUSABLE
      # whatever is done to a copy is done to the cluster that its volumes were copied from
      0 1 2 copied                            | block | COPIED_VOLUMES
      0 1 2 copied; 2 serves over TLS; size 5 | block | COPIED_VOLUMES
      # S16: a flag that was left goes before anybody is run again
      flag set              | Disarm        | DISARMING
      flag only marked      | Disarm        | DISARMING
      pods 2 to 2; flag set | Disarm        | DISARMING
      pods 2 to 2           | Resize [0, 3) | RESIZING
      pods 0 to 1; 2 no pod | Resize [0, 3) | RESIZING
      """)
  @DisplayName("three members are wanted and run, but for this:")
  void step(Look look, String act, Reason reason, String message) {
    assertStep(look.growth(), act, reason, message);
  }

  @Table(
      """
      1 no pod                            | wait | STARTING_LEARNER | ...demo-1 to start: its pod does not exist yet
      1 because: exceeded quota: team     | wait | STARTING_LEARNER | ...to start: exceeded quota: team
      1 pod waits                         | wait | STARTING_LEARNER | ...demo-1 to start: its pod is starting
      1 pod waits; 1 ContainerCreating    | wait | STARTING_LEARNER | ...demo-1 to start: ContainerCreating
      1 runs; 1 crashed once              | wait | STARTING_LEARNER | ...now that it may join
      1 runs; 1 crashed twice; 1 pod ends | wait | STARTING_LEARNER
      # a human has to look at it
      1 runs; 1 crashed twice            | wait | MEMBER_UNHEALTHY | ...does not start: CrashLoopBackOff...put its volume aside
      1 runs; 1 answers as of cluster 9  | wait | MEMBER_UNHEALTHY | ...its claim etcd-data-demo-1 has data...
      1 pod Ready; 1 answers as member 9 | wait | MEMBER_UNHEALTHY | ...since its claim has data of member 9 of cluster c1...
      # it is not listed at another URL, since etcd could make it a voter
      1 pod waits; 1 serves over TLS | Remove 201 | MEMBER_REPLACED
      # it serves no clients yet, and is promoted as soon as etcd accepts it
      1 new volume; 1 restarted; sealed; on record | Promote 201 | PROMOTING
      # it ran and never answered: it goes on with its claim, also in a cluster that was made again, or is removed
      1 new volume; on record; 1 pod waits                                 | wait                      | STARTING_LEARNER
      1 new volume; on record; 1 pod waits; 1 claim younger; never healthy | wait                      | STARTING_LEARNER
      1 new volume; on record; pods 2 to 2                                 | Resize [1, 3)             | RESIZING
      # its ticket is taken back before that
      1 new volume; on record; pods 2 to 2; 1 claim: another               | WriteInitialCluster seal  | SEALING
      1 new volume; on record; pods 2 to 2; 1 claim: another; sealed       | Remove 201 and demo-1 new | MEMBER_REPLACED
      """)
  @DisplayName("demo-1 was added to demo-2 and is to start:")
  void starts(String given, String act, Reason reason, String message) {
    step(
        Look.of("2 alone; 1 a new learner; 1 admitted; pods 1 to 2; " + given),
        act,
        reason,
        message);
  }

  @Test
  @DisplayName(
      "a new learner that answers only peers, as a member of another cluster, needs a human")
  void learnerOfAnotherCluster() {
    starts(
        "1 new volume; 1 restarted on other data",
        "wait",
        Reason.MEMBER_UNHEALTHY,
        "...has data of cluster 9. Put that volume aside");
  }

  @Table(
      """
      # it is sealed in, and promoted from nine tenths of the leader's revision on
      1 admitted                         | WriteInitialCluster seal      | SEALING
      VOLUMES hidden                     | wait                          | EVIDENCE_INCOMPLETE | The claim of learner demo-1...
      1 at 3/50/36                       | Promote 101                   | PROMOTING
      1 at 3/50/35                       | wait                          | LEARNER_CATCHING_UP
      1 serves over TLS                  | Promote 101                   | PROMOTING
      # it is down, lost its volume, or a rebuild has cut its pod off
      on record; 1 down                  | wait                          | MEMBER_UNHEALTHY
      on record; 1 down; 1 new volume    | Remove 101 and demo-1 claim-1 | MEMBER_REPLACED
      on record; 1 down; pods 2 to 2     | Resize [1, 3)                 | RESIZING | Running learner demo-1 again
      # a voter that was just promoted, and serves no clients yet, does not delay the next learner
      1 a member; 1 restarted; on record | AddLearner demo-0             | ADDING_LEARNER
      1 a member; 1 restarted            | wait                          | MEMBER_UNHEALTHY
      1 a member; 1 silent; on record    | wait                          | MEMBER_UNHEALTHY
      """)
  @DisplayName("demo-1 has joined demo-2 as a learner:")
  void joined(String given, String act, Reason reason, String message) {
    step(Look.of("2 alone; 1 a learner; pods 1 to 2; " + given), act, reason, message);
  }

  @Table(
      """
      never healthy; unsealed                         | wait       | BOOTSTRAPPING
      # made again over former volumes: a voter is replaced only if its own was not among them
      nothing on record; 1 claim younger              | wait       | BOOTSTRAPPING
      nothing on record; 1 claim younger; 1 crashed once | Remove 101 | MEMBER_REPLACED
      # it has joined on that claim as a learner
      on record; never healthy; 1 claim younger; 1 crashed once | wait | BOOTSTRAPPING
      nothing on record                               | wait       | BOOTSTRAPPING
      1 claim younger                                 | wait       | MEMBER_UNHEALTHY
      # a new cluster, or one that was taken over
      nothing on record; 1 claim younger; first start | wait       | BOOTSTRAPPING
      nothing on record; 1 claim younger; unsealed    | wait       | BOOTSTRAPPING
      nothing on record; 0 1 2 claim younger; 1 crashed once | wait | BOOTSTRAPPING
      nothing on record; 0 1 2 claim younger          | wait       | BOOTSTRAPPING
      """)
  @Tag("S03")
  @DisplayName("S03: demo-1 is down, before all members were healthy once:")
  void bootstrapping(String given, String act, Reason reason) {
    step(Look.of("1 down; " + given), act, reason, null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1 stranded", "1 in an empty zone", "1 down; 1 volume NOT_FOUND"})
  @DisplayName("a voter whose volume no node can mount is replaced when the grace period is over")
  void strandedVoter(Look look) {
    String until = "...It is replaced at 2026-01-31T12:00:01Z unless its volume comes back";

    step(look.but("1 stranded 599 s ago"), "wait", Reason.MEMBER_UNHEALTHY, until);
    step(
        look.but("1 stranded 600 s ago"),
        "Remove 101 and demo-1 claim-1",
        Reason.MEMBER_REPLACED,
        "...volume pv-1, which is kept");
  }

  @Table(
      """
      # it is not on record yet since when
      1 stranded       | wait | MEMBER_UNHEALTHY
      1 volume deleted | wait | MEMBER_UNHEALTHY | Waiting for member demo-1: its volume pv-1 was deleted...
      # the grace period is over
      1 stranded 600 s ago; 1 claim never seen | Remove 101 and demo-1 claim-1 | MEMBER_REPLACED
      1 stranded 600 s ago; 1 volume deleted   | Remove 101 and demo-1 claim-1 | MEMBER_REPLACED | ...its volume pv-1 was deleted
      # it has nothing that others lack
      1 stranded 0 s ago; 1 new volume; 1 stranded | Remove 101 and demo-1 claim-1 | MEMBER_REPLACED
      1 a learner; 1 stranded; on record           | Remove 101 and demo-1 claim-1 | MEMBER_REPLACED
      1 a new learner; 1 stranded                  | ReplaceVolume demo-1 claim-1  | REPLACING_VOLUME
      # before a member is added, whatever a former one left there
      1 not a member; 1 keeps data      | ReplaceVolume demo-1 claim-1 | REPLACING_VOLUME | ...which is kept
      2 alone; 1 own volume; 1 stranded | ReplaceVolume demo-1 claim-1 | REPLACING_VOLUME | ...which is kept
      """)
  @DisplayName("no node can mount the volume of demo-1:")
  void stranded(String given, String act, Reason reason, String message) {
    step(Look.of("1 stranded; " + given), act, reason, message);
  }

  /** The columns: the name of a removed member that ran on node-7, the look, and what is done. */
  @Table(
      """
      demo-2 | 7 node silent | block             | MEMBER_UNREACHABLE | Not adding demo-1, since it could join a former demo-2: ...node-7...
      demo-2 | 7 node back   | wait              | ADDING_LEARNER | Waiting up to 55 s to add demo-1, since it could join a former demo-2: ...node-7...
      demo-2 | 7 node back; after 55 s | AddLearner demo-1 | ADDING_LEARNER
      demo-2 | 7 node back; after 55 s; 7 heartbeat 0 s ago | wait | ADDING_LEARNER | ...Kubernetes needs time to notice if node node-7 is silent
      demo-2 | 7 node off    | AddLearner demo-1 | ADDING_LEARNER
      demo-2 | no right to list nodes | AddLearner demo-1 | ADDING_LEARNER
      demo-2 | NODES hidden; after 900 s | wait | EVIDENCE_INCOMPLETE | The nodes cannot be read
      # a learner asks only those that are members now
      demo-0 | 7 node silent | AddLearner demo-1 | ADDING_LEARNER
      demo-0 | 7 node back   | AddLearner demo-1 | ADDING_LEARNER
      demo-0 | NODES hidden  | AddLearner demo-1 | ADDING_LEARNER
      """)
  @DisplayName("no learner is added while a removed member may answer under the name of a member:")
  void removedMember(String name, String given, String act, Reason reason, String message) {
    Look look = Look.of("2 alone; on record; " + given);
    LastKnown known =
        look.lastKnown().withRemoved(List.of(new RemovedMember(name, "node-7", Look.AT)));

    assertStep(look.decide(look.record().withLastKnown(known)), act, reason, message);
  }

  @Table(
      """
      demo-2 | 7 node silent | block | MEMBER_UNREACHABLE | Not promoting demo-2, since a former pod demo-2 could still join: its node node-7 does not report...
      demo-2 | 7 node back   | wait  | PROMOTING | Not promoting demo-2, since a former pod demo-2 could still join: waiting for a heartbeat from node node-7
      demo-0 | 7 node back   | wait  | PROMOTING | Not promoting demo-2, since a former pod demo-0 could still join...
      demo-2 | NODES hidden  | wait  | EVIDENCE_INCOMPLETE | The nodes cannot be read
      demo-2 | 7 node back; after 1 s | Promote | PROMOTING
      demo-2 | 7 node off    | Promote | PROMOTING
      # its ticket fits no member
      demo-3 | 7 node silent | Promote | PROMOTING
      """)
  @DisplayName("no learner is promoted while a deleted pod may join under the name of a member:")
  void admittedPod(String name, String given, String act, Reason reason, String message) {
    Look look = Look.of("2 a learner; on record; " + given);
    AdmittedPod former = new AdmittedPod(name, "node-7", Optional.of(Look.AT));
    LastKnown known = look.lastKnown().withAdmitted(List.of(former));

    assertStep(look.decide(look.record().withLastKnown(known)), act, reason, message);
  }

  @Test
  @DisplayName("the ticket names the one that joins, and all others by names that no pod has")
  void ticket() {
    Look look = Look.of("2 alone; 1 a new learner");
    ClusterGoal goal = look.seen().goal();

    assertThat(((Action.WriteInitialCluster) look.growth().action()).content())
        .isEqualTo(
            new InitialCluster(
                InitialCluster.State.EXISTING,
                Map.of("demo-1", goal.peerUrl(1), "not-this-one-102", goal.peerUrl(2))));
  }

  @Test
  @DisplayName("S19: nothing is done on an empty member list, whoever took it for confirmed")
  void emptyList() {
    Look look = Look.of("size 1");
    Assessment empty = with(look.assess(), "members", Optional.of(List.of()));

    NextStep step =
        Growth.next(look.seen(), empty, look.record(), RecoveryPolicy.defaults()).orElseThrow();

    assertStep(step, "wait", Reason.MEMBER_LIST_UNUSABLE, null);
  }

  @Test
  @DisplayName("voters that somebody stopped are not run while they would force a new cluster")
  void stoppedVoters() {
    Look look = Look.of("pods 0 to 1");

    assertThat(StoppedVoters.run(look.seen(), Stream.of("demo-2"))).isPresent();
    assertThat(StoppedVoters.run(look.but("flag not marked").seen(), Stream.of("demo-2")))
        .isEmpty();
  }

  @Test
  @DisplayName("a stranded volume that somebody bound to another claim is put aside by that claim")
  void strandedUnderAnotherClaim() {
    Look look = Look.of("1 volume bound again; 1 stranded").but("1 stranded 600 s ago");

    step(look, "Remove 101 and demo-1 new", Reason.MEMBER_REPLACED, null);
  }
}
