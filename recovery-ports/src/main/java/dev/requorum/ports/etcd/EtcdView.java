package dev.requorum.ports.etcd;

import dev.requorum.ports.Fact;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * etcd's view of a cluster in one observation.
 *
 * @param answers by member name, one for each endpoint that was asked
 * @param linearizableMembers the member list that a quorum confirmed, sorted by member id; unknown
 *     if no quorum did
 */
public record EtcdView(Map<String, MemberAnswer> answers, Fact<List<Member>> linearizableMembers) {

  public EtcdView {
    answers = Collections.unmodifiableMap(new TreeMap<>(answers));
  }

  /** Returns the view of a cluster without known endpoints. */
  public static EtcdView nothingAsked() {
    return new EtcdView(Map.of(), Fact.unknown("no member has an address to ask"));
  }

  /** Returns the answer of this member; empty if it was not asked. */
  public Optional<MemberAnswer> answer(String name) {
    return Optional.ofNullable(answers.get(name));
  }

  /** Returns the cluster id that this member reported, if only its peer port answered. */
  public Optional<ClusterId> peersOnly(String name) {
    return answer(name).flatMap(MemberAnswer::peersOnly);
  }

  /**
   * Whether an etcd of this cluster runs under this name and answers only peers.
   *
   * @param ours the cluster's id; if empty, any cluster matches
   */
  public boolean servesPeersOnly(String name, Optional<ClusterId> ours) {
    return peersOnly(name).filter(found -> ours.map(found::equals).orElse(true)).isPresent();
  }

  /** Returns why TLS connections to this member failed although its port is open. */
  public Optional<String> tlsFailure(String name) {
    return answer(name).flatMap(MemberAnswer::tlsFailure);
  }

  /**
   * Returns the words with which this member refused to tell its status or its members. It is alive
   * then.
   */
  public Optional<String> refusal(String name) {
    return answer(name)
        .flatMap(answer -> denial(answer.status()).or(() -> denial(answer.membersAsKnown())));
  }

  private static Optional<String> denial(Fact<?> fact) {
    return fact.why().flatMap(Denial::in);
  }

  /** Returns this member's status; empty if it reported none. */
  public Optional<MemberStatus> status(String name) {
    return answer(name).flatMap(answer -> answer.status().value());
  }
}
