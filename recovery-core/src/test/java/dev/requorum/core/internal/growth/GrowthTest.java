package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Look.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.model.Look;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.LastKnown;
import java.net.URI;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("S18")
@Tag("S19")
@Tag("S26")
@DisplayName("S18, S19, S26: the next step towards the wanted membership")
class GrowthTest {

  private static final String NOTHING = "nothing";

  @ParameterizedTest(name = "{0}: {1} ({2})")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          size 3                                            | nothing                        | AS_DESIRED

          # S19: nothing is done on a member list that no quorum confirmed, or that is empty
          size 1; member list fails                         | nothing                        | MEMBER_LIST_UNUSABLE
          size 1; member list empty                         | nothing                        | MEMBER_LIST_UNUSABLE
          size 1; STATEFUL_SET hidden                       | nothing                        | EVIDENCE_INCOMPLETE
          size 1; PODS hidden                               | nothing                        | EVIDENCE_INCOMPLETE
          size 1; no StatefulSet                            | nothing                        | WORKLOAD_MISSING

          # a member is added next to those that run, the lower one first
          2 alone                                           | add demo-1                     | ADDING_LEARNER
          0 alone                                           | add demo-1                     | ADDING_LEARNER
          1 alone                                           | add demo-0                     | ADDING_LEARNER
          2 alone; VOLUMES hidden                           | nothing                        | EVIDENCE_INCOMPLETE
          2 alone; unsealed                                 | seal                           | SEALING
          2 alone; unsealed; INITIAL_CLUSTER hidden         | nothing                        | EVIDENCE_INCOMPLETE

          # what a former member left is in its way
          2 alone; 1 new volume                             | discard demo-1 new             | DISCARDING_VOLUME
          2 alone; 1 new volume; 1 claim doomed             | nothing                        | DISCARDING_VOLUME
          2 alone; 1 new volume; 1 pod waits                | nothing                        | DISCARDING_VOLUME
          1 not a member                                    | add demo-1                     | ADDING_LEARNER
          1 not a member; 1 pod waits; 1 crashed once       | add demo-1                     | ADDING_LEARNER
          # it may wait for minutes by now
          1 not a member; 1 pod waits; 1 crashed twice      | restart demo-1                 | STARTING_LEARNER
          2 not a member                                    | resize [0, 2)                  | RESIZING
          # its claim would go with its pod
          1 not a member; 1 crashed twice; 1 claim doomed   | add demo-1                     | ADDING_LEARNER

          # a learner that never answered: a ticket, its pod, and a human where it does not start
          2 alone; 1 a new learner                          | ticket demo-1                  | STARTING_LEARNER
          2 alone; 1 a new learner; 1 new volume            | remove 201                     | MEMBER_REPLACED
          2 alone; 1 a new learner; 1 admitted              | resize [1, 3)                  | RESIZING

          # a learner that answers: sealed, and promoted from nine tenths of the leader's revision on
          2 alone; 1 a learner; pods 1 to 2; 1 admitted     | seal                           | SEALING
          2 alone; 1 a learner; pods 1 to 2; VOLUMES hidden | nothing                        | EVIDENCE_INCOMPLETE
          2 alone; 1 a learner; pods 1 to 2                 | promote 101                    | PROMOTING
          2 alone; 1 a learner; pods 1 to 2; 1 at 3/50/36   | promote 101                    | PROMOTING
          2 alone; 1 a learner; pods 1 to 2; 1 at 3/50/35   | nothing                        | LEARNER_CATCHING_UP

          # O03: the member goes before its pod, and not while another one is missing
          size 2                                            | remove 102                     | REMOVING_MEMBER
          size 2; 2 not a member                            | resize [0, 2)                  | RESIZING
          size 2; 1 down                                    | nothing                        | MEMBER_UNHEALTHY
          3 runs; 3 a member; pods 0 to 3; size 2           | remove 103                     | REMOVING_MEMBER
          3 a learner; pods 0 to 3                          | remove 103                     | REMOVING_MEMBER
          3 a learner; pods 0 to 3; 1 down                  | remove 103                     | REMOVING_MEMBER
          9 learns elsewhere                                | nothing                        | AS_DESIRED

          # a voter that does not answer is replaced where its volume is lost
          1 down; 1 new volume                              | remove 101                     | MEMBER_REPLACED
          1 gone                                            | remove 101                     | MEMBER_REPLACED
          1 down                                            | nothing                        | MEMBER_UNHEALTHY
          1 gone; VOLUMES hidden                            | nothing                        | MEMBER_UNHEALTHY
          1 new volume                                      | nothing                        | AS_DESIRED

          # the others find a member where its pod serves
          2 serves over TLS                                 | list 102 at https              | ROLLING_OUT
          2 serves over TLS; 1 down                         | list 102 at https              | ROLLING_OUT
          2 serves over TLS; member list fails              | nothing                        | MEMBER_LIST_UNUSABLE
          # but a learner is never listed elsewhere, since etcd could make it a voter
          2 alone; 1 a new learner; 1 pod waits; 1 serves over TLS | remove 201              | MEMBER_REPLACED
          2 alone; 1 a learner; pods 1 to 2; 1 serves over TLS     | promote 101             | PROMOTING

