package dev.requorum.ports.move;

import dev.requorum.ports.Worded;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the operator remembers of a move, from its approval on. The next step is not stored: it
 * follows from the member list.
 *
 * @param members the old members that a quorum listed last
 * @param clientsMoved whether a human has said that all clients use the new members
 * @param removing the member that the operator last set out to remove
 * @param lostAt since when there is no quorum, and no old member answers
 */
public record MoveRecord(
    Phase phase,
    Plan plan,
    List<OldMember> members,
    boolean clientsMoved,
    Optional<MemberId> removing,
    Optional<Instant> lostAt) {
  /** Only {@code MOVING} is ever left. */
  public enum Phase implements Worded {
    MOVING,
    MOVED_IN,
    MOVED_BACK
  }

  /**
   * What a human has approved.
   *
   * @param settings the settings of the new members that must not change in the move, in words
   * @param size how many members the source had
   * @param services the selectors that the source's Services for clients had, by their names
   */
  public record Plan(
      String hash,
      String settings,
      ClusterId clusterId,
      int size,
      Map<String, Map<String, String>> services) {
    public Plan {
      services = Map.copyOf(services);
    }
  }

  public MoveRecord {
    members = List.copyOf(members);
  }

  public static MoveRecord begin(Plan plan, List<OldMember> members) {
    return new MoveRecord(Phase.MOVING, plan, members, false, Optional.empty(), Optional.empty());
  }

  public MoveRecord ended(Phase how) {
    return new MoveRecord(how, plan, List.of(), clientsMoved, Optional.empty(), Optional.empty());
  }

  public MoveRecord withMembers(List<OldMember> next) {
    return new MoveRecord(phase, plan, next, clientsMoved, removing, lostAt);
  }

  public MoveRecord withClientsMoved(boolean moved) {
    return new MoveRecord(phase, plan, members, moved, removing, lostAt);
  }

  public MoveRecord withRemoving(MemberId member) {
    return new MoveRecord(phase, plan, members, clientsMoved, Optional.of(member), lostAt);
  }

  public MoveRecord withLostAt(Optional<Instant> since) {
    return new MoveRecord(phase, plan, members, clientsMoved, removing, since);
  }
}
