package dev.requorum.core.model;

import static dev.requorum.ports.Copy.with;

import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Changes to what a member answers, for {@link Look#answer}. */
public final class Answers {

  private Answers() {}

  public static UnaryOperator<MemberStatus> freshness(long term, long index, long revision) {
    return status -> {
      MemberStatus indexed = with(with(status, "raftIndex", index), "raftAppliedIndex", index);
      return with(with(indexed, "raftTerm", term), "revision", revision);
    };
  }

  public static UnaryOperator<MemberStatus> running(String version) {
    return status -> with(status, "version", version);
  }

  public static UnaryOperator<MemberStatus> leader(Optional<MemberId> leader) {
    return s -> copy(s, s.id(), s.clusterId(), leader, s.errors());
  }

  public static UnaryOperator<MemberStatus> ofCluster(ClusterId cluster) {
    return s -> copy(s, s.id(), cluster, s.leader(), s.errors());
  }

  public static UnaryOperator<MemberStatus> as(MemberId id) {
    return s -> copy(s, id, s.clusterId(), s.leader(), s.errors());
  }

  public static UnaryOperator<MemberStatus> complaining(String error) {
    return s -> copy(s, s.id(), s.clusterId(), s.leader(), List.of(error));
  }

  private static MemberStatus copy(
      MemberStatus s,
      MemberId id,
      ClusterId cluster,
      Optional<MemberId> leader,
      List<String> errors) {
    return new MemberStatus(
        id,
        cluster,
        leader,
        s.raftTerm(),
        s.raftIndex(),
        s.raftAppliedIndex(),
        s.revision(),
        s.learner(),
        s.version(),
        s.dbSize(),
        errors);
  }
}
