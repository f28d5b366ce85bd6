package dev.requorum.e2e.hunt;

import com.google.common.base.Joiner;
import com.google.common.base.Stopwatch;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multimap;
import com.google.common.collect.MultimapBuilder;
import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.clients.Answer;
import dev.requorum.e2e.clients.Clients;
import dev.requorum.e2e.clients.Judge;
import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.Check;
import dev.requorum.e2e.fixture.FailureBundle;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.fabric8.controlplane.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One plan, played on a cluster that is made for it: clients write beside an application, faults
 * strike, the cluster recovers, and what is left is judged.
 */
final class Round {
  /** What a hunt checks besides what all rounds check. */
  interface Inspection {
    /** The cluster is healthy, and no fault has struck yet. */
    default void before(Arena arena, Clients clients) {}

    /** Each death of the operator gives the recovery more time. */
    default int deathsPlanned() {
      return 0;
    }

    /** What is wrong with a cluster that is healthy again, in sentences. */
    List<String> violations(Arena arena, Judge judge);
  }

  /** So many writes are acknowledged at least before the faults, and after them. */
  private static final int WRITES = 40;

  private final Arena arena;
  private final TestCluster cluster;
  private final Plan plan;
  private final Inspection further;
  private final Duration limit;
  private final Stopwatch stopwatch = Stopwatch.createStarted();
  private final List<String> journal = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private Clients clients;

  /** What ends the faults that last, by the step after which they are over. */
  private final Multimap<Integer, Runnable> ends =
      MultimapBuilder.treeKeys().arrayListValues().build();

  Round(Arena arena, Plan plan, Inspection further) {
    this.arena = arena;
    this.cluster = arena.cluster;
    this.plan = plan;
    this.further = further;
    // Generous: a rebuild takes about half a minute.
    this.limit = Duration.ofMinutes(6 + 2L * further.deathsPlanned());
  }

  /** Returns what is wrong, in sentences. */
  List<String> play() {
    System.out.println(plan);
    try {
      arena.applications.start(cluster, plan.fields());

      try (StatusWatch watch = new StatusWatch(cluster);
          Clients started = new Clients(cluster)) {
        clients = started;
        if (plan.logged()) {
          arena.log().begin(Duration.ofSeconds(1));
          arena.timelines.add(arena.log().timeline());
        }
        clients.awaitWrites(WRITES, cluster.members());
        further.before(arena, clients);
        strikeAll();
        judge(new Ending(arena, clients).await(limit), watch);
      }
    } catch (AssertionError | RuntimeException failure) {
      violations.add("did not end: " + failure);
    }
    if (!violations.isEmpty()) {
      keepBundle();
    }
    return violations;
  }

  private void judge(String ending, StatusWatch watch) {
    boolean healthy = ending.equals(Ending.HEALTHY);
    if (healthy && clients.areAtWork()) {
      clients.awaitWrites(WRITES, cluster.members());
      arena.applications.awaitWrites();
    }
    clients.close();
    Optional<Map<String, Answer.Entry>> store =
        healthy ? Optional.of(arena.store()) : Optional.empty();
    Application application = arena.applications.of(cluster);
    Judge judge =
        new Judge(
            clients.operations(),
            watch.losses(),
            store,
            loss -> application.revisionsAbove(loss.retained(), loss.committedAt()));
    violations.addAll(judge.violations());
    violations.addAll(watch.violations());
    violations.addAll(arena.applications.violations());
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
        if (step.moment() == Step.Moment.LOGGED_AGAIN) {
          awaitNextTimeline();
        }
        awaitMoment(step.moment(), Duration.ofSeconds(30));
        note("strikes: " + step);
        Strike strike = new Strike(arena, step.members());
        ends.put(Math.min(i + step.overlap(), Step.TO_THE_END), () -> end(step, strike));
        strike.begin(step.fault());
        Instant end = Instant.now().plusSeconds(step.seconds());
        cluster.await("the fault has lasted", () -> Instant.now().isAfter(end));
        clients.awaitRequests(step.requests());
        ends.removeAll(i).forEach(Runnable::run);
      }
      if (ends.containsKey(Step.TO_THE_END)) {
        awaitMoment(Step.Moment.SCALING_OUT, limit);
      }
    } finally {
      ends.values().forEach(Runnable::run);
    }
    note("all faults are over");
  }

  private void awaitNextTimeline() {
    awaitMoment(Step.Moment.SCALING_OUT, limit);
    ends.removeAll(Step.TO_THE_END).forEach(Runnable::run);
    arena.timelines.add(arena.log().awaitTimelineAfter(Iterables.getLast(arena.timelines)));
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
      case AT_ONCE, WRITTEN, LOGGED_AGAIN -> true;
      case DETECTING -> cluster.phase().equals("Detecting");
      case REBUILDING -> cluster.phase().equals("Rebuilding");
      case SCALING_OUT -> cluster.phase().equals("ScalingOut");
      case SEEN -> arena.lastKnown().stream().anyMatch(member -> member.revision >= written);
    };
  }

  private void end(Step step, Strike strike) {
    strike.end();
    note("is over: " + step.fault());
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
    bundle.write("operator.log", arena.operator::log);
    bundle.write("round.txt", () -> plan + "\n" + String.join("\n", journal));
    bundle.write("operations.txt", () -> Joiner.on('\n').join(clients.operations()));
    note("more is in " + plan.bundle());
  }
}
