package dev.requorum.core.sim;

import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Random numbers that can be copied: the copy draws what the original would. */
final class Chance implements RandomGenerator {

  private final Supplier<SplittableRandom> fromStart;
  private final SplittableRandom numbers;
  private int drawn;

  /** Each call of {@code fromStart} must give the same numbers. */
  Chance(Supplier<SplittableRandom> fromStart) {
    this.fromStart = fromStart;
    numbers = fromStart.get();
  }

  Chance copy() {
    Chance copy = new Chance(fromStart);
    while (copy.drawn < drawn) {
      copy.nextLong();
    }
    return copy;
  }

  @Override
  public int nextInt() {
    drawn++;
    return numbers.nextInt();
  }

  @Override
  public long nextLong() {
    drawn++;
    return numbers.nextLong();
  }
}
