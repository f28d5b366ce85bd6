package dev.requorum.core.pace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.RecoveryEngine;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("Many losses at once")
class RebuildQueueProperties {

  private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");
  private static final int TURNS = 100;

  @Property(tries = 50)
  @Tag("O05")
  @Label(
      "Clusters that wait take the free places in the order of their losses, whichever asks first, and each gets one")
  void inOrder(
      @ForAll @IntRange(min = 1, max = 5) int places,
      @ForAll @IntRange(min = 1, max = 20) int waiting,
      @ForAll Random chance) {
    RebuildQueue queue = full(places);
    List<Integer> left = new ArrayList<>(IntStream.range(0, waiting).boxed().toList());
    List<List<Integer>> batches = new ArrayList<>();

    for (int second = 0; second <= 60 * waiting; second += 20) {
      Collections.shuffle(left, chance);
      List<Integer> begun = new ArrayList<>();
      for (int number : left) {
        queue = ask(queue, number, NOW.plusSeconds(second));
        if (queue.ahead(cluster(number)).isEmpty()) {
          begun.add(number);
        }
      }
      left.removeAll(begun);
      batches.add(begun.stream().sorted().toList());
    }

    assertThat(batches).allMatch(batch -> batch.size() <= places);
    assertThat(batches.stream().flatMap(List::stream)).hasSize(waiting).isSorted();
  }

  @Property(tries = 181)
  @Tag("O05")
  @Label("A step of a rebuild keeps its place for a minute at most, even if the clock is set back")
  void placesBecomeFree(@ForAll @IntRange(min = -90, max = 90) int secondsLater) {
    RebuildQueue queue = ask(full(1), 0, NOW.plusSeconds(secondsLater));

    assertThat(queue.ahead(cluster(0)).isPresent()).isEqualTo(Math.abs(secondsLater) < 60);
  }

  @Example
  @Tag("O05")
  @Label(
      "A cluster has its place from the end of its fence until it accepts writes or needs a human, and the next one is due then")
  void placeIsGivenBack() {
    Operator operator = afterLoss(Operator.ofSteady(3));
    List<Decision> all = Stream.generate(operator::step).limit(TURNS).map(Turn::decision).toList();
    Decision restoring = first(all, Reason.RESTORING);
    Instant now = restoring.next().ongoing().orElseThrow().progress().since();
    RebuildQueue fencing = after(RebuildQueue.empty(1), first(all, Reason.STOPPING), now);
    RebuildQueue taken = ask(after(fencing, restoring, now), 1, now);

    assertThat(ask(fencing, 1, now).ahead(cluster(1))).isEmpty();
    assertThat(taken.ahead(cluster(1))).hasValue(0);
    assertThat(taken.due()).isEmpty();
    assertThat(
            List.of(first(all, Reason.RECOVERY_SCALING_OUT), Copy.with(restoring, "blocked", true)))
        .allMatch(next -> after(taken, next, now).due().equals(Set.of(cluster(1))));
  }

  @Example
  @Tag("O05")
  @Label("A cluster that was deleted while it waited holds up no other after 30 s")
  void deleted() {
    RebuildQueue queue = ask(full(1), 0, NOW);

    assertThat(ask(queue, 1, NOW.plusSeconds(29)).ahead(cluster(1))).hasValue(1);
    assertThat(ask(queue, 1, NOW.plusSeconds(30)).ahead(cluster(1))).hasValue(0);
  }

  @Property(tries = 4)
  @Tag("O05")
  @Label(
      "A cluster without a place gets no restore pod, is not reported as blocked, and goes on as soon as it gets one")
  void leftAlone(@ForAll @IntRange(max = 3) int ahead) {
    Operator operator = afterLoss(Operator.ofSteady(3));
    Sandbox world = operator.world();
    Ports without = world.ports().pacedBy((cluster, lostAt) -> OptionalInt.of(ahead));
    Operator queued =
        new Operator(world, operator.policy(), new RecoveryEngine(without, TurnListener.none()));

    List<Turn> turns = Stream.generate(queued::step).limit(TURNS).toList();

    Turn last = turns.get(TURNS - 1);
    assertThat(turns)
        .map(Turn::decision)
        .noneMatch(one -> one.blocked() || one.action() instanceof Action.Restore);
    assertThat(last.decision().reason()).isEqualTo(Reason.WAITING_FOR_OTHER_REBUILDS);
    assertThat(last.decision().message()).endsWith("number %d in the queue".formatted(ahead + 1));
    assertThat(operator.step().decision().action()).isInstanceOf(Action.Restore.class);
    operator.untilPhase(Phase.COMPLETED);
    assertThat(world.record().attempts()).isOne();
  }

