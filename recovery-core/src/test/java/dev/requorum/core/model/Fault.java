package dev.requorum.core.model;

import dev.requorum.core.sim.Interceptor;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.PortRefusal;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** How a write to a port, or a read of the record, goes wrong. */
public enum Fault {
  NONE,
  REFUSED,
  FORBIDDEN,
  FAILS_BEFORE,
  FAILS_AFTER;

  /** Each fault hits one call, in order. After that, all is well. */
  public static Interceptor inOrder(List<Fault> faults) {
    Queue<Fault> plan = new ArrayDeque<>(faults);
    var looks = List.of("observe", "probe", "probeAgain", "find", "rehearse", "denial");
    return call -> (looks.contains(call.name()) || plan.isEmpty() ? NONE : plan.remove()).hit(call);
  }

  private Object hit(Interceptor.Call call) throws Throwable {
    return switch (this) {
      case NONE -> call.proceed();
      case REFUSED -> call.isAct() ? Outcome.refused("not now") : call.proceed();
      case FORBIDDEN -> throw new PortRefusal(call.name(), "exceeded quota");
      case FAILS_BEFORE -> throw new PortFailure(call.name(), "connection refused");
      case FAILS_AFTER -> {
        call.proceed();
        throw new PortFailure(call.name(), "connection reset");
      }
    };
  }
}
