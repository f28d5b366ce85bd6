package dev.requorum.core.internal.move;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.move.MoveRecord;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What a move does or waits for next.
 *
 * @param commands what a human has to type
 * @param note the change of the record that is stored before the act
 */
record MoveStep(NextStep step, List<String> commands, UnaryOperator<MoveRecord> note) {
  static MoveStep of(NextStep step) {
    return new MoveStep(
        step,
        List.of(),
        move ->
            step.action() instanceof Action.Remove removal
                ? move.withRemoving(removal.member())
                : move);
  }

  static MoveStep waiting(String message) {
    return of(NextStep.hold(Reason.MOVING, message));
  }

  static MoveStep asking(String message, List<String> commands) {
    return of(NextStep.hold(Reason.MOVE_AWAITS_OWNER, message)).typing(commands);
  }

  static MoveStep refusing(Obstacle obstacle) {
    return of(NextStep.hold(Reason.MOVE_REFUSED, obstacle.message())).typing(obstacle.commands());
  }

  static MoveStep removing(Member member, String why) {
    return of(
        NextStep.act(
            new Action.Remove(member.id()),
            Reason.REMOVING_MEMBER,
            "Removing member %s, %s".formatted(member.podName(), why)));
  }

  static MoveStep ending(MoveRecord.Phase how) {
    return waiting("The move has ended").noting(move -> move.ended(how));
  }

  MoveStep typing(List<String> next) {
    return new MoveStep(step, next, note);
  }

  MoveStep noting(UnaryOperator<MoveRecord> change) {
    return new MoveStep(step, commands, change);
  }
}
