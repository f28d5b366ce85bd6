package dev.requorum.core.model;

import dev.requorum.core.engine.Ports;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.PortRefusal;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** Ports whose writes, and reads of the record, go wrong as planned. After that, all is well. */
public final class FlakyPorts {

  public enum Fault {
    NONE,
    REFUSED,
    FORBIDDEN,
    FAILS_BEFORE,
    FAILS_AFTER
  }

  private FlakyPorts() {}

  /** Each planned fault hits one call, in order. */
  public static Ports of(Sandbox world, List<Fault> faults) {
    Queue<Fault> plan = new ArrayDeque<>(faults);
    var looks = List.of("observe", "probe", "probeAgain", "find", "rehearse", "denial");
    return Interceptor.around(
        world.ports(),
        call ->
            hit(call, looks.contains(call.name()) || plan.isEmpty() ? Fault.NONE : plan.remove()));
  }

  private static Object hit(Interceptor.Call call, Fault fault) throws Throwable {
    return switch (fault) {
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
