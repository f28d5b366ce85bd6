package dev.requorum.core.internal;

import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A loss goes on in a new incident when its survivor is abandoned. It keeps its time of detection.
 */
public final class SameLoss {

  private SameLoss() {}

  /** Returns the earlier incidents of the current incident's loss. */
  public static Stream<Incident> earlierIncidents(RecoveryRecord record) {
    Optional<Instant> loss = record.incident().map(Incident::detectedAt);
    return record.history().stream().filter(one -> loss.equals(Optional.of(one.detectedAt())));
  }
}
