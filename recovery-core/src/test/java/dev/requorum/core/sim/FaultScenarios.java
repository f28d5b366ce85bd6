package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import dev.requorum.ports.record.Step;
import java.util.List;
import java.util.stream.IntStream;

/** Sequences that real clusters go through, and that chance alone would hardly put together. */
record FaultScenarios(StoryBuilder story) {

  void play() {
    switch (story.below(11)) {
      case 0 -> behind();
      case 1 -> halves();
      case 2 -> apart();
      case 3 -> silent();
      case 4 -> stuck();
      case 5 -> silenced();
      case 6 -> moved();
      case 7 -> zones();
      case 8 -> refused();
      case 9 -> hasty();
      default -> replacement();
    }
  }

  /** A member misses writes; the others are lost while it does; then everybody reaches it again. */
  private void behind() {
    int stale = story.onceIn(2) ? 0 : story.member();
    story.event(story.onceIn(2) ? Kind.PARTITION : Kind.SPLIT, 1 << stale);
    story.turns(5 + story.below(15), 3);
    story.draw(story.fewest(), List.of(stale)).forEach(story::harm);
    story.event(Kind.HEAL_ALL);
    story.turns(30 + story.below(20), 3);
  }

  /** Operators are on the side of a minority, and Kubernetes does not tell them all. */
  private void halves() {
    List<Integer> minority = story.draw(story.setup().size() / 2, List.of(story.member()));
    story.event(
        Kind.SPLIT,
        Network.set(minority) | 1 << story.setup().place(0) | 1 << story.setup().place(1));
    if (story.onceIn(2)) {
      story.event(Kind.HIDE, 2 + story.below(2)); // Volumes or nodes.
    }
    story.turns(35 + story.below(10), 2);
    story.event(Kind.SHOW);
  }

  /** No member reaches another one, and operators reach one of them. */
  private void apart() {
    story.everybody().forEach(one -> story.event(Kind.SPLIT, 1 << one));
    int seen = story.member();
    story.event(Kind.HEAL, seen, story.setup().place(0), 0);
    story.event(Kind.HEAL, seen, story.setup().place(1), 0);
    story.turns(30 + story.below(10), 2);
  }

  /** A majority's nodes fall silent, and somebody deletes the pods that were on them. */
  private void silent() {
    List<Integer> victims = story.victims();
    int side = story.onceIn(3) ? 1 << story.setup().place(1) : 0;
    story.event(Kind.PARTITION, Network.set(victims) | side);
    story.turns(10, 0);
    for (int victim : victims) {
      story.event(story.oneOf(Kind.DELETE_POD, Kind.FORCE_DELETE_POD, Kind.LOSE_VOLUME), victim);
      story.turns(story.below(2), 0);
    }
    story.turns(35 + story.below(10), 2);
  }

  /** The same before Kubernetes has noticed the silence, and with a short grace period. */
  private void hasty() {
    List<Integer> victims = story.victims();
    story.event(Kind.GRACE, 1 + story.below(5));
    story.event(Kind.ISOLATE, Network.set(victims));
    victims.forEach(victim -> story.event(Kind.DRAIN, story.machine(victim)));
    story.each(Kind.LOSE_VOLUME, victims);
    story.turns(35 + story.below(10), 2);
  }

  /** Nodes fall silent when a rebuild has just begun, and somebody deletes the pods on them. */
  private void silenced() {
    List<Integer> victims = story.victims();
    story.each(Kind.BREAK, victims);
    story.until(Step.FENCE, 45);
    story.event(Kind.PARTITION, Network.set(victims));
    story.turns(10, 0);
    story.each(Kind.FORCE_DELETE_POD, victims);
    story.turns(35 + story.below(10), 2);
  }

  /** Members move to other machines, which fall silent; then somebody deletes their pods. */
  private void moved() {
    List<Integer> victims = story.victims();
    victims.forEach(victim -> story.event(Kind.DRAIN, story.machine(victim)));
    pause(4 + story.below(6));
    story.event(Kind.ISOLATE, Network.set(victims));
    pause(10);
    story.each(Kind.FORCE_DELETE_POD, victims);
    story.turns(35 + story.below(10), 2);
  }

