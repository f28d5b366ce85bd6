package dev.requorum.ports.record;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state that another process needs to continue after this one dies: {@code status.recovery}.
 *
 * @param attempts how many destructive rebuilds began in the cluster's whole life; never decreases
 * @param incident the current incident, or the last one
 * @param history earlier incidents, oldest first, at most {@value #HISTORY_LIMIT}
 */
public record RecoveryRecord(
    int attempts, Optional<Incident> incident, List<Incident> history, LastKnown lastKnown) {

  /** How many earlier incidents are kept. */
  public static final int HISTORY_LIMIT = 10;

  public RecoveryRecord {
    if (attempts < 0) {
      throw new IllegalArgumentException("attempts must be 0 or more, not " + attempts);
    }
    history = List.copyOf(history);
  }

  /** Returns the record of a cluster without history. */
  public static RecoveryRecord empty() {
    return new RecoveryRecord(0, Optional.empty(), List.of(), LastKnown.nothing());
  }

  /** The incident that is being worked on; empty if there is none, or the last one is completed. */
  public Optional<Incident> ongoing() {
    return incident.filter(Incident::ongoing);
  }

  /** Returns all recorded incidents, oldest first. */
  public Stream<Incident> incidents() {
    return Stream.concat(history.stream(), incident.stream());
  }

  /**
   * Returns the claim uids of members that were passed over despite a later revision than the
   * survivor's. They may hold the last copy of those writes, and are kept until a human
   * acknowledges the loss.
   */
  public Set<String> volumesToKeep() {
    return Stream.concat(
            history.stream().filter(Incident::unacknowledged),
            incident.stream().filter(one -> one.acknowledgedAt().isEmpty()))
        .flatMap(one -> one.plan().stream())
        .flatMap(plan -> plan.passedOver().stream())
        .map(PassedOver::volumeUid)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Whether a human acknowledged the data loss of this incident.
   *
   * @param named the incident that the current manifest acknowledges; used if the record no longer
   *     has the incident
   */
  public boolean isAcknowledged(String incidentId, Optional<String> named) {
    return incidents()
        .filter(one -> one.id().equals(incidentId))
        .findFirst()
        .map(one -> one.acknowledgedAt().isPresent())
        .orElse(named.equals(Optional.of(incidentId)));
  }

  public RecoveryRecord withIncident(Optional<Incident> next) {
    return new RecoveryRecord(attempts, next, history, lastKnown);
  }

  public RecoveryRecord withLastKnown(LastKnown next) {
    return new RecoveryRecord(attempts, incident, history, next);
  }

  public RecoveryRecord withOneMoreAttempt() {
    return new RecoveryRecord(attempts + 1, incident, history, lastKnown);
  }

  public RecoveryRecord withHistory(List<Incident> next) {
    return new RecoveryRecord(attempts, incident, next, lastKnown);
  }
}
