package dev.requorum.core.move;

import dev.requorum.core.Messages;
import dev.requorum.ports.Reason;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.move.OldMember;

/** Says how far a move is, and until when there is a way back. */
public record MoveProgress(Reason reason, String message) {
  public static MoveProgress of(MoveRecord move) {
    return switch (move.phase()) {
      case MOVING ->
          new MoveProgress(
              Reason.MOVING,
              "There is a way back until the last old member has left. Old members: "
                  + Messages.names(move.members().stream().map(OldMember::name).sorted().toList()));
      case MOVED_IN ->
          new MoveProgress(
              Reason.MOVED_IN,
              "The last old member has left, so there is no way back. Never start an old member again");
      case MOVED_BACK ->
          new MoveProgress(
              Reason.MOVED_BACK, "The new members have left the source, and their claims are kept");
    };
  }
}