  /** All zones but one lose their nodes. Others come there, and find the disks or not. */
  private void zones() {
    int whole = story.below(Machine.ZONES);
    List<Integer> machines =
        IntStream.range(0, story.setup().nodes())
            .filter(machine -> machine % Machine.ZONES != whole)
            .boxed()
            .toList();
    story.each(Kind.DELETE_NODE, machines);
    story.turns(story.below(40), 2);
    if (story.onceIn(4)) {
      story.event(Kind.LOSE_ZONE, whole + 1);
    }
    story.each(Kind.POWER_ON, machines);
    story.turns(20 + story.below(20), 2);
  }

  /** New pods are refused since before a loss, or since a step of the rebuild. */
  private void refused() {
    boolean late = story.onceIn(2);
    if (!late) {
      story.event(Kind.REFUSE_PODS);
    }
    story.victims().forEach(victim -> story.event(Kind.LOSE_VOLUME, victim));
    if (late) {
      story.event(Kind.UNTIL, 0, story.below(Step.values().length), 45);
      story.event(Kind.REFUSE_PODS);
    }
    story.turns(30 + story.below(20), 2);
    story.event(Kind.ACCEPT_PODS);
    story.turns(20 + story.below(20), 2);
  }

  /** Operators may be looking meanwhile, or not. */
  private void pause(int seconds) {
    if (story.onceIn(2)) {
      story.event(Kind.WAIT, seconds);
    } else {
      story.turns(seconds, 0);
    }
  }

  /** Processes stand still; their pods are deleted, and do not end; after a while they go on. */
  private void stuck() {
    List<Integer> victims = story.victims();
    for (int victim : victims) {
      story.event(Kind.HANG, victim);
      story.event(Kind.STUCK, victim);
      story.event(Kind.DELETE_POD, victim);
    }
    story.turns(30 + story.below(15), 2);
    story.each(Kind.WAKE, victims);
    story.turns(story.below(10), 5);
    story.each(Kind.FREE, victims);
  }

  /** A member is replaced and catches up slowly; meanwhile the others' quorum is lost. */
  private void replacement() {
    int replaced = story.member();
    story.event(Kind.SLOW, replaced);
    story.event(Kind.LOSE_VOLUME, replaced);
    story.turns(8 + story.below(15), 3);
    story.draw(story.setup().size() / 2, List.of(replaced)).forEach(story::harm);
    story.turns(30 + story.below(20), 5);
  }

  /**
   * An operator stands still before it gives a ticket, while the other one promotes that learner.
   */
  void lateTicket() {
    int replaced = story.member();
    story.event(Kind.LOSE_VOLUME, replaced);
    story.event(Kind.UNTIL_LEARNER);
    story
        .events()
        .add(
            Interruption.otherTurns(
                0,
                Event.pick(Interruption.Point.values(), story.below(5)),
                story.onceIn(2),
                10 + story.below(30)));
    story.event(Kind.TURN);
    story.event(Kind.LOSE_VOLUME, replaced);
    story.event(Kind.WAIT, story.below(10));
    story.turns(20 + story.below(20), 2);
  }

  /** Operators are let come to some step, and then something happens in this very moment. */
  void ambush() {
    int operator = story.operator();
    story.event(Kind.UNTIL, operator, story.below(Step.values().length + 1), 45);
    int m = story.member();
    switch (story.below(10)) {
      case 0, 1 -> story.event(Kind.CUT, m, Network.API, 0);
      case 2 -> story.event(Kind.PARTITION, 1 << m);
      case 3 -> story.event(Kind.STUCK, m);
      case 4 -> story.event(Kind.POWER_OFF, story.machine(m));
      case 5, 6, 7 -> overtaken(operator);
      case 8 -> story.event(story.onceIn(2) ? Kind.HEAL_ALL : Kind.POWER_ON, m);
      default -> story.harm(m);
    }
    story.turns(5 + story.below(25), 5);
  }

  /** It looks, or decides, or acts, and the other operator is far ahead before it goes on. */
  private void overtaken(int operator) {
    int call = 1 + story.below(4);
    int turns = story.below(12);
    int how = 2 * List.of(Interruption.How.values()).indexOf(Interruption.How.OTHER_TURNS);
    story.event(Kind.INTERRUPT, operator, call, how + story.below(2) + 16 * turns);
  }
}
