package dev.requorum.e2e.hunt;

import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.world.World;
import dev.requorum.e2e.world.WorldPod;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** {@code make chaos}: random faults for {@code $MINUTES}, or those of {@code $SEED}. */
public final class Chaos {
  private Chaos() {}

  public static void main(String[] args) {
    Optional<Long> seed = Program.number("SEED", 0, Long.MAX_VALUE);
    Duration time = Duration.ofMinutes(Program.number("MINUTES", 0, 99_999).orElse(10L));
    Map<Fault, String> leftOut = new EnumMap<>(Fault.class);
    if (!WorldPod.canSlowLink()) {
      leftOut.put(Fault.SLOW_LINES, "the kernel or tc (iproute2) has no token bucket filter");
    }
    if (!WorldPod.canSlowDisk()) {
      leftOut.put(Fault.SLOW_DISKS, "there is no strace, or it may not attach itself to a process");
    }
    leftOut.forEach((fault, why) -> System.out.printf("left out: %s, %s%n", fault, why));
    Hunt hunt = new Hunt(World.shared(), 1);
    Instant end = Instant.now().plus(time);
    do {
      long next = seed.orElseGet(() -> new Random().nextLong(Integer.MAX_VALUE));
      hunt.play(Plan.chaos(next, leftOut.keySet()), (arena, judge) -> List.of());
    } while (seed.isEmpty() && Instant.now().isBefore(end));
    hunt.exit();
  }
}
