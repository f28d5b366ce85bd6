package dev.requorum.programs.ship;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.util.concurrent.RateLimiter;
import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.jetcd.Revision;
import dev.requorum.ports.PortFailure;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the TTLs of leases for the log. A watch shows only the ids of leases that have keys. */
final class LeaseTtls {
  /** With more leases than these, those without keys are not searched. */
  private static final int MOST_LISTED = 10_000;

  /** No revision is read meanwhile. The next search goes on with the rest. */
  private static final int MOST_ASKED = 200;

  /** A follower passes each question on to the leader, but lists leases by itself. */
  private static final int LISTED_FOR_ONE_QUESTION = 20;

  private static final int MANY_PER_SECOND = 50;

  /** Those that the backlog has got. */
  private final Cache<Long, Long> known =
      CacheBuilder.newBuilder().maximumSize(2L * MOST_LISTED).build();

  private final RateLimiter newLeases = RateLimiter.create(MANY_PER_SECOND);
  private Instant manyUntil = Instant.MIN;

  /** The length of the last list. One that has failed may have been too long. */
  private int listed = Integer.MAX_VALUE;

  /** Whether new leases come so fast that it pays to ask for several together. */
  boolean areMany() {
    return Instant.now().isBefore(manyUntil);
  }

  /**
   * Adds revisions to the backlog, with the leases that they name.
   *
   * @throws PortFailure if the member fails. Then none is added
   */
  void add(List<Revision> revisions, FollowedMember member, Backlog backlog) {
    List<Set<Long>> named = revisions.stream().map(LeaseTtls::namedBy).toList();
    Set<Long> all = named.stream().flatMap(Set::stream).collect(Collectors.toSet());
    Map<Long, Long> ttls = new HashMap<>(known.getAllPresent(all));
    all.removeAll(ttls.keySet());
    if (!all.stream().allMatch(any -> newLeases.tryAcquire())) {
      manyUntil = Instant.now().plusSeconds(1);
    }
    ttls.putAll(member.ask(questions -> learn(worthAsking(all, questions), questions)));
    for (int i = 0; i < revisions.size(); i++) {
      backlog.add(revisions.get(i), Maps.toMap(named.get(i), id -> ttls.getOrDefault(id, 0L)));
    }
  }

  /** The member has sent revisions with these leases. So those that it does not list have ended. */
  private Set<Long> worthAsking(Set<Long> leases, MemberRevisions member) {
    boolean listIsCheaper = listed / LISTED_FOR_ONE_QUESTION + 1 < leases.size();
    return listIsCheaper ? Sets.intersection(leases, list(member)) : leases;
  }

  private Set<Long> list(MemberRevisions member) {
    listed = Integer.MAX_VALUE;
    Set<Long> living = member.leases();
    listed = living.size();
    return living;
  }

  private static Set<Long> namedBy(Revision revision) {
    return revision.changes().stream()
        .map(Revision.Change::lease)
        .filter(id -> id != 0)
        .collect(Collectors.toSet());
  }

  /** Gives the backlog the leases that no revision has named, and those that have ended. */
  void search(MemberRevisions member, Backlog backlog) {
    try {
      Set<Long> living = list(member);
      Sets.difference(known.asMap().keySet(), living).forEach(backlog::endLease);
      known.asMap().keySet().retainAll(living);
      Set<Long> unknown =
          living.stream()
              .filter(id -> living.size() <= MOST_LISTED && known.getIfPresent(id) == null)
              .limit(MOST_ASKED)
              .collect(Collectors.toSet());
      learn(unknown, member).forEach(backlog::addLease);
    } catch (PortFailure e) {
      // A list that is too long for one answer must not stop the revisions.
    }
  }

  private Map<Long, Long> learn(Set<Long> leases, MemberRevisions member) {
    Map<Long, Long> ttls = member.grantedTtls(leases);
    known.putAll(ttls);
    return ttls;
  }
}
