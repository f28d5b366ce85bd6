package dev.requorum.core.backup;

import dev.requorum.ports.Announcement;
import dev.requorum.ports.backup.BackupOrder;
import dev.requorum.ports.backup.BackupRecord;
import java.util.List;
import java.util.Optional;

/**
 * What to do next about a cluster's backups.
 *
 * @param next the record to store
 * @param answers to the requests
 * @param warnings each is to be announced once
 * @param progress what a try that takes long is doing
 */
public record BackupDecision(
    BackupRecord next,
    Act act,
    List<BackupRequest.Answer> answers,
    List<Announcement> warnings,
    Optional<String> progress) {
  /** Creates one without progress. */
  public BackupDecision(
      BackupRecord next, Act act, List<BackupRequest.Answer> answers, List<Announcement> warnings) {
    this(next, act, answers, warnings, Optional.empty());
  }

  public BackupDecision {
    answers = List.copyOf(answers);
    warnings = List.copyOf(warnings);
  }

  /** A call of {@link dev.requorum.ports.backup.BackupPods}, or none. */
  public sealed interface Act {}

  /** No try is known to exist, and none begins. */
  public record Idle() implements Act {}

  /** A try exists, and is left alone. */
  public record Await() implements Act {}

  public record Start(BackupOrder order) implements Act {}

  public record CompleteStart(String uid) implements Act {}

  public record Discard(String uid) implements Act {}

  /** Whether a try exists or begins. Then decide again within seconds. */
  public boolean isUnderWay() {
    return !(act instanceof Idle);
  }
}
