package dev.requorum.e2e.hunt;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * {@code make chaos}: random faults on real etcd for {@code $MINUTES}, or those of {@code $SEED}.
 */
public final class Chaos {
  private Chaos() {}

  public static void main(String[] args) {
    Optional<Long> seed = Hunt.setting("SEED");
    Duration time = Duration.ofMinutes(Hunt.setting("MINUTES").orElse(10L));
    List<Fault> leftOut = Stream.of(Fault.values()).filter(f -> f.missing().isPresent()).toList();
    leftOut.forEach(f -> System.out.printf("left out: %s, %s%n", f, f.missing().orElse("")));
    Hunt hunt = new Hunt(1);
    Instant end = Instant.now().plus(time);
    do {
      long next = seed.orElseGet(() -> new Random().nextLong(Integer.MAX_VALUE));
      hunt.play(Plan.chaos(next).without(leftOut), (arena, judge) -> List.of());
    } while (seed.isEmpty() && Instant.now().isBefore(end));
    hunt.exit();
  }
}
