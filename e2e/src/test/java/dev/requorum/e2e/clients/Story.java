package dev.requorum.e2e.clients;

import com.google.common.collect.Maps;
import dev.requorum.e2e.clients.Answer.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A history made by hand. Each request is answered before the next one begins, a minute later. */
final class Story {
  private static final String OLD = "aa";
  private static final String LOST_MEMBER = "1";
  private static final String SURVIVOR = "2";
  private static final Set<String> BOTH = Set.of(LOST_MEMBER, SURVIVOR);
  private static final long MINUTE = 60_000_000_000L;

  private final List<Operation> operations = new ArrayList<>();
  private final List<Loss> losses = new ArrayList<>();
  private String clusterAfter = "bb";
  private boolean exactly = true;
  private long atLeast = 1;
  private long lostByOthers;
  private long now = MINUTE;

  /** Five requests of a healthy cluster. */
  static Story begin() {
    return new Story()
        .old(Request.put("k", "a"), 2)
        .old(Request.get("k"), 2, new Entry("k", "a", 2))
        .old(Request.put("k", "b"), 3)
        .old(Request.put("once", "c"), 4)
        .old(Request.put("k", "d"), 5);
  }

  /** The same, with the loss of the last write, and a recovery after which all is as it must be. */
  static Story whole() {
    return begin()
        .lost()
        .fresh(Request.get("k"), 1004, new Entry("k", "b", 3))
        .fresh(Request.put("k", "e"), 1005)
        .fresh(Request.get("k"), 1005, new Entry("k", "e", 1005));
  }

  /** Rebuilt by force: the id stays, and revisions go on where the survivor was. */
  Story forced() {
    clusterAfter = OLD;
    return this;
  }

  /** The survivor could not be asked before. */
  Story inexact() {
    exactly = false;
    return this;
  }

  Story atLeast(long revisions) {
    atLeast = revisions;
    return this;
  }

  Story othersMayHaveLost(long revisions) {
    lostByOthers = revisions;
    return this;
  }

  /** The loss is reported, of all after revision 4, and the cluster is rebuilt. */
  Story lost() {
    long bump = clusterAfter.equals(OLD) ? 0 : 1000;
    losses.add(
        new Loss(
            "i1",
            OLD,
            clusterAfter,
            SURVIVOR,
            BOTH,
            4,
            exactly,
            false,
            bump,
            atLeast,
            now,
            now + 1));
    now += MINUTE;
    return this;
  }

  /** A lost member answers. */
  Story old(Request request, long revision, Entry... found) {
    return told(request, OLD, LOST_MEMBER, revision, found);
  }

  /** The cluster after answers. */
  Story fresh(Request request, long revision, Entry... found) {
    return told(request, clusterAfter, "3", revision, found);
  }

  Story told(Request request, String cluster, String member, long revision, Entry... found) {
    boolean written = request.value().isPresent() && found.length == 0;
    Optional<Entry> read = Arrays.stream(found).findFirst();
    return add(request, Optional.of(new Answer(cluster, member, revision, written, read)), true);
  }

  Story unanswered(Request request) {
    return add(request, Optional.empty(), true);
  }

  Story neverSent(Request request) {
    return add(request, Optional.empty(), false);
  }

  private Story add(Request request, Optional<Answer> answer, boolean reached) {
    operations.add(new Operation(0, 0, request, now, now + 1, answer, reached));
    now += MINUTE;
    return this;
  }

  /** The cluster did not come back. */
  Judge blocked() {
    return new Judge(operations, losses, Optional.empty());
  }

  /** All members have this in the end. */
  Judge end(Entry... store) {
    return new Judge(
        operations,
        losses,
        Optional.of(Maps.uniqueIndex(List.of(store), Entry::key)),
        loss -> lostByOthers);
  }
}
