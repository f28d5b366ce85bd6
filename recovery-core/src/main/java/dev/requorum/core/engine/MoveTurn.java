package dev.requorum.core.engine;

import dev.requorum.ports.Reason;
import dev.requorum.ports.move.MoveRecord;
import java.util.List;
import java.util.Optional;

/**
 * What one turn of a move decided.
 *
 * @param record as it is stored now; empty until the plan is approved
 * @param members what was seen of the old and the new members, and done; empty while the move is
 *     planned, and after its end
 * @param plan what a human has to know before the approval, in sentences
 * @param commands what a human has to type now
 */
public record MoveTurn(
    Optional<MoveRecord> record,
    Optional<Turn> members,
    Reason reason,
    String message,
    List<String> plan,
    List<String> commands) {
  public MoveTurn {
    plan = List.copyOf(plan);
    commands = List.copyOf(commands);
  }
}
