package dev.requorum.ports.record;

import dev.requorum.ports.Additions;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The last membership that a quorum confirmed.
 *
 * @param bootstrapped the cluster once had all its members healthy; never becomes false again
 * @param members sorted by member id
 * @param dataDirectory the name of the data directory on every member's volume; empty for the top
 *     directory
 * @param diverged the members were never seen: this is what their volumes say, and those are of
 *     moments that cannot be one history. No member starts before a rebuild
 */
public record LastKnown(
    boolean bootstrapped,
    Optional<ClusterId> clusterId,
    List<KnownMember> members,
    Optional<String> dataDirectory,
    boolean diverged,
    Additions additions) {

  private static final Additions.Key<Removed> REMOVED =
      new Additions.Key<>("removed", Removed.class);

  private static final Additions.Key<Admitted> ADMITTED =
      new Additions.Key<>("admitted", Admitted.class);

  private static final Additions.Key<Long> RAFT_INDEX =
      new Additions.Key<>("raftIndex", Long.class);

  private record Removed(List<RemovedMember> members) {}

  private record Admitted(List<AdmittedPod> pods) {}

  /** Creates a state without additions. */
  public LastKnown(
      boolean bootstrapped,
      Optional<ClusterId> clusterId,
      List<KnownMember> members,
      Optional<String> dataDirectory,
      boolean diverged) {
    this(bootstrapped, clusterId, members, dataDirectory, diverged, Additions.none());
  }

  /** Creates a state whose volumes are of one history. */
  public LastKnown(
      boolean bootstrapped,
      Optional<ClusterId> clusterId,
      List<KnownMember> members,
      Optional<String> dataDirectory) {
    this(bootstrapped, clusterId, members, dataDirectory, false);
  }

  /** Creates a state with the data in the top directory. */
  public LastKnown(boolean bootstrapped, Optional<ClusterId> clusterId, List<KnownMember> members) {
    this(bootstrapped, clusterId, members, Optional.empty());
  }

  public LastKnown {
    members = members.stream().sorted(Comparator.comparing(KnownMember::id)).toList();
  }

  public LastKnown withMembers(List<KnownMember> next) {
    return new LastKnown(bootstrapped, clusterId, next, dataDirectory, diverged, additions);
  }

  /** The former members that may still run, in the order of their removal. */
  public List<RemovedMember> removed() {
    return additions.get(REMOVED).map(Removed::members).orElse(List.of());
  }

  public LastKnown withRemoved(List<RemovedMember> next) {
    return with(additions.with(REMOVED, unlessEmpty(next).map(Removed::new)));
  }

  /** The pods that may have a ticket and have not joined, in the order of their appearance. */
  public List<AdmittedPod> admitted() {
    return additions.get(ADMITTED).map(Admitted::pods).orElse(List.of());
  }

  public LastKnown withAdmitted(List<AdmittedPod> next) {
    return with(additions.with(ADMITTED, unlessEmpty(next).map(Admitted::new)));
  }

  /** A raft index at which these were the voters. Empty until a change of the voters was seen. */
  public Optional<Long> raftIndex() {
    return additions.get(RAFT_INDEX);
  }

  public LastKnown withRaftIndex(Optional<Long> next) {
    return with(additions.with(RAFT_INDEX, next));
  }

  private LastKnown with(Additions next) {
    return new LastKnown(bootstrapped, clusterId, members, dataDirectory, diverged, next);
  }

  private static <T> Optional<List<T>> unlessEmpty(List<T> all) {
    return all.isEmpty() ? Optional.empty() : Optional.of(List.copyOf(all));
  }

  public static LastKnown nothing() {
    return new LastKnown(false, Optional.empty(), List.of());
  }

  /** The members that vote, sorted by member id. */
  public List<KnownMember> voters() {
    return members.stream().filter(member -> !member.learner()).toList();
  }

  /** In ascending order. */
  public List<MemberId> voterIds() {
    return voters().stream().map(KnownMember::id).toList();
  }

  /** The member of this id; empty if none is known. */
  public Optional<KnownMember> member(MemberId id) {
    for (KnownMember member : members) {
      if (member.id().equals(id)) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }
}
