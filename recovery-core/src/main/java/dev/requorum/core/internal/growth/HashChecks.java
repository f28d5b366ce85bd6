package dev.requorum.core.internal.growth;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.Elapsed;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.DataComparison;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.HashCheck;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides when the voters' hashes are compared, and records the result. They are compared when the
 * goal asks for it, after a start on former data, after an upgrade across {@link ApplyChecks}, when
 * the alarm CORRUPT shows a minority, and again and again while they differ.
 */
public record HashChecks(Observation seen, Assessment assessment, RecoveryRecord record) {
  /** So many comparisons in a row must have the same result before anything is done. */
  static final int TIMES = 2;

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

  /** Some adapters never compare. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  public boolean isDue() {
    if (assessment.members().isEmpty() || !assessment.missing().isEmpty()) {
      return false;
    }
    if (isOwed()) {
      return true;
    }
    Optional<HashCheck> last = record.hashCheck();
    boolean alarm =
        assessment.suspectsCorruption()
            && assessment.comparison().result() == DataComparison.Result.MINORITY_DIFFERS;
    if (alarm || !record.differing().isEmpty()) {
      return last.map(check -> hasPassed(pause(check), check)).orElse(true);
    }
    if (last.filter(check -> !check.complete()).isPresent()) {
      return hasPassed(LONGEST_PAUSE, last.get());
    }
    return seen.goal()
        .compareAfter()
        .filter(
            time ->
                last.map(check -> check.at().isBefore(time)).orElse(true)
                    && !time.isAfter(seen.at()))
        .isPresent();
  }

  private boolean isOwed() {
    return record.hashCheck().filter(check -> check.complete() && check.times() == 0).isPresent();
  }

  /** Whether the comparison after a start on former data is about to end. */
  boolean isAwaited() {
    return isOwed() && isDue() && !hasPassed(PATIENCE, record.hashCheck().orElseThrow());
  }

  /**
   * The record with a comparison that is owed, if a voter has started on former data since it was
   * stored.
   */
  public RecoveryRecord owing() {
    boolean owed =
        assessment.members().isPresent()
            && voters().size() > 1
            && record.differing().isEmpty()
            && assessment.up().stream().anyMatch(this::startedOnFormerData);
    return owed
        ? record.with(new HashCheck(seen.at(), true, List.of(), List.of(), 0))
        : repeatingAfterUpgrade();
  }

  /** A comparison that is not complete is repeated later, and holds nothing up. */
  private RecoveryRecord repeatingAfterUpgrade() {
    Stream<EtcdRelease> releases =
        assessment.up().stream()
            .flatMap(voter -> EtcdRelease.parse(voter.status().orElseThrow().version()).stream());
    boolean pending =
        isOwed()
            || !record.differing().isEmpty()
            || record.hashCheck().filter(check -> !check.complete()).isPresent();
    return !pending && ApplyChecks.differ(releases) ? record.with(incomplete()) : record;
  }

  /** It keeps the last result. */
  private HashCheck incomplete() {
    HashCheck last = last();
    return new HashCheck(seen.at(), false, last.voters(), last.differing(), last.times());
  }

  private HashCheck last() {
    return record.hashCheck().orElse(new HashCheck(seen.at(), false, List.of(), List.of(), 0));
  }

  /**
   * A new cluster is not sealed before its members were seen, and no member's revision ever falls.
   */
  private boolean startedOnFormerData(Voter voter) {
    Optional<KnownMember> last = record.lastKnown().member(voter.id());
    if (last.flatMap(KnownMember::seenAt).isPresent()) {
      return voter.status().orElseThrow().revision() < last.orElseThrow().revision();
    }
    return isOwed()
        || (seen.workload().told().filter(InitialCluster::isSealed).isPresent()
            && record.lastKnown().members().stream().allMatch(one -> one.seenAt().isEmpty()));
  }

  /** It doubles while the same voters differ. */
  private Duration pause(HashCheck last) {
    boolean repeats = !last.differing().isEmpty() && last.voters().equals(voters());
    Duration doubled =
        FIRST_PAUSE.multipliedBy(1L << Math.min(Byte.SIZE, repeats ? last.times() - 1 : 0));
    return Collections.min(List.of(doubled, LONGEST_PAUSE));
  }

  private boolean hasPassed(Duration pause, HashCheck last) {
    return Elapsed.atLeast(pause, last.at(), seen.at());
  }

  /** The record with the comparison that has ended, if one has. */
  public RecoveryRecord noted() {
    return seen.hashes().map(this::check).map(record::with).orElse(record);
  }

  private HashCheck check(Map<MemberId, DataHash> hashes) {
    Map<String, DataHash> byId = new HashMap<>();
    hashes.forEach((id, hash) -> byId.put(id.toString(), hash));
    DataComparison found =
        DataComparison.ofSameRevisions(voters().stream().map(MemberId::toString).toList(), byId);
    if (!found.notCompared().isEmpty()) {
      return incomplete();
    }
    HashCheck last = last();
    List<MemberId> differing =
        voters().stream().filter(id -> !found.agreeing().contains(id.toString())).toList();
    boolean again = last.voters().equals(voters()) && last.differing().equals(differing);
    return new HashCheck(seen.at(), true, voters(), differing, again ? last.times() + 1 : 1);
  }

  /**
   * The voters that differed from a majority of today's voters often enough, or all if there is
   * none.
   */
  List<MemberId> confirmed() {
    return record
        .hashCheck()
        .filter(check -> check.times() >= TIMES && check.voters().equals(voters()))
        .map(HashCheck::differing)
        .orElse(List.of());
  }

  private List<MemberId> voters() {
    return assessment.voters().stream().map(Voter::id).toList();
  }
}
