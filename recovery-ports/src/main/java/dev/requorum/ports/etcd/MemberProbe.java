package dev.requorum.ports.etcd;

import dev.requorum.ports.Fact;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Queries all etcd members in parallel and changes nothing. */
public interface MemberProbe {

  /**
   * Asks every endpoint for its status and its own member list, and the cluster for a linearizable
   * member list.
   *
   * <p>Returns one answer per endpoint within the longer of the two limits, plus the time that the
   * caller's own process loses, for example for lack of CPU. A silent member is reported as unknown
   * with the reason, never as an exception. A member that answers only on its peer port is
   * distinguished from a silent one. The linearizable list requires a leader, so it fails at once
   * if the members know none. The answers may be from different instants.
   *
   * @param endpoints with distinct names; may be empty
   */
  EtcdView probe(List<MemberEndpoint> endpoints, ProbeLimits limits);

  /**
   * Probes a previously healthy cluster, with fewer calls if possible. The guarantees of {@link
   * #probe} apply, but all member lists may come from one member, so two clusters under these names
   * can go unnoticed. Never base a destructive action on the result.
   *
   * @param healthy the last view, in which every member answered
   */
  default EtcdView probeAgain(EtcdView healthy, ProbeLimits limits) {
    return probe(healthy.answers().values().stream().map(MemberAnswer::endpoint).toList(), limits);
  }

  /**
   * Gets the hashes of these members at one revision. That takes a while, so the first call only
   * begins it, and a later call with the same members returns the result, once. A member that gave
   * no hash is left out.
   *
   * @return empty while it is under way. The default implementation never has a result
   */
  default Optional<Map<MemberId, DataHash>> hashes(List<MemberEndpoint> members) {
    return Optional.empty();
  }

  /**
   * Gets the hash of one member at a revision, and waits for it. The member applies no writes
   * meanwhile. That is unknown in the default implementation.
   */
  default Fact<DataHash> hash(MemberEndpoint member, long revision) {
    return Fact.unknown("this adapter gets no hashes");
  }

  /** Asks a member how much history it keeps. That is unknown in the default implementation. */
  default Fact<History> history(MemberEndpoint member) {
    return Fact.unknown("this adapter does not count revisions");
  }
}
