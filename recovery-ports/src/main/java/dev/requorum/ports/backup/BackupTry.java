package dev.requorum.ports.backup;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A pod that makes a backup, as Kubernetes has it. It carries its order, so any operator can follow
 * it.
 *
 * @param place where it stores its backup; empty if an earlier release started it
 * @param deadline when it must have ended
 * @param node the name of its node; empty while it has none
 * @param removalDue when its grace period ends; empty unless it was deleted or evicted
 * @param requests the ids of the requests that it serves
 */
public record BackupTry(
    String uid,
    Optional<BackupPlace> place,
    Instant createdAt,
    Instant deadline,
    Optional<String> node,
    Optional<Instant> removalDue,
    List<String> requests,
    Progress progress) {

  public BackupTry {
    requests = List.copyOf(requests);
  }

  /** What its kubelet reported last. */
  public sealed interface Progress {}

  /**
   * None of its containers has started. {@code trouble} is what keeps it from starting, if anything
   * does.
   */
  public record Starting(Optional<String> trouble) implements Progress {}

  /** It works on a step, which is in words for people. */
  public record Running(String step) implements Progress {}

  /**
   * It has restored its snapshot once, and stored it.
   *
   * @param notDeleted why old backups could not be deleted
   */
  public record Stored(StoredBackup backup, Optional<String> notDeleted) implements Progress {}

  /** It has ended without a backup, or can never start. */
  public record Failed(String why) implements Progress {}
}
