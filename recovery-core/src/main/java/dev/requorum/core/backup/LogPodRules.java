package dev.requorum.core.backup;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.quorum.VoterUrls;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.LogGap;
import dev.requorum.ports.backup.LogOrder;
import dev.requorum.ports.backup.LogPod;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.ports.backup.LogRecord.Chain;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Strategy;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides when the pod of a log starts and ends, and which of its trouble counts.
 *
 * @param awaitsBackup whether the log has asked for a backup that is not stored yet
 */
record LogPodRules(LogObservation seen, Optional<Chain> chain, boolean awaitsBackup) {
  /** For a pod to start, or to answer again. */
  private static final Duration SILENCE = Duration.ofMinutes(2);

  /** The token of a pod lasts a day. */
  private static final Duration LONGEST_POD = Duration.ofHours(12);

  /** After a rebuild, the new pod does not wait for another turn: clients write already. */
  Optional<LogOrder> toStart() {
    return seen.pod().stream().allMatch(this::runsInFormerTimeline)
            && seen.refusal().isEmpty()
            && !isBeingForced()
        ? running().flatMap(of -> quorate().flatMap(turn -> order(of, turn)))
        : Optional.empty();
  }

  private boolean runsInFormerTimeline(LogPod pod) {
    return pod.state() == LogPod.State.UNDER_WAY && !isOfChain(pod);
  }

  /** The uid of the pod. */
  Optional<String> toDiscard() {
    return seen.pod().filter(this::isUseless).map(LogPod::uid);
  }

  /** The pod, if it stores a chain that has not ended. */
  Optional<LogPod> ofChain() {
    return seen.pod().filter(this::isOfChain);
  }

  /** What this look shows. A pod that has not answered for a short time has none. */
  Optional<String> trouble() {
    return ofChain().flatMap(this::trouble);
  }

  private Optional<String> trouble(LogPod pod) {
    return pod.progress()
        .why()
        .filter(any -> pod.state() == LogPod.State.GONE || isSilent(pod))
        .or(() -> progress(pod).flatMap(LogProgress::trouble));
  }

  /** After its gap, if it has left one. */
  static Optional<LogProgress> progress(LogPod pod) {
    return pod.gap().map(LogGap::since).or(pod.progress()::value);
  }

  private Optional<Chain> running() {
    return chain.filter(one -> !one.ended());
  }

  private boolean isOfChain(LogPod pod) {
    return running().filter(one -> one.timeline().equals(pod.timeline())).isPresent();
  }

  /**
   * A pod that has left a gap goes on while the next backup is made. On a busy cluster, a new one
   * would be too far behind that backup again. One look without an answer does not change that.
   */
  boolean bridges(LogPod pod) {
    return (pod.gap().isPresent() || !pod.progress().isKnown())
        && pod.state() == LogPod.State.UNDER_WAY
        && !pod.outdated()
        && chain.map(Chain::timeline).equals(Optional.of(pod.timeline()))
        && seen.cluster().map(seen.goal()::timeline).stream().allMatch(pod.timeline()::equals)
        && seen.goal()
            .place()
            .value()
            .map(BackupPlace::location)
            .equals(chain.map(Chain::location));
  }

  /** Also during an incident: a cluster that grows back takes writes. */
  private Optional<Turn> quorate() {
    return seen.cluster()
        .filter(
            turn ->
                turn.assessment().verdict() == Verdict.QUORATE && seen.goal().place().isKnown());
  }

  private Optional<LogOrder> order(Chain of, Turn turn) {
    Duration every = seen.every().orElseThrow();
    return turn.record()
        .lastKnown()
        .clusterId()
        .map(id -> new LogOrder(seen.at(), of.timeline(), id, of.revision(), every, members(turn)))
        .map(order -> order.withStart(ChainStart.toStore(of)));
  }

  /** The leader first, because it runs. The pod follows it only if no other member answers. */
  private static Map<String, URI> members(Turn turn) {
    return VoterUrls.of(turn.observation().goal(), turn.assessment());
  }

  /** Without a quorum, a pod stays: it may have revisions that no disk has. */
  private boolean isUseless(LogPod pod) {
    return !(isOfChain(pod) || bridges(pod))
        || isBeingForced()
        || pod.state() != LogPod.State.UNDER_WAY
        || quorate()
            .filter(
                turn ->
                    pod.outdated()
                        || isSilent(pod)
                        || hasFormerUrls(pod, turn)
                        || needsOtherMembers(pod, turn)
                        || hasLasted(pod.createdAt(), LONGEST_POD))
            .isPresent();
  }

  /** For example, the members have moved to TLS since the pod got its order. */
  private static boolean hasFormerUrls(LogPod pod, Turn turn) {
    Set<URI> urls =
        pod.members().stream()
            .map(turn.observation().goal()::clientUrl)
            .collect(Collectors.toSet());
    return pod.clientUrls().filter(ordered -> !ordered.equals(urls)).isPresent();
  }

  /**
   * A new pod takes seconds to start. So one that can go on stays while members join after a
   * rebuild, and while a backup is awaited.
   */
  private boolean needsOtherMembers(LogPod pod, Turn turn) {
    Set<String> up = turn.assessment().up().stream().map(Voter::name).collect(Collectors.toSet());
    boolean stays = (!seen.isCalm() || awaitsBackup) && up.containsAll(pod.members());
    return !stays && !pod.members().equals(members(turn).keySet());
  }

  /**
   * The survivor keeps the cluster id and uses revisions again, so a pod could mix two timelines.
   */
  private boolean isBeingForced() {
    return seen.cluster()
        .flatMap(turn -> Incidents.rebuilding(turn.record()))
        .flatMap(Incident::plan)
        .filter(plan -> plan.strategy() == Strategy.FORCE_NEW_CLUSTER)
        .isPresent();
  }

  private boolean isSilent(LogPod pod) {
    return !pod.progress().isKnown()
        && hasLasted(pod.createdAt(), SILENCE)
        && hasLasted(chain.orElseThrow().completeAt(), SILENCE);
  }

  private boolean hasLasted(Instant since, Duration time) {
    return !seen.at().isBefore(since.plus(time));
  }
}
