package dev.requorum.core.sim;

import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.kubernetes.RestoreView.State;
import dev.requorum.ports.record.Replayed;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalInt;

/** The pod of a restore: it runs once. */
final class RestorePod extends Pod {

  /** So many clients hold a session at any time. */
  static final int SESSIONS = 2;

  final RestoreOrder order;
  int deletions;
  Cause cause = Cause.OTHER;

  /** Those of the directory that it has made. */
  BitSet writes = new BitSet();

  /** The life of the disk that it has read; empty for a backup. */
  Optional<Epoch> lifeOfDisk = Optional.empty();

  Optional<Replayed> replayed = Optional.empty();

  /** Where it reads the log from which it tops up; empty if it does not. */
  Optional<String> logLocation = Optional.empty();

  private State state = State.UNDER_WAY;

  RestorePod(RestoreOrder order, String uid, Claim claim, Template template) {
    super("demo-restore", World.ordinal(order.survivor()), uid, claim, template);
    this.order = order;
  }

  boolean ended() {
    return state != State.UNDER_WAY;
  }

  void end(Optional<String> complaint) {
    state = complaint.isEmpty() ? State.SUCCEEDED : State.FAILED;
    detail = complaint.orElse("");
  }

  RestoreView view() {
    return new RestoreView(
            name,
            uid,
            order.directory(),
            state,
            node,
            terminating,
            detail,
            cause,
            Optional.empty(),
            order.drains(),
            state == State.SUCCEEDED && order.longestSession().isPresent()
                ? OptionalInt.of(SESSIONS)
                : OptionalInt.empty(),
            replayed,
            logLocation.isPresent())
        .withMade(made);
  }
}
