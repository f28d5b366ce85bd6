package dev.requorum.e2e.hunt;

import com.google.common.base.Joiner;
import com.google.common.base.Stopwatch;
import dev.requorum.e2e.clients.Answer;
import dev.requorum.e2e.clients.Clients;
import dev.requorum.e2e.clients.Judge;
import dev.requorum.e2e.scenario.Baseline;
import dev.requorum.e2e.scenario.Check;
import dev.requorum.e2e.scenario.FailureBundle;
import dev.requorum.e2e.scenario.TestCluster;
import dev.requorum.e2e.world.WorldException;
import dev.requorum.fabric8.controlplane.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One plan, played on a cluster that is made for it: clients write, faults strike, the cluster
 * recovers, and what is left is judged.
 */
final class Round {
  /** What a hunt checks besides what all rounds check. */
  interface Inspection {
    /** The cluster is healthy, and no fault has struck yet. */
    default void before(Arena arena) {}

    /** What is wrong with a cluster that is healthy again, in sentences. */
    List<String> violations(Arena arena, Judge judge);
  }

  /** So many writes are acknowledged at least before the faults, and after them. */
  private static final int WRITES = 40;

  private record Lasting(Fault fault, int lastStep, Strike strike) {}

  private final Arena arena;
  private final TestCluster cluster;
  private final Plan plan;
  private final Stopwatch stopwatch = Stopwatch.createStarted();
  private final List<String> journal = new ArrayList<>();
  private final List<Lasting> lasting = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private Clients clients;

  Round(Arena arena, Plan plan) {
    this.arena = arena;
    this.cluster = arena.cluster();
    this.plan = plan;
  }

  /** Returns what is wrong, in sentences. */
  List<String> play(Inspection further) {
    System.out.println(plan);
    try {
      cluster.start(plan.fields());
      try (StatusWatch watch = new StatusWatch(cluster);
          Clients started = new Clients(cluster)) {
        clients = started;
        clients.awaitWrites(WRITES, cluster.members());
        if (plan.quiet()) {
          clients.stop();
        }
        further.before(arena);
        strikeAll();
        judge(new Ending(arena, clients).await(plan.limit()), watch, further);
      }
    } catch (AssertionError | RuntimeException failure) {
      violations.add("did not end: " + failure);
    }
    if (!violations.isEmpty()) {
      keepBundle();
    }
    return violations;
  }

  private void judge(String ending, StatusWatch watch, Inspection further) {
    boolean healthy = ending.equals(Ending.HEALTHY);
    if (healthy && !plan.quiet()) {
      clients.awaitWrites(WRITES, cluster.members());
    }
    clients.stop();
    Optional<Map<String, Answer.Entry>> store =
        healthy ? Optional.of(arena.store()) : Optional.empty();
    Judge judge = new Judge(clients.operations(), watch.losses(), store);
    violations.addAll(judge.violations());
    violations.addAll(watch.violations());
    if (healthy) {
      violations.addAll(Check.failures(Baseline.healthy(cluster)));
      violations.addAll(further.violations(arena, judge));
    }
    note("%s, %d attempts, %s".formatted(ending, cluster.attempts(), judge));
  }

  private void strikeAll() {
    try {
      for (int i = 0; i < plan.steps().size(); i++) {
        Step step = plan.steps().get(i);
        awaitMoment(step.moment(), Duration.ofSeconds(30));
        strike(step, i + step.overlap());
        Instant end = Instant.now().plus(step.linger());
        cluster.await("the fault has lasted", () -> Instant.now().isAfter(end));
        clients.awaitRequests(step.requests());
        endFaults(i);
      }
      awaitMoment(plan.end(), plan.limit());
    } finally {
      endFaults(Integer.MAX_VALUE);
    }
    note("all faults are over");
  }

  private void awaitMoment(Step.Moment moment, Duration limit) {
    try {
      if (moment == Step.Moment.WRITTEN || moment == Step.Moment.SEEN) {
        clients.awaitWrites(WRITES / 2, cluster.members());
      }
      long written = clients.lastAcknowledged().answer().orElseThrow().revision();
      Await.until(moment.name(), limit, () -> hasCome(moment, written), cluster::phase);
    } catch (AssertionError passed) {
      note("not %s within %s; going on".formatted(moment, limit));
    }
  }

  private boolean hasCome(Step.Moment moment, long written) {
    return switch (moment) {
      case AT_ONCE, WRITTEN -> true;
      case DETECTING -> cluster.phase().equals("Detecting");
      case REBUILDING -> cluster.phase().equals("Rebuilding");
      case SCALING_OUT -> cluster.phase().equals("ScalingOut");
      case SEEN -> arena.lastKnown().stream().anyMatch(member -> member.revision >= written);
    };
  }

  private void strike(Step step, int lastStep) {
    note("strikes: " + step);
    Strike strike = new Strike(arena, step.members());
    lasting.add(new Lasting(step.fault(), lastStep, strike));
    try {
      step.fault().effect.accept(strike);
    } catch (WorldException nothingThere) {
      note("there was nothing to strike: " + nothingThere.getMessage());
    }
  }

  private void endFaults(int step) {
    for (Lasting over : lasting.stream().filter(fault -> fault.lastStep() <= step).toList()) {
      lasting.remove(over);
      over.strike().end();
      note("is over: " + over.fault());
    }
  }

  private void note(String what) {
    String line = "%6.1f s  %s".formatted(stopwatch.elapsed().toMillis() / 1e3, what);
    journal.add(line);
    System.out.println(plan.name() + line.lines().findFirst().orElse(""));
  }

  private void keepBundle() {
    violations.forEach(violation -> note("VIOLATION " + violation));
    FailureBundle bundle = new FailureBundle(plan.bundle());
    bundle.collect(cluster.site(), cluster.namespace());
    bundle.write("operator.log", arena.surroundings().operator()::log);
    bundle.write("round.txt", () -> plan + "\n" + String.join("\n", journal));
    bundle.write("operations.txt", () -> Joiner.on('\n').join(clients.operations()));
    note("more is in " + plan.bundle());
  }
}
