package dev.requorum.core.model;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Is told of each point that a turn reaches, and holds the turn up meanwhile. */
public interface Watcher extends TurnListener {

  enum Point {
    DECIDED,
    RECORDED,
    ACTED
  }

  void reached(Point point, Decision decision);

  /** Lets something else happen at one point of one turn. The first turn is 1. */
  static Watcher at(int turn, Point point, Runnable meanwhile) {
    List<Point> reached = new ArrayList<>();
    return (here, decision) -> {
      reached.add(here);
      if (here == point && Collections.frequency(reached, Point.DECIDED) == turn) {
        meanwhile.run();
      }
    };
  }

  @Override
  default void decided(Observation seen, RecoveryRecord before, Decision decision) {
    reached(Point.DECIDED, decision);
  }

  @Override
  default void recorded(Observation seen, RecoveryRecord before, Decision decision) {
    reached(Point.RECORDED, decision);
  }

  @Override
  default void acted(Observation seen, RecoveryRecord before, Decision decision) {
    reached(Point.ACTED, decision);
  }
}
