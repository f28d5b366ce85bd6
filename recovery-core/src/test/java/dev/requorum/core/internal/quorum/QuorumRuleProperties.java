package dev.requorum.core.internal.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.quorum.CanVote;
import dev.requorum.core.quorum.Verdict;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("The quorum")
class QuorumRuleProperties {

  private static final int LARGEST = 7;

  /** What one voter may look like. */
  private enum Sight {
    FOLLOWS_LEADER,
    LEADERLESS,
    GONE,
    DOWN,
    UNREACHABLE
  }

  @Example
  @Tag("S01")
  @Label(
      "A majority is impossible if no possible state of the unknown voters gives one, and only then"
          + " (compared with brute force, up to 7 voters)")
  void majorityImpossible() {
    forEachAssignment(
        CanVote.values(),
        LARGEST,
        healths ->
            assertThat(QuorumRule.majorityImpossible(healths))
                .as("%s", healths)
                .isEqualTo(
                    !anySubsetIsMajority(
                        indexesOf(healths, CanVote.YES, CanVote.PERHAPS), healths.size())));
  }

  @Example
  @Tag("S01")
  @Label(
      "A majority is certain if every possible state of the unknown voters gives one, and only then"
          + " (compared with brute force, up to 7 voters)")
  void majorityUp() {
    forEachAssignment(
        CanVote.values(),
        LARGEST,
        healths ->
            assertThat(QuorumRule.majorityUp(healths))
                .as("%s", healths)
                .isEqualTo(isMajority(indexesOf(healths, CanVote.YES), healths.size())));
  }

  @Example
  @Tag("S01")
  @Tag("S05")
  @Label(
      "The verdict on the quorum is the same as by brute force, for all combinations of voters that follow the leader, know no leader, are gone, down or unreachable (up to 7 voters)")
  void verdict() {
    forEachAssignment(Sight.values(), LARGEST - 1, QuorumRuleProperties::compareVerdicts);
    forEachAssignment(
        EnumSet.complementOf(EnumSet.of(Sight.DOWN)).toArray(Sight[]::new),
        LARGEST,
        QuorumRuleProperties::compareVerdicts);
  }

  @Property
  @Tag("S01")
  @Label("Two majorities of the same voters always have a voter in common (1 to 9 voters)")
  void majoritiesOverlap(@ForAll @IntRange(min = 1, max = 9) int voters) {
    assertThat(2 * QuorumRule.majority(voters)).isGreaterThan(voters);
    assertThat(2 * (QuorumRule.majority(voters) - 1)).isLessThanOrEqualTo(voters);
  }

  @Property
  @Tag("S06")
  @Label(
      "Half of the known voters may be a majority, because a removal or a promotion can go unseen (1 to 9 voters)")
  void unseenChange(@ForAll @IntRange(min = 1, max = 9) int voters) {
    for (int some = 0; some <= voters; some++) {
      boolean afterRemoval = some > 0 && some > voters - some - 1;
      boolean withPromotedLearner = some + 1 > voters - some;

      assertThat(QuorumRule.mayBeMajority(some, voters))
          .isEqualTo(afterRemoval)
          .isEqualTo(withPromotedLearner);
    }
  }

  private static void compareVerdicts(List<Sight> sights) {
    Look look = Look.of(sights.size() + " voters; no leader");
    for (int ordinal = 0; ordinal < sights.size(); ordinal++) {
      String phrase =
          switch (sights.get(ordinal)) {
            case FOLLOWS_LEADER -> "follows " + sights.indexOf(Sight.FOLLOWS_LEADER);
            case LEADERLESS -> "knows no leader";
            case GONE -> "gone";
            case DOWN -> "down";
            case UNREACHABLE -> "unreachable";
          };
      look.but(ordinal + " " + phrase);
    }
    assertThat(look.assess().verdict()).as("%s", sights).isEqualTo(bruteForceVerdict(sights));
  }

  private static Verdict bruteForceVerdict(List<Sight> sights) {
    if (isMajority(indexesOf(sights, Sight.FOLLOWS_LEADER), sights.size())) {
      return Verdict.QUORATE;
    }
    List<Integer> alive =
        indexesOf(sights, Sight.FOLLOWS_LEADER, Sight.LEADERLESS, Sight.UNREACHABLE);
    return anySubsetIsMajority(alive, sights.size()) ? Verdict.UNDETERMINED : Verdict.LOST;
  }

  private static boolean anySubsetIsMajority(List<Integer> alive, int voters) {
    return subsets(alive).stream().anyMatch(set -> isMajority(set, voters));
  }

  /** Slow and plain: more members inside than outside. */
  private static boolean isMajority(List<Integer> set, int voters) {
    return set.size() > IntStream.range(0, voters).filter(one -> !set.contains(one)).count();
  }

  private static List<Integer> indexesOf(List<?> list, Object... wanted) {
    return IntStream.range(0, list.size())
        .filter(i -> List.of(wanted).contains(list.get(i)))
        .boxed()
        .toList();
  }

  private static List<List<Integer>> subsets(List<Integer> all) {
    List<List<Integer>> subsets = new ArrayList<>(List.of(List.of()));
    for (Integer one : all) {
      for (List<Integer> without : List.copyOf(subsets)) {
        List<Integer> with = new ArrayList<>(without);
        with.add(one);
        subsets.add(with);
      }
    }
    return subsets;
  }

  private static <T> void forEachAssignment(T[] values, int largest, Consumer<List<T>> check) {
    List<List<T>> assignments = List.of(List.of());
    for (int voters = 1; voters <= largest; voters++) {
      assignments =
          assignments.stream()
              .flatMap(
                  fewer ->
                      Stream.of(values)
                          .map(value -> Stream.concat(fewer.stream(), Stream.of(value)).toList()))
              .toList();
      assignments.forEach(check);
    }
  }
}
