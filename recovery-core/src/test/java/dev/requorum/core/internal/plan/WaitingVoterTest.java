package dev.requorum.core.internal.plan;

import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.core.model.Look.name;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S12")
@Tag("S26")
@DisplayName("S12, S26: the survivor where no voter answers, for it was restarted without a quorum")
class WaitingVoterTest {

  @Test
  @DisplayName("so is one whose volume was brought back with a new claim")
  void broughtBack() {
    Look look = healthy(3).but("0 1 gone; 2 restarted; 2 volume bound again").leaderless();
    assertThat(choose(look, look.lastKnown()).map(Survivor::ordinal)).contains(2);
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "3 voters; 0 gone; 1 2 restarted",
        "3 voters; 0 gone; 1 down; 2 restarted",
        "3 voters; 0 gone; 1 unreachable; 2 restarted",
        "3 voters; 0 1 gone; 2 restarted; 2 new volume",
        "3 voters; 0 1 gone; 2 restarted on other data",
        "1 voter; 0 restarted",
        // A former member still answers, and speaks of other voters than the recorded ones.
        "4 voters; 0 1 gone; 2 restarted; 3 not a member; 3 at 3/50/40"
      })
  @DisplayName("nobody is chosen where another one may have more, or it has not its data")
  void nobody(Look look) {
    assertThat(choose(look.leaderless(), look.lastKnown())).isEmpty();
  }

  @Test
  @DisplayName("a learner neither stands in the way nor is chosen")
  void learners() {
    Look look = healthy(3).member(3, true).runs(3);
    LastKnown known = look.knownNow();
    look.gone(0).gone(1).restarted(2).restarted(3).leaderless();
    assertThat(choose(look, known).map(Survivor::ordinal)).contains(2);
    look.gone(2);
    assertThat(choose(look, known)).isEmpty();
  }

  @Test
  @DisplayName("a voter that was never seen with data is not chosen")
  void neverSeen() {
    Look look = healthy(3).gone(0).gone(1).restarted(2).leaderless();
    List<KnownMember> unseen =
        look.lastKnown().members().stream().map(member -> member.at(0)).toList();
    assertThat(choose(look, look.lastKnown().withMembers(unseen))).isEmpty();
  }

  @Test
  @DisplayName("it is said who waits, and what a human can do")
  void inWords() {
    assertThat(whyNone(healthy(3).gone(0).restarted(1).restarted(2)))
        .startsWith("demo-1, demo-2 cannot tell")
        .contains("Start more members");
    assertThat(whyNone(healthy(3).gone(0).gone(1).down(2)))
        .startsWith("No member that answers has the cluster's data");
  }

  private static String whyNone(Look look) {
    return SurvivorChoice.whyNone(look.leaderless().assess(look.lastKnown()));
  }

  private static Optional<Survivor> choose(Look look, LastKnown known) {
    return SurvivorChoice.choose(Look.CLUSTER, look.assess(known), known, look.seen().workload());
  }
}
