package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.internal.plan.SurvivorChoice;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Loss;
import dev.requorum.ports.record.Survivor;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

@Label("The survivor")
class SurvivorProperties extends OperatedCluster {

  private static final String SOUND = "runs";

  /** A voter that answers, and what may disqualify it. */
  private record Candidate(int term, int index, int revision, String flaw) {}

  @Property(tries = 1000)
  @Tag("S12")
  @Label(
      "The survivor is the voter with the highest raft term, raft index and revision, and the"
          + " lowest ordinal among equals. It is never a member of another cluster, or one whose"
          + " data is empty or on a new volume. A voter that the alarm CORRUPT names comes last")
  void freshestQualifiedVoter(@ForAll("candidates") List<Candidate> candidates) {
    Look look = Look.of("7 voters; no leader; 3 4 5 6 gone");
    for (int ordinal = 0; ordinal < candidates.size(); ordinal++) {
      Candidate one = candidates.get(ordinal);
      look.but("%d at %d/%d/%d".formatted(ordinal, one.term, one.index, one.revision));
      look.but(ordinal + " " + one.flaw);
    }

    Optional<Survivor> chosen = SurvivorChoice.choose(look.situation());

    assertThat(chosen.map(Survivor::ordinal)).isEqualTo(best(candidates));
  }

  @Property(tries = 40)
  @Tag("S12")
  @Tag("S24")
  @Label(
      "Whichever voters are left, the cluster comes back from the one with the latest data,"
          + " complete and on the same claim (2 to 9 members, volumes lost or processes dead)")
  void anySurvivor(@ForAll("anySize") Loss loss) {
    given(loss);
    List<String> claims = IntStream.range(0, loss.size()).mapToObj(world::claimUid).toList();
    endsWellAfterAttempts(1);

    int chosen = survivor().ordinal();
    assertThat(chosen).isIn(loss.survivors()).matches(one -> !loss.behind().contains(one));
    assertThat(world.claimUid(chosen)).isEqualTo(claims.get(chosen));
    assertThat(world.revision()).contains(REVISION_AT_LOSS);
  }

  @Provide
  Arbitrary<List<Candidate>> candidates() {
    Arbitrary<Integer> few = Arbitraries.integers().between(1, 3);
    Arbitrary<String> flaws =
        Arbitraries.of("answers as of cluster 9", "at 3/0/0", "new volume", "is corrupt");
    return Combinators.combine(few, few, few, Arbitraries.oneOf(Arbitraries.just(SOUND), flaws))
        .as(Candidate::new)
        .list()
        .ofSize(3);
  }

  private static Optional<Integer> best(List<Candidate> candidates) {
    return best(candidates, SOUND).or(() -> best(candidates, "is corrupt"));
  }

  private static Optional<Integer> best(List<Candidate> candidates, String flaw) {
    return candidates.stream()
        .filter(one -> one.flaw.equals(flaw))
        .max(Comparator.comparing(one -> 100 * one.term + 10 * one.index + one.revision))
        .map(candidates::indexOf);
  }
}
