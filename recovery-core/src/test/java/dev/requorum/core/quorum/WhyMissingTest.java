package dev.requorum.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.requorum.core.Observation;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.record.Missing;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S01")
@Tag("S05")
@Tag("S26")
@DisplayName("S01, S05, S26: why a member does not answer, by Kubernetes' account")
class WhyMissingTest {

  @Table(
      """
      1 gone                                   | GONE        | was deleted
      1 down; 1 new volume                     | GONE        | created again, empty
      1 pod runs; 1 new volume                 | GONE        | created again, empty
      1 stranded                               | GONE        | pv-1 was on node node-1, which was deleted
      1 stranded; 1 node back                  | GONE        | no node in service can mount its volume pv-1
      1 down                                   | DOWN        | does not run
      1 down; 1 volume bound again             | DOWN        | does not run
      1 crashed once                           | DOWN        | CrashLoopBackOff
      1 no pod                                 | DOWN        | no pod
      1 pod runs; 1 pod ends                   | DOWN        | being deleted
      1 down; 1 node off                       | DOWN        | does not run
      1 down; 1 no node                        | DOWN        | its node node-1 was deleted; another can mount its volume
      1 stranded; 1 reach unknown              | DOWN        | it is unknown whether another can mount its volume: forbidden
      1 down; 1 volume NOT_FOUND               | DOWN        | pv-1
      1 in an empty zone                       | DOWN        | no node in service can mount its volume pv-1
      # the cause comes first, before Kubernetes' words for the pod
      1 crashed once; 1 because: invalid 8Gi   | DOWN        | its pod does not run (invalid 8Gi; CrashLoopBackOff)
      1 no pod; 1 because: exceeded quota      | DOWN        | it has a volume but no pod (exceeded quota)
      # if no volume of it was ever seen, any may be its own
      1 claim never seen; 1 down; 1 new volume | DOWN        | does not run
      1 claim never seen; 1 gone               | GONE        | was deleted
      # Ready when its node was deleted speaks for nobody
      1 pod Ready; 1 no node                   | DOWN        | its node node-1 was deleted
      1 unreachable                            | UNREACHABLE | node-1
      1 no pod; 1 node silent                  | UNREACHABLE | does not report
      1 gone; 1 node silent                    | UNREACHABLE | does not report
      1 no pod; 1 attached to node-0; 0 node silent | UNREACHABLE | node-0 does not report
      1 pod Ready                              | UNREACHABLE | Ready
      1 pod Ready; 1 no volume                 | UNREACHABLE | Ready
      1 pod Ready; 1 new volume                | UNREACHABLE | Ready
      1 pod runs                               | UNREACHABLE | container runs
      1 gone; PODS hidden                      | UNREACHABLE | PODS
      1 gone; VOLUMES hidden                   | UNREACHABLE | VOLUMES
      1 gone; NODES hidden                     | UNREACHABLE | NODES
      """)
  void account(Look look, Missing missing, String inWords) {
    assertThat(why(look).kind()).isEqualTo(missing);
    assertThat(why(look).detail()).contains(inWords);
  }

  @Table(
      """
      1 own volume         | DOWN        | true
      1 volume bound again | DOWN        | true
      1 claim never seen   | UNREACHABLE | false
      1 pod Ready          | UNREACHABLE | false
      1 node silent        | UNREACHABLE | false
      1 node off           | UNREACHABLE | false
      NODES hidden         | UNREACHABLE | false
      1 no node            | DOWN        | false
      1 new volume         | GONE        | false
      1 pod ends           | DOWN        | false
      # its answer is newer than what the kubelet has reported
      1 pod waits          | DOWN        | true
      """)
  @DisplayName("a voter that answers only its peers awaits a leader only if it runs with its data")
  void peersOnly(String given, Missing missing, boolean awaitsLeader) {
    WhyMissing why = why(Look.of("1 restarted; " + given));

    assertThat(why.kind()).isEqualTo(missing);
    assertThat(why.awaitsLeader()).isEqualTo(awaitsLeader);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "DOWN")
  @DisplayName("only who is down awaits a leader")
  void awaitsLeader(Missing other) {
    assertThatIllegalArgumentException().isThrownBy(() -> new WhyMissing(other, true, ""));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("a voter that both answers and is missing, or neither, is refused by its id")
  void inBetween(boolean both) {
    Optional<MemberStatus> status =
        Look.of(both ? "1 runs" : "1 gone").seen().etcd().status("demo-1");
    Optional<WhyMissing> why = status.map(any -> new WhyMissing(Missing.GONE, false, ""));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Voter(Look.id(1), "demo-1", status, why))
        .withMessageContaining("101");
  }

  private static WhyMissing why(Look look) {
    Observation seen = look.seen();
    boolean peersOnly = seen.etcd().peersOnly("demo-1").isPresent();
    return WhyMissing.of(
        "demo-1", look.lastKnown().member(Look.id(1)), seen.workload(), peersOnly, false);
  }
}
