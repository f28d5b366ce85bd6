package dev.requorum.programs.ship;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.jetcd.Revision;
import dev.requorum.ports.PortFailure;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Finds the TTLs of leases for the log. A watch shows only the ids of leases that have keys. */
final class LeaseTtls {
  /** With more leases than these, those without keys are not searched. */
  private static final int MOST_LISTED = 10_000;

  /** No revision is read meanwhile. The next search goes on with the rest. */
  private static final int MOST_ASKED = 200;

  /** Those that the backlog has got. */
  private final Cache<Long, Long> known =
      CacheBuilder.newBuilder().maximumSize(2L * MOST_LISTED).build();

  /**
   * Those that the revision names.
   *
   * @throws PortFailure if the member fails
   */
  Map<Long, Long> of(Revision revision, MemberRevisions member) {
    Map<Long, Long> named = new HashMap<>();
    for (Revision.Change change : revision.changes()) {
      if (change.lease() != 0) {
        named.put(change.lease(), ttl(change.lease(), member));
      }
    }
    return Map.copyOf(named);
  }

  /** Gives the backlog the leases that no revision has named. */
  void search(MemberRevisions member, Backlog backlog) {
    try {
      Set<Long> living = member.leases();
      known.asMap().keySet().retainAll(living);
      backlog.keepLeases(living);
      living.stream()
          .filter(id -> living.size() <= MOST_LISTED && known.getIfPresent(id) == null)
          .limit(MOST_ASKED)
          .forEach(id -> backlog.addLease(id, ttl(id, member)));
    } catch (PortFailure e) {
      // A list that is too long for one answer must not stop the revisions.
    }
  }

  private long ttl(long lease, MemberRevisions member) {
    Long ttl = known.getIfPresent(lease);
    if (ttl == null) {
      ttl = member.grantedTtl(lease);
      known.put(lease, ttl);
    }
    return ttl;
  }
}
