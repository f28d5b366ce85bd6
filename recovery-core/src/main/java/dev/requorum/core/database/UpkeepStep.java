package dev.requorum.core.database;

import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.MemberEndpoint;
import java.util.List;
import java.util.Optional;

/** One step of the upkeep of a cluster's databases. */
public sealed interface UpkeepStep {

  /** What is done, for people. */
  String words();

  /** The member whose defragmentation is tried; empty for any other step. */
  default Optional<String> tried() {
    return Optional.empty();
  }

  /**
   * @param voters all must still answer when it begins
   */
  record Defragment(MemberEndpoint member, List<MemberEndpoint> voters) implements UpkeepStep {

    @Override
    public String words() {
      return "Defragmenting " + member.name();
    }

    @Override
    public Optional<String> tried() {
      return Optional.of(member.name());
    }
  }

  /**
   * It is this member's turn, and its volume has no room for a copy. That counts as a failed try.
   */
  record LackRoom(String member) implements UpkeepStep {

    @Override
    public String words() {
      return "Defragmenting " + member;
    }

    @Override
    public Optional<String> tried() {
      return Optional.of(member);
    }
  }

  record MoveLeader(MemberEndpoint leader, Voter successor) implements UpkeepStep {

    @Override
    public String words() {
      return "Moving the leadership from %s to %s".formatted(leader.name(), successor.name());
    }
  }

  record ClearAlarm(Alarm alarm, List<MemberEndpoint> voters) implements UpkeepStep {

    @Override
    public String words() {
      return "Ending the alarm NOSPACE";
    }
  }
}
