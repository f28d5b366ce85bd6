package dev.requorum.core.sim;

import java.util.List;

/** What happens to an operator before or after one call. The amount is of turns or seconds. */
record Interruption(Point point, boolean after, How how, int amount) {

  enum Point {
    LOAD("the record is loaded"),
    OBSERVE("Kubernetes is looked at"),
    PROBE("the members are asked"),
    STORE("the record is stored"),
    ACT("it acts"),
    ANNOUNCE("it announces");

    final String words;

    Point(String words) {
      this.words = words;
    }
  }

  enum How {
    DIES,
    FAILS,
    OTHER_TURNS,
    TIME_PASSES,
    DIES_WITH_ITS_MACHINE
  }

  /** Reads the figures of an event: bit 0 of the code says when, bits 1 to 3 how. */
  static Interruption of(int point, int code) {
    How how = Event.pick(How.values(), code % 16 / 2);
    return new Interruption(Event.pick(Point.values(), point), code % 2 == 1, how, 1 + code / 16);
  }

  /**
   * The event that stops an operator after it has asked the members, while the other one takes
   * turns.
   */
  static Event otherTurnsAfterProbe(int operator, int turns) {
    return otherTurns(operator, Point.PROBE, true, turns);
  }

  /** The event that stops an operator before or after a call, while the other one takes turns. */
  static Event otherTurns(int operator, Point point, boolean after, int turns) {
    return new Interruption(point, after, How.OTHER_TURNS, turns).planFor(operator);
  }

  Event planFor(int operator) {
    int code = 16 * (amount - 1) + 2 * List.of(How.values()).indexOf(how) + (after ? 1 : 0);
    return Event.of(Event.Kind.INTERRUPT, operator, List.of(Point.values()).indexOf(point), code);
  }

  boolean isDue(Interceptor.Call call, boolean tookEffect) {
    Point reached =
        switch (call.name()) {
          case "load" -> Point.LOAD;
          case "store" -> Point.STORE;
          case "probe", "probeAgain" -> Point.PROBE;
          case "announce" -> Point.ANNOUNCE;
          default -> call.isAct() ? Point.ACT : Point.OBSERVE;
        };
    return reached == point && tookEffect == after;
  }

  @Override
  public String toString() {
    String when = (after ? "right after " : "right before ") + point.words;
    return switch (how) {
      case DIES -> when + " it dies";
      case DIES_WITH_ITS_MACHINE -> when + " its machine loses power";
      case FAILS -> when + " the connection breaks";
      case OTHER_TURNS -> when + " it is stopped while the other one takes " + amount + " turns";
      case TIME_PASSES -> when + " it is stopped for " + amount + " seconds";
    };
  }
}
