package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import dev.requorum.ports.record.Step;
import java.util.List;
import java.util.stream.IntStream;

/** Sequences that real clusters go through, and that chance alone would hardly put together. */
record Scenes(Draft draft, Blows blows) {

  void play() {
    switch (draft.below(10)) {
      case 0 -> behind();
      case 1 -> halves();
      case 2 -> apart();
      case 3 -> silent();
      case 4 -> stuck();
      case 5 -> silenced();
      case 6 -> moved();
      case 7 -> zones();
      case 8 -> refused();
      default -> replacement();
    }
  }

  /** A member misses writes; the others are lost while it does; then everybody reaches it again. */
  private void behind() {
    int stale = draft.onceIn(2) ? 0 : draft.member();
    draft.event(draft.onceIn(2) ? Kind.PARTITION : Kind.SPLIT, 1 << stale);
    draft.turns(5 + draft.below(15), 3);
    draft.draw(draft.fewest(), List.of(stale)).forEach(blows::harm);
    draft.event(Kind.HEAL_ALL);
    draft.turns(30 + draft.below(20), 3);
  }

  /** Operators are on the side of a minority, and Kubernetes does not tell them all. */
  private void halves() {
    List<Integer> minority = draft.draw(draft.setup().size() / 2, List.of(draft.member()));
    draft.event(
        Kind.SPLIT, Net.set(minority) | 1 << draft.setup().place(0) | 1 << draft.setup().place(1));
    if (draft.onceIn(2)) {
      draft.event(Kind.HIDE, 2 + draft.below(2)); // Volumes or nodes.
    }
    draft.turns(35 + draft.below(10), 2);
    draft.event(Kind.SHOW);
  }

  /** No member reaches another one, and operators reach one of them. */
  private void apart() {
    draft.everybody().forEach(one -> draft.event(Kind.SPLIT, 1 << one));
    int seen = draft.member();
    draft.event(Kind.HEAL, seen, draft.setup().place(0), 0);
    draft.event(Kind.HEAL, seen, draft.setup().place(1), 0);
    draft.turns(30 + draft.below(10), 2);
  }

  /** A majority's nodes fall silent, and somebody deletes the pods that were on them. */
  private void silent() {
    List<Integer> victims = draft.victims();
    int side = draft.onceIn(3) ? 1 << draft.setup().place(1) : 0;
    draft.event(Kind.PARTITION, Net.set(victims) | side);
    draft.turns(10, 0);
    for (int victim : victims) {
      draft.event(draft.oneOf(Kind.DELETE_POD, Kind.FORCE_DELETE_POD, Kind.LOSE_VOLUME), victim);
      draft.turns(draft.below(2), 0);
    }
    draft.turns(35 + draft.below(10), 2);
  }

  /** Nodes fall silent when a rebuild has just begun, and somebody deletes the pods on them. */
  private void silenced() {
    List<Integer> victims = draft.victims();
    draft.each(Kind.BREAK, victims);
    draft.event(Kind.UNTIL, 0, List.of(Step.values()).indexOf(Step.FENCE), 45);
    draft.event(Kind.PARTITION, Net.set(victims));
    draft.turns(10, 0);
    draft.each(Kind.FORCE_DELETE_POD, victims);
    draft.turns(35 + draft.below(10), 2);
  }

  /** Members move to other machines, which fall silent; then somebody deletes their pods. */
  private void moved() {
    List<Integer> victims = draft.victims();
    victims.forEach(victim -> draft.event(Kind.DRAIN, draft.machine(victim)));
    pause(4 + draft.below(6));
    draft.event(Kind.ISOLATE, Net.set(victims));
    pause(10);
    draft.each(Kind.FORCE_DELETE_POD, victims);
    draft.turns(35 + draft.below(10), 2);
  }

  /** All zones but one lose their nodes. Others come there, and find the disks or not. */
  private void zones() {
    int whole = draft.below(Machine.ZONES);
    List<Integer> machines =
        IntStream.range(0, draft.setup().nodes())
            .filter(machine -> machine % Machine.ZONES != whole)
            .boxed()
            .toList();
    draft.each(Kind.DELETE_NODE, machines);
    draft.turns(draft.below(40), 2);
    if (draft.onceIn(4)) {
      draft.event(Kind.LOSE_ZONE, whole + 1);
    }
    draft.each(Kind.POWER_ON, machines);
    draft.turns(20 + draft.below(20), 2);
  }

  /** New pods are refused since before a loss, or since a step of the rebuild. */
  private void refused() {
    boolean late = draft.onceIn(2);
    if (!late) {
      draft.event(Kind.REFUSE_PODS);
    }
    draft.victims().forEach(victim -> draft.event(Kind.LOSE_VOLUME, victim));
    if (late) {
      draft.event(Kind.UNTIL, 0, draft.below(Step.values().length), 45);
      draft.event(Kind.REFUSE_PODS);
    }
    draft.turns(30 + draft.below(20), 2);
    draft.event(Kind.ACCEPT_PODS);
    draft.turns(20 + draft.below(20), 2);
  }

  /** Operators may be looking meanwhile, or not. */
  private void pause(int seconds) {
    if (draft.onceIn(2)) {
      draft.event(Kind.WAIT, seconds);
    } else {
      draft.turns(seconds, 0);
    }
  }

  /** Processes stand still; their pods are deleted, and do not end; after a while they go on. */
  private void stuck() {
    List<Integer> victims = draft.victims();
    for (int victim : victims) {
      draft.event(Kind.HANG, victim);
      draft.event(Kind.STUCK, victim);
      draft.event(Kind.DELETE_POD, victim);
    }
    draft.turns(30 + draft.below(15), 2);
    draft.each(Kind.WAKE, victims);
    draft.turns(draft.below(10), 5);
    draft.each(Kind.FREE, victims);
  }

  /** A member is replaced and catches up slowly; meanwhile the others' quorum is lost. */
  private void replacement() {
    int replaced = draft.member();
    draft.event(Kind.SLOW, replaced);
    draft.event(Kind.LOSE_VOLUME, replaced);
    draft.turns(8 + draft.below(15), 3);
    draft.draw(draft.setup().size() / 2, List.of(replaced)).forEach(blows::harm);
    draft.turns(30 + draft.below(20), 5);
  }

  /** Operators are let come to some step, and then something happens in this very moment. */
  void ambush() {
    int operator = draft.operator();
    draft.event(Kind.UNTIL, operator, draft.below(Step.values().length + 1), 45);
    int m = draft.member();
    switch (draft.below(10)) {
      case 0, 1 -> draft.event(Kind.CUT, m, Net.API, 0);
      case 2 -> draft.event(Kind.PARTITION, 1 << m);
      case 3 -> draft.event(Kind.STUCK, m);
      case 4 -> draft.event(Kind.POWER_OFF, draft.machine(m));
      case 5, 6, 7 -> overtaken(operator);
      case 8 -> draft.event(draft.onceIn(2) ? Kind.HEAL_ALL : Kind.POWER_ON, m);
      default -> blows.harm(m);
    }
    draft.turns(5 + draft.below(25), 5);
  }

  /** It looks, or decides, or acts, and the other operator is far ahead before it goes on. */
  private void overtaken(int operator) {
    int call = 1 + draft.below(4);
    int turns = draft.below(12);
    int how = 2 * List.of(Interruption.How.values()).indexOf(Interruption.How.OTHER_TURNS);
    draft.event(Kind.INTERRUPT, operator, call, how + draft.below(2) + 16 * turns);
  }
}
