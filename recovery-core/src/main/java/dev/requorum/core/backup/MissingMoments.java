package dev.requorum.core.backup;

import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.LogRecord.Chain;
import java.util.Optional;

/**
 * Says which moments lie between a log that has ended, and the backup with which it began again.
 */
public final class MissingMoments {
  private MissingMoments() {}

  /**
   * Empty unless it began again between these records, and has missed a revision of its timeline.
   */
  public static Optional<String> between(LogRecord before, LogRecord after) {
    return before
        .chain()
        .filter(Chain::ended)
        .flatMap(
            ended ->
                after
                    .chain()
                    .filter(
                        next ->
                            !next.ended()
                                && next.timeline().equals(ended.timeline())
                                && next.after() > ended.revision())
                    .map(
                        next ->
                            Words.around(
                                "The continuous log may lack the moments from %s to %s: "
                                    .formatted(ended.completeAt(), next.since()),
                                before.trouble().orElse("it had ended"),
                                "")));
  }
}
