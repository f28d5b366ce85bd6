package dev.requorum.e2e.hunt;

import com.google.common.util.concurrent.Futures;
import dev.requorum.e2e.fixture.LocalSite;
import dev.requorum.e2e.world.World;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Rounds in one local world, some of them at the same time, and what they found. */
final class Hunt {
  final LocalSite site;
  private final ExecutorService lanes;
  private final AtomicInteger rounds = new AtomicInteger();
  private final List<String> failures = new CopyOnWriteArrayList<>();

  Hunt(World world, int atOnce) {
    site = LocalSite.in(world);
    // The threads of the lanes and of the world would keep the JVM alive.
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (main, e) -> {
              fail(e.toString());
              exit();
            });
    lanes = Executors.newFixedThreadPool(atOnce);
  }

  /** Plays one round, and says whether all was as it must be. */
  boolean play(Plan plan, Round.Inspection further) {
    rounds.incrementAndGet();
    try (Arena arena = new Arena(site, plan)) {
      List<String> violations = new Round(arena, plan, further).play();
      violations.stream().findFirst().ifPresent(first -> fail(plan.name() + ", " + first));
      return violations.isEmpty();
    } catch (RuntimeException e) {
      fail(plan.name() + ", " + e);
      return false;
    }
  }

  /** Does something with each item when a lane is free, and returns the results. */
  <T, R> List<R> inLanes(Collection<T> items, Function<T, R> task) {
    var begun = items.stream().map(item -> lanes.submit(() -> task.apply(item))).toList();
    return begun.stream().map(Futures::getUnchecked).toList();
  }

  void fail(String what) {
    failures.add(what.lines().findFirst().orElse(""));
  }

  void exit() {
    exit(rounds.get(), "rounds");
  }

  /** Ends the JVM, and the world with it: with 0 if something was played and nothing was found. */
  void exit(int played, String what) {
    failures.forEach(failure -> System.out.println("FAILED: " + failure));
    System.out.printf("%d %s, %d failures%n", played, what, failures.size());
    System.exit(failures.isEmpty() && played > 0 ? 0 : 1);
  }
}
