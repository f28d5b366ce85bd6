package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.internal.plan.SurvivorChoice;
import dev.requorum.core.internal.quorum.QuorumAssessor;
import dev.requorum.core.model.Answers;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Loss;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.ClusterId;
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

  private static final int SIZE = 7;
  private static final int SURVIVORS = 3;

  /** What may disqualify a voter that answers. */
  private enum Flaw {
    NONE,
    OTHER_CLUSTER,
    EMPTY,
    REPLACED_VOLUME,
    CORRUPT
  }

  private record Candidate(long term, long index, long revision, Flaw flaw) {}

  @Property(tries = 1000)
  @Tag("S12")
  @Label(
      "The survivor is the voter with the highest raft term, raft index and revision, and the"
          + " lowest ordinal among equals. It is never a member of another cluster, or one whose"
          + " data is empty, corrupt or on a new volume")
  void freshestQualifiedVoter(@ForAll("candidates") List<Candidate> candidates) {
    Look look = Look.healthy(SIZE).leaderless();
    IntStream.range(SURVIVORS, SIZE).forEach(look::gone);
    IntStream.range(0, SURVIVORS).forEach(one -> show(look, one, candidates.get(one)));

    Optional<Survivor> chosen =
        SurvivorChoice.choose(
            Look.CLUSTER,
            QuorumAssessor.assess(look.seen(), look.lastKnown()),
            look.lastKnown(),
            look.seen().workload());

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
    Arbitrary<Long> few = Arbitraries.longs().between(1, 3);
    Arbitrary<Flaw> flaws =
        Arbitraries.oneOf(Arbitraries.just(Flaw.NONE), Arbitraries.of(Flaw.class));
    return Combinators.combine(few, few, few, flaws).as(Candidate::new).list().ofSize(SURVIVORS);
  }

  private static void show(Look look, int ordinal, Candidate candidate) {
    look.answer(ordinal, Answers.freshness(candidate.term, candidate.index, candidate.revision));
    switch (candidate.flaw) {
      case NONE -> {}
      case OTHER_CLUSTER -> look.answer(ordinal, Answers.ofCluster(new ClusterId(0xbad)));
      case EMPTY -> look.answer(ordinal, Answers.freshness(candidate.term, 0, 0));
      case REPLACED_VOLUME -> look.volume(ordinal, "another-claim");
      case CORRUPT ->
          look.answer(
              ordinal,
              Answers.complaining(new Alarm(Look.id(ordinal), Alarm.Kind.CORRUPT).toString()));
    }
  }

  private static Optional<Integer> best(List<Candidate> candidates) {
    return candidates.stream()
        .filter(one -> one.flaw == Flaw.NONE)
        .max(Comparator.comparing(one -> 100 * one.term + 10 * one.index + one.revision))
        .map(candidates::indexOf);
  }
}
