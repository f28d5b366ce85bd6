package dev.requorum.core.internal.plan;

import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("S12")
@Tag("S26")
@DisplayName("S12, S26: the survivor among voters 0 and 3 of five, the others gone")
class SurvivorChoiceTest {

  @ParameterizedTest(name = "{0}: demo-{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          5 voters                                          | 0
          # raft term before raft index before revision
          5 voters; 3 at 3/50/41                            | 3
          5 voters; 3 at 3/51/39                            | 3
          5 voters; 3 at 4/49/39                            | 3
          # the fresher one has not the cluster's data
          5 voters; 3 at 3/60/60; 3 is corrupt              | 0
          5 voters; 3 at 3/60/60; 3 new volume              | 0
          5 voters; 3 at 3/60/60; 3 answers as of cluster 9 | 0
          5 voters; 0 at 9/0/0                              | 3
          # other alarms do not disqualify
          5 voters; 0 3 lists 1 as corrupt                  | 0
          5 voters; 0 has no space                          | 0
          # nobody
          5 voters; 0 3 down                                |
          5 voters; 0 at 9/0/0; 3 at 3/5/0                  |
          """)
  void choice(Look look, Integer ordinal) {
    look.leaderless().gone(1).gone(2).gone(4);
    Optional<Survivor> survivor =
        SurvivorChoice.choose(
            Look.CLUSTER, look.assess(), look.lastKnown(), look.seen().workload());
    assertThat(survivor.map(Survivor::ordinal)).isEqualTo(Optional.ofNullable(ordinal));
  }

  @Test
  @DisplayName(
      "equals: the lowest ordinal, whatever the member ids are; who runs elsewhere is none")
  void byOrdinal() {
    Look look =
        healthy(5)
            .leaderless()
            .volume(9, "any")
            .volume(9, claim -> with(claim, "member", "elsewhere"));
    List<Voter> voters =
        List.of(
            up(Look.id(3), Look.name(3), look),
            up(Look.newId(0), Look.name(0), look),
            up(Look.newId(9), "elsewhere", look));
    Assessment loss =
        new Assessment(Verdict.LOST, voters, Optional.empty(), Optional.empty(), "lost");
    Optional<Survivor> survivor =
        SurvivorChoice.choose(Look.CLUSTER, loss, LastKnown.nothing(), look.seen().workload());
    assertThat(survivor.map(Survivor::id)).contains(Look.newId(0));
  }

  private static Voter up(MemberId id, String name, Look look) {
    return Voter.up(id, name, look.seen().etcd().status(Look.name(3)).orElseThrow());
  }
}
