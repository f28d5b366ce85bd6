package dev.requorum.e2e.hunt;

import com.google.common.util.concurrent.Futures;
import dev.requorum.e2e.scenario.LocalSite;
import dev.requorum.e2e.scenario.Site;
import dev.requorum.e2e.world.World;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Rounds in one local world, some of them at the same time, and what they found. */
final class Hunt {
  private final LocalSite site = LocalSite.in(World.shared());
  private final ExecutorService lanes;
  private final AtomicInteger rounds = new AtomicInteger();
  private final List<String> failures = new CopyOnWriteArrayList<>();

  Hunt(long atOnce) {
    // The threads of the lanes and of the world would keep the JVM alive.
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (main, e) -> {
              fail(e.toString());
              exit();
            });
    lanes = Executors.newFixedThreadPool(Math.toIntExact(atOnce));
  }

  /** An environment variable that must be a whole number, if it is set. */
  static Optional<Long> setting(String name) {
    Optional<String> value = Site.setting(name);
    if (value.isPresent() && !value.get().matches("[0-9]{1,18}")) {
      System.err.printf("%s must be a whole number such as 2, not '%s'%n", name, value.get());
      System.exit(2);
    }
    return value.map(Long::valueOf);
  }

  /** Plays one round, and says whether all was as it must be. */
  boolean play(Plan plan, Round.Inspection further) {
    rounds.incrementAndGet();
    try (Arena arena = Arena.open(site, plan)) {
      List<String> violations = new Round(arena, plan).play(further);
      violations.stream().findFirst().ifPresent(first -> fail(plan.name() + ", " + first));
      return violations.isEmpty();
    } catch (RuntimeException e) {
      fail(plan.name() + ", " + e);
      return false;
    }
  }

  /** Does something with each item when a lane is free, and returns the results. */
  <T, R> List<R> inLanes(List<T> items, Function<T, R> task) {
    var begun = items.stream().map(item -> lanes.submit(() -> task.apply(item))).toList();
    return begun.stream().map(Futures::getUnchecked).toList();
  }

  void fail(String what) {
    failures.add(what.lines().findFirst().orElse(""));
  }

  /** Ends the JVM, and the world with it: with 0 if nothing was found. */
  void exit() {
    failures.forEach(failure -> System.out.println("FAILED: " + failure));
    System.out.printf("%d rounds, %d failures%n", rounds.get(), failures.size());
    System.exit(failures.isEmpty() && rounds.get() > 0 ? 0 : 1);
  }
}
