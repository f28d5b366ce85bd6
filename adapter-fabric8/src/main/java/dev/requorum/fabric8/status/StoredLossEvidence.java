package dev.requorum.fabric8.status;

import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.MissingVoter;
import dev.requorum.ports.record.Uptime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * {@link LossEvidence} with its additions as fields. Their lists are stored only if they are not
 * empty, and {@code leaderKnown} only if it is true.
 */
record StoredLossEvidence(
    Duration observedLost,
    Instant lastLook,
    Optional<Uptime> uptime,
    Optional<List<String>> statefulSetVersions,
    long raftIndex,
    List<MissingVoter> missing,
    Optional<Instant> newestPod,
    Optional<List<String>> electing,
    Optional<Boolean> leaderKnown) {

  static StoredLossEvidence of(LossEvidence evidence) {
    return new StoredLossEvidence(
        evidence.observedLost(),
        evidence.lastLook(),
        evidence.uptime(),
        Optional.of(evidence.statefulSetVersions()).filter(all -> !all.isEmpty()),
        evidence.raftIndex(),
        evidence.missing(),
        evidence.newestPod(),
        Optional.of(evidence.electing()).filter(names -> !names.isEmpty()),
        evidence.leaderKnown() ? Optional.of(true) : Optional.empty());
  }

  LossEvidence read() {
    return new LossEvidence(observedLost, lastLook, raftIndex, missing)
        .withUptime(uptime)
        .withStatefulSetVersions(statefulSetVersions.orElse(List.of()))
        .withNewestPod(newestPod)
        .withElecting(electing.orElse(List.of()))
        .withLeaderKnown(leaderKnown.orElse(false));
  }
}
