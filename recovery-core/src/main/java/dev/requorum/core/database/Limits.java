package dev.requorum.core.database;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.etcd.MemberStatus;
import java.util.List;
import java.util.Optional;

/** What limits the databases of a cluster and their upkeep, by its goal and one look at it. */
public record Limits(UpkeepGoal goal, Turn turn) {

  public Quota quota() {
    return goal.quota();
  }

  /** Of a voter that answered. */
  public Room room(Voter voter) {
    var volumes = turn.observation().workload().volumes().value().orElse(List.of());
    long size = voter.status().orElseThrow().dbSize();
    return new Room(size, quota().bytes(), Room.Claim.of(voter.name(), volumes, goal.walFiles()));
  }

  public Optional<DefragmentationDefect> defect() {
    var statuses = turn.assessment().up().stream().map(voter -> voter.status().orElseThrow());
    return DefragmentationDefect.among(statuses.map(MemberStatus::version).toList());
  }
}
