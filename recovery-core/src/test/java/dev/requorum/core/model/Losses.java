package dev.requorum.core.model;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Losses of a majority with at least one survivor. */
public final class Losses {

  private Losses() {}

  /** For each survivor: the other two lose their volumes, or they crash. */
  public static List<Loss> ofTwoOutOfThree() {
    Set<Integer> none = Set.of();
    return Stream.of(Set.of(1, 2), Set.of(0, 2), Set.of(0, 1))
        .flatMap(two -> Stream.of(new Loss(3, two, none, none), new Loss(3, none, two, none)))
        .toList();
  }

  public static Arbitrary<Loss> ofSize(int size) {
    Arbitrary<List<Integer>> order = Arbitraries.shuffle(IntStream.range(0, size).boxed().toList());
    Arbitrary<Integer> lost = Arbitraries.integers().between(size - size / 2, size - 1);
    Arbitrary<Integer> gone = Arbitraries.integers().between(0, size);
    return Combinators.combine(order, lost, gone, Arbitraries.of(true, false)).as(Losses::of);
  }

  private static Loss of(List<Integer> order, int lost, int goneAtMost, boolean oneIsBehind) {
    int gone = Math.min(lost, goneAtMost);
    return new Loss(
        order.size(),
        Set.copyOf(order.subList(0, gone)),
        Set.copyOf(order.subList(gone, lost)),
        oneIsBehind && order.size() - lost > 1 ? Set.of(order.get(lost)) : Set.of());
  }
}
