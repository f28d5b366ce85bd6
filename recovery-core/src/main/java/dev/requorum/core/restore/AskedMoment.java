package dev.requorum.core.restore;

import dev.requorum.core.engine.Turn;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.task.Moment;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The moment that a request names, and how far the log is from it. */
record AskedMoment(Moment moment, Instant askedAt, Optional<LogRecord> log, Turn turn) {
  /** For the log to have the moment, and for a pod to start. */
  static final Duration PATIENCE = Duration.ofMinutes(3);

  static final String WAITING = "Waiting until all writes up to that moment are stored";

  Optional<String> refusal() {
    return moment
        .at()
        .filter(any -> moment.isInFuture(askedAt))
        .map(time -> time + " is in the future. Name an earlier time");
  }

  boolean isWorthWaiting() {
    Instant now = turn.observation().at();
    return moment.at().filter(now::isBefore).isPresent()
        || (logIsBehind() && now.isBefore(askedAt.plus(PATIENCE)));
  }

  /** Why a log that was replayed to its end may lack writes before the time that is asked for. */
  Optional<String> whyNoLater() {
    return moment
        .at()
        .flatMap(time -> logIsBehind() ? Optional.of("the log is behind") : endBefore(time));
  }

  private boolean logIsBehind() {
    long written =
        turn.assessment().up().stream()
            .flatMap(voter -> voter.status().stream())
            .mapToLong(MemberStatus::revision)
            .max()
            .orElse(0);
    return log.flatMap(LogRecord::chain)
        .filter(chain -> !chain.ended())
        .filter(
            chain ->
                moment
                    .at()
                    .map(time -> !chain.completeAt().isAfter(time))
                    .orElseGet(
                        () ->
                            chain.revision() < moment.revision().orElseThrow()
                                && moment.revision().orElseThrow() <= written))
        .isPresent();
  }

  private Optional<String> endBefore(Instant time) {
    return log.flatMap(LogRecord::chain)
        .filter(LogRecord.Chain::ended)
        .map(LogRecord.Chain::completeAt)
        .filter(time::isAfter)
        .map(end -> "the log ended after " + end);
  }
}
