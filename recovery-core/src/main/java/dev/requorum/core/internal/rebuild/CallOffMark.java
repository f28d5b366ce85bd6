package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.ports.Reason;
import java.util.Optional;

/**
 * Changes the mark on the StatefulSet whenever a rebuild turns around. That refuses the acts which
 * a process that hung has decided before. Each method returns empty if no change is needed.
 */
record CallOffMark(RebuildContext context) {

  Optional<Decision> callOff(Reason reason) {
    return write(context.incident.id(), reason, "Calling the rebuild off");
  }

  /** Lets a rebuild go on after a call-off, so that the next one changes the mark again. */
  Optional<Decision> resume(Reason reason, String message) {
    String id = context.incident.id();
    return is(id) ? write(id + "-resumed", reason, message) : Optional.empty();
  }

  /** Refuses what was decided while the rebuild was abandoned. */
  Optional<Decision> endAbandonment(String message) {
    return write(context.incident.id() + "-abandoned", Reason.ADOPTING, message);
  }

  private Optional<Decision> write(String mark, Reason reason, String message) {
    return is(mark)
        ? Optional.empty()
        : context.act(new Action.CallOff(context.statefulSet, mark), reason, message);
  }

  private boolean is(String mark) {
    return context.statefulSet.calledOff().equals(Optional.of(mark));
  }
}
