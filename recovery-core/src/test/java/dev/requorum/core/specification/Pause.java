package dev.requorum.core.specification;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.ports.record.RecoveryRecord;

/** Stops an engine at one point of one turn, while something else happens. */
final class Pause implements TurnListener {

  enum Point {
    DECIDED,
    RECORDED,
    ACTED
  }

  private final Point point;
  private final Runnable meanwhile;
  private int turnsLeft;

  /** The first turn is 1. */
  Pause(int turn, Point point, Runnable meanwhile) {
    this.turnsLeft = turn;
    this.point = point;
    this.meanwhile = meanwhile;
  }

  @Override
  public void decided(Observation observation, RecoveryRecord before, Decision decision) {
    turnsLeft--;
    reached(Point.DECIDED);
  }

  @Override
  public void recorded(Observation observation, RecoveryRecord before, Decision decision) {
    reached(Point.RECORDED);
  }

  @Override
  public void acted(Observation observation, RecoveryRecord before, Decision decision) {
    reached(Point.ACTED);
  }

  private void reached(Point here) {
    if (turnsLeft == 0 && here == point) {
      meanwhile.run();
    }
  }
}