  @Property(tries = 119)
  @Tag("O05")
  @Label("A learner waits while another cluster is rebuilt, but for no longer than 30 s")
  void learnerGivesWay(@ForAll @IntRange(min = -59, max = 59) int secondsLater) {
    Instant later = NOW.plusSeconds(secondsLater);
    LearnerQueue learners = LearnerQueue.EMPTY.asking(cluster(0), NOW).asking(cluster(0), later);

    assertThat(learners.due(RebuildQueue.empty(1), later)).containsExactly(cluster(0));
    assertThat(learners.due(full(1), later).isEmpty()).isEqualTo(Math.abs(secondsLater) < 30);
  }

  @Example
  @Tag("O05")
  @Label("A cluster whose learner has to wait does not poll, and grows as soon as it may")
  void learnerIsPostponed() {
    Operator operator = Operator.ofSteady(1);
    Sandbox world = operator.world();
    RebuildPlaces busy =
        new RebuildPlaces() {
          @Override
          public OptionalInt take(ClusterRef cluster, Instant lostAt) {
            return OptionalInt.empty();
          }

          @Override
          public boolean mayAddLearner(ClusterRef cluster) {
            return false;
          }
        };
    var engine = new RecoveryEngine(world.ports().pacedBy(busy), TurnListener.none());
    world.askForSize(3);

    Decision waits = new Operator(world, operator.policy(), engine).step().decision();
    Decision adds = operator.step().decision();
    Decision starts = operator.step().decision();

    assertThat(waits.action()).isEqualTo(Action.none());
    assertThat(waits.recheckAfter()).isEqualTo(RebuildQueue.ASK_AGAIN);
    assertThat(adds.action()).isInstanceOf(Action.AddLearner.class);
    LearnerQueue asked = LearnerQueue.EMPTY.asking(cluster(0), NOW);
    RebuildQueue idle = RebuildQueue.empty(1);
    assertThat(asked.after(cluster(0), waits).due(idle, NOW)).containsExactly(cluster(0));
    assertThat(asked.after(cluster(0), starts).due(idle, NOW)).isEmpty();
  }

  @Example
  @Tag("O05")
  @Label("An operator that watches pods does not poll while the restore pod works")
  void awaitsWatch() {
    Duration seldom = Duration.ofMillis(1234);
    Operator polling = Operator.ofSteady(3);
    var policy = polling.policy().toBuilder().watchedPodInterval(seldom).build();
    Operator watching = afterLoss(new Operator(polling.world(), policy, polling.engine()));

    assertThat(Stream.generate(watching::step).limit(TURNS))
        .filteredOn(turn -> turn.decision().message().contains("to make directory"))
        .isNotEmpty()
        .allMatch(turn -> turn.recheckAfter().equals(seldom));
  }

  private static Decision first(List<Decision> all, Reason reason) {
    return all.stream().filter(one -> one.reason() == reason).findFirst().orElseThrow();
  }

  /** After a turn of the cluster with the number 0. */
  private static RebuildQueue after(RebuildQueue queue, Decision decision, Instant now) {
    return queue.after(cluster(0), decision, now);
  }

  private static Operator afterLoss(Operator operator) {
    Loss.TWO_VOLUMES.hit(operator.world());
    return operator;
  }

  /** Clusters with negative numbers have taken all places. */
  private static RebuildQueue full(int places) {
    RebuildQueue queue = RebuildQueue.empty(places);
    for (int place = 1; place <= places; place++) {
      queue = ask(queue, -place, NOW);
    }
    return queue;
  }

  /** A cluster with a higher number has lost its quorum later. */
  private static RebuildQueue ask(RebuildQueue queue, int number, Instant now) {
    return queue.asking(cluster(number), NOW.minusSeconds(100 - number), now);
  }

  private static ClusterRef cluster(int number) {
    return new ClusterRef("etcd", "cluster" + number);
  }
}
