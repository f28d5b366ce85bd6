package dev.requorum.backup;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.jetcd.MemberContent;
import dev.requorum.jetcd.MemberContent.Content;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.MemberEndpoint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Compares a restored snapshot, which an etcd of its own serves, with the living members. Their
 * hashes are equal if both have the same keys, and have compacted the same revisions.
 */
record Proof(MemberContent content, MemberEndpoint restored) {

  /** Members compact one after the other, within moments. */
  private static final Duration COMPACTING = Duration.ofMinutes(1);

  private static final Duration START = Duration.ofMinutes(10);
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** The last revision of the restored data, once etcd serves it. */
  long revision() {
    Instant end = Instant.now().plus(START);
    while (true) {
      try {
        return content.revision(restored);
      } catch (PortFailure e) {
        pauseUntil(end, String.valueOf(e.getMessage()));
      }
    }
  }

  /**
   * The hash that all have in common.
   *
   * @throws BackupFailure if a member has other data, or cannot be asked
   */
  long commonHash(List<MemberEndpoint> members, long revision) {
    Content ours = content.at(restored, revision);
    for (MemberEndpoint member : members) {
      Instant end = Instant.now().plus(COMPACTING);
      Content theirs = content.at(member, revision);
      while (ours.compacted() != theirs.compacted()) {
        if (ours.compacted() < theirs.compacted()) {
          content.compact(restored, theirs.compacted());
          ours = content.at(restored, revision);
        } else {
          pauseUntil(
              end,
              "member %s has not compacted revision %d".formatted(member.name(), ours.compacted()));
        }
        theirs = content.at(member, revision);
      }
      if (ours.hash() != theirs.hash()) {
        throw new BackupFailure(
            "the restored snapshot and member %s have different data at revision %d: see docs/quorum-lost.md for corrupt members"
                .formatted(member.name(), revision));
      }
    }
    return ours.hash();
  }

  private static void pauseUntil(Instant end, String why) {
    if (!Instant.now().isBefore(end)) {
      throw new BackupFailure("the snapshot could not be compared: " + why);
    }
    Uninterruptibles.sleepUninterruptibly(PAUSE);
  }
}