          # whatever is done to a copy is done to the cluster that its volumes were copied from
          copied                                            | nothing                        | COPIED_VOLUMES
          copied; 2 serves over TLS; size 5                 | nothing                        | COPIED_VOLUMES

          # an alarm of a former member, for which nothing can be written
          0 lists 9 as corrupt                              | clear memberID:9 alarm:CORRUPT | CLEARING_ALARM
          0 is corrupt                                      | nothing                        | AS_DESIRED

          # S16: a flag that was left goes before anybody is run again
          flag set                                          | disarm                         | DISARMING
          flag only marked                                  | disarm                         | DISARMING
          pods 2 to 2; flag set                             | disarm                         | DISARMING
          pods 2 to 2                                       | resize [0, 3)                  | RESIZING
          pods 0 to 1; 2 no pod                             | resize [0, 3)                  | RESIZING
          """)
  @DisplayName("three members are wanted and run, but for this:")
  void step(String given, String act, Reason reason) {
    check(healthy(3).but(given), act, reason);
  }

  @ParameterizedTest(name = "{0}: {1} ({2})")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 pod waits                       | nothing | STARTING_LEARNER
          1 runs; 1 crashed once            | nothing | STARTING_LEARNER
          1 runs; 1 crashed twice           | nothing | MEMBER_UNHEALTHY
          1 runs; 1 answers as of cluster 9 | nothing | MEMBER_UNHEALTHY
          """)
  @DisplayName("demo-1 was added to demo-2 and is to start:")
  void joins(String given, String act, Reason reason) {
    String added = "2 alone; 1 a new learner; 1 admitted; pods 1 to 2; ";
    check(healthy(3).but(added + given), act, reason);
  }

  private static void check(Look look, String act, Reason reason) {
    NextStep step = look.growth(look.lastKnown());
    assertThat(inWords(step.action())).isEqualTo(act);
    assertThat(step.reason()).isEqualTo(reason);
    assertThat(step.message()).isNotBlank();
  }

  @Test
  @DisplayName("a learner that serves no clients yet is promoted as soon as etcd accepts it")
  void caughtUpBeforeItServes() {
    Look look = healthy(3).alone(2).newLearner(1).window(1, 3).volume(1, "its").restarted(1);
    assertThat(inWords(look.growth(look.knownNow()).action()))
        .isEqualTo("promote " + Look.newId(1));
  }

  @Test
  @DisplayName("a voter that was just promoted and serves no clients yet delays nobody but the end")
  void joining() {
    Look one = healthy(3).alone(2).member(1, false).runs(1).window(1, 3).restarted(1);
    assertThat(inWords(one.growth(one.knownNow()).action())).isEqualTo("add demo-0");
    assertThat(one.growth(one.lastKnown()).reason()).isEqualTo(Reason.MEMBER_UNHEALTHY);

    Look silent = healthy(3).alone(2).member(1, false).runs(1).window(1, 3).silent(1);
    assertThat(silent.growth(silent.knownNow()).reason()).isEqualTo(Reason.MEMBER_UNHEALTHY);

    Look all = healthy(3).restarted(1);
    assertThat(all.growth(all.knownNow()).message())
        .isEqualTo("Waiting for member demo-1: its etcd runs, but serves no clients yet");
  }

  @Test
  @DisplayName("a learner that had joined is run again where a rebuild had cut its pod off")
  void learnerThatWasCutOff() {
    Look look = healthy(3).but("2 alone; 1 a learner; pods 1 to 2");
    LastKnown joined = look.knownNow();
    look.down(1).window(2, 3);

    assertThat(inWords(look.growth(joined).action())).isEqualTo("resize [1, 3)");
    assertThat(look.growth(joined).message()).isEqualTo("Running learner demo-1 again");
  }

  @Test
  @DisplayName(
      "a learner that had joined and lost its volume is removed; one that is down is waited for")
  void learnerThatHadJoined() {
    Look look = healthy(3).but("2 alone; 1 a learner; pods 1 to 2");
    LastKnown joined = look.knownNow();
    assertThat(look.down(1).growth(joined).reason()).isEqualTo(Reason.MEMBER_UNHEALTHY);
    look.volume(1, "new");
    assertThat(inWords(look.growth(joined).action())).isEqualTo("remove " + Look.id(1));
  }

  @Test
  @DisplayName(
      "a learner that ran and never answered goes on with its claim, or is removed without")
  void learnerThatRan() {
    Look look =
        healthy(3)
            .but("2 alone; 1 a new learner; 1 admitted")
            .window(1, 3)
            .pod(1, true, false)
            .volume(1, "its");
    LastKnown ran = look.knownNow();
    assertThat(look.pod(1, false, false).growth(ran).reason()).isEqualTo(Reason.STARTING_LEARNER);
    assertThat(inWords(look.noPod(1).window(2, 3).growth(ran).action())).isEqualTo("resize [1, 3)");
    look.volume(1, "another");
    assertThat(inWords(look.growth(ran).action())).isEqualTo("remove " + Look.newId(1));
    assertThat(look.growth(ran).reason()).isEqualTo(Reason.MEMBER_REPLACED);
  }

  @Test
  @DisplayName("a member that serves over TLS keeps the host that it is listed under")
  void keepsItsHost() {
    URI listed = URI.create("http://demo-2.short:2380");
    Look look = healthy(3).member(2, false, listed).but("2 serves over TLS");

    assertThat(look.growth(look.lastKnown()).action())
        .isEqualTo(new Action.UpdatePeerUrl(Look.id(2), URI.create("https://demo-2.short:2380")));
  }

  @Test
  @DisplayName("the ticket names the one that joins, and all others by names that no pod has")
  void ticketNamesOne() {
    Look look = healthy(3).alone(2).newLearner(1);
    InitialCluster ticket =
        Seal.ticket(Look.newId(1), look.seen().etcd().linearizableMembers().value().orElseThrow());
    assertThat(ticket.state()).isEqualTo(InitialCluster.State.EXISTING);
    assertThat(ticket.members()).hasSize(2);
    assertThat(ticket.members().get(Look.name(1))).isEqualTo(look.goal().peerUrl(1));
    assertThat(ticket.members().values()).contains(look.goal().peerUrl(2));
    assertThat(
            ticket.members().keySet().stream().filter(n -> Look.CLUSTER.ordinalOf(n).isPresent()))
        .containsExactly(Look.name(1));
  }

  @Test
  @Tag("S03")
  @DisplayName("S03: before all members were healthy once, the membership is not sealed")
  void notSealedBeforeBootstrapped() {
    Look look = healthy(3).but("unsealed; 1 down");
    LastKnown known = look.lastKnown();
    NextStep step = look.growth(new LastKnown(false, known.clusterId(), known.members()));
    assertThat(step.action()).isEqualTo(Action.none());
    assertThat(step.reason()).isEqualTo(Reason.BOOTSTRAPPING);
  }

  @Test
  @DisplayName(
      "in a cluster that was made again over former volumes, a voter whose own was not among them"
          + " is replaced; one that may have data is waited for, and so is everybody at a first"
          + " start")
  void madeAgain() {
    LastKnown nothing = LastKnown.nothing();
    Look emptied = healthy(3).down(1).but("1 claim younger");

    assertThat(inWords(emptied.growth(nothing).action())).isEqualTo("remove " + Look.id(1));
    assertThat(healthy(3).down(1).growth(nothing).reason()).isEqualTo(Reason.BOOTSTRAPPING);
    Look first = healthy(3).down(1).but("1 claim younger").but("unsealed");
    assertThat(first.growth(nothing).reason()).isEqualTo(Reason.BOOTSTRAPPING);
    assertThat(emptied.growth(emptied.lastKnown()).reason()).isEqualTo(Reason.MEMBER_UNHEALTHY);
  }

  @Test
  @DisplayName("in a cluster that was taken over, a voter that does not answer is waited for")
  void takenOver() {
    Look allYounger = healthy(3).but("1 down; 0 1 2 claim younger");
    assertThat(allYounger.growth(LastKnown.nothing()).reason()).isEqualTo(Reason.BOOTSTRAPPING);
  }

  @Test
  @DisplayName(
      "in a cluster that was made again, a learner that takes long to start keeps its new volume")
  void learnerOfAClusterMadeAgain() {
    Look look =
        healthy(3).but("2 alone; 1 a new learner; 1 admitted").window(1, 3).pod(1, false, false);
    look.volume(1, "new").but("1 claim younger");
    LastKnown now = look.knownNow();
    LastKnown madeAgain = new LastKnown(false, now.clusterId(), now.members());
    assertThat(look.growth(madeAgain).reason()).isEqualTo(Reason.STARTING_LEARNER);
  }

  private static String inWords(Action action) {
    if (action instanceof Action.AddLearner add) {
      return "add " + add.peerUrl().getHost().split("\\.", 2)[0];
    } else if (action instanceof Action.Promote promote) {
      return "promote " + promote.learner();
    } else if (action instanceof Action.Remove remove) {
      return "remove " + remove.member();
    } else if (action instanceof Action.Resize resize) {
      return "resize " + resize.window();
    } else if (action instanceof Action.UpdatePeerUrl update) {
      return "list %s at %s".formatted(update.member(), update.peerUrl().getScheme());
    } else if (action instanceof Action.Disarm) {
      return "disarm";
    } else if (action instanceof Action.ClearAlarm clear) {
      return "clear " + clear.alarm();
    } else if (action instanceof Action.RestartPod restart) {
      return "restart " + restart.pod();
    } else if (action instanceof Action.DiscardVolume discard) {
      return "discard " + discard.member() + " " + discard.uid();
    } else if (action instanceof Action.WriteInitialCluster write) {
      InitialCluster content = write.content();
      return content.isSealed() ? "seal" : "ticket " + content.members().firstKey();
    }
    return action.equals(Action.none()) ? NOTHING : action.toString();
  }
}
