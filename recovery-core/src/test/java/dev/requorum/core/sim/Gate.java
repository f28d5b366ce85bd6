package dev.requorum.core.sim;

import dev.requorum.ports.Fact;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

/** Lets an operator's calls through, unless the network or a planned interruption stops them. */
record Gate(World world, Seat seat, Runnable turnOfTheOther) implements Interceptor {

  /** Ends the operator's process. */
  static final class Death extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @Override
  public Object intercept(Call call) throws Throwable {
    interrupt(call, false);
    boolean throughApi = !(call.target() instanceof AskedMembers);
    if (throughApi && !world.net.passes(seat.place, Net.API)) {
      return failed(call);
    }
    Object result = call.proceed();
    if (throughApi && !world.net.passes(Net.API, seat.place)) {
      return failed(call);
    }
    interrupt(call, true);
    return result;
  }

  private static Object failed(Call call) {
    if (call.returns(WorkloadView.class)) {
      return new WorkloadView(unknown(), unknown(), unknown(), unknown(), unknown());
    }
    if (call.returns(Fact.class)) {
      return unknown();
    }
    throw new PortFailure(call.name(), "connection refused");
  }

  private static <T> Fact<T> unknown() {
    return Fact.unknown("connection refused");
  }

  private void interrupt(Call call, boolean after) {
    seat.interruption.filter(one -> one.isDue(call, after)).ifPresent(this::strike);
  }

  private void strike(Interruption due) {
    seat.interruption = Optional.empty();
    world.report.count("interruptions");
    world.report.detail("%s: %s", seat.name, due);
    switch (due.how()) {
      case DIES -> throw new Death();
      case DIES_WITH_ITS_MACHINE -> {
        world.kubelets.powerOff(world.machine(seat.place));
        throw new Death();
      }
      case FAILS -> throw new PortFailure(due.point().words, "connection reset");
      case OTHER_TURNS -> {
        world.report.count("turns of two operators at once", due.amount());
        IntStream.range(0, due.amount()).forEach(turn -> turnOfTheOther.run());
      }
      case TIME_PASSES -> world.pass(Duration.ofSeconds(due.amount()));
    }
  }
}
