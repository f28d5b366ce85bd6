package dev.requorum.ports.record;

import dev.requorum.ports.etcd.MemberId;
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
 * @param replacements the members that were given up for their data, oldest first, at most as many
 * @param hashCheck empty if the voters were never compared
 * @param spentChoice the value of {@link dev.requorum.ports.RecoveryWish#survivor} that was seen
 *     while the cluster had a quorum. It does not apply to a later loss
 */
public record RecoveryRecord(
    int attempts,
    Optional<Incident> incident,
    List<Incident> history,
    LastKnown lastKnown,
    List<Replacement> replacements,
    Optional<HashCheck> hashCheck,
    Optional<Integer> spentChoice) {

  /** How many earlier incidents are kept. */
  public static final int HISTORY_LIMIT = 10;

  /** Creates a record without replacements, comparisons or a choice. */
  public RecoveryRecord(
      int attempts, Optional<Incident> incident, List<Incident> history, LastKnown lastKnown) {
    this(attempts, incident, history, lastKnown, List.of(), Optional.empty(), Optional.empty());
  }

  public RecoveryRecord {
    if (attempts < 0) {
      throw new IllegalArgumentException("attempts must be 0 or more, not " + attempts);
    }
    history = List.copyOf(history);
    replacements = List.copyOf(replacements);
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

  /** The incident in which a request is carried out; empty before it begins. */
  public Optional<Incident> incidentOf(RestoreRequest request) {
    return incidents().filter(one -> one.request().equals(Optional.of(request))).findAny();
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
   * Whether a human acknowledged the data loss of this incident. A requested restore that was
   * called off has none.
   *
   * @param named the incident that the current manifest acknowledges; used if the record no longer
   *     has the incident
   */
  public boolean isAcknowledged(String incidentId, Optional<String> named) {
    return incidents()
        .filter(one -> one.id().equals(incidentId))
        .findFirst()
        .map(one -> one.acknowledgedAt().isPresent() || one.calledOff())
        .orElse(named.equals(Optional.of(incidentId)));
  }

  public RecoveryRecord withIncident(Optional<Incident> next) {
    return new RecoveryRecord(
        attempts, next, history, lastKnown, replacements, hashCheck, spentChoice);
  }

  public RecoveryRecord withLastKnown(LastKnown next) {
    return new RecoveryRecord(
        attempts, incident, history, next, replacements, hashCheck, spentChoice);
  }

  public RecoveryRecord withOneMoreAttempt() {
    return new RecoveryRecord(
        attempts + 1, incident, history, lastKnown, replacements, hashCheck, spentChoice);
  }

  public RecoveryRecord withHistory(List<Incident> next) {
    return new RecoveryRecord(
        attempts, incident, next, lastKnown, replacements, hashCheck, spentChoice);
  }

  /** Adds a replacement, and drops the oldest one if there are too many. */
  public RecoveryRecord with(Replacement added) {
    List<Replacement> next =
        Stream.concat(replacements.stream(), Stream.of(added))
            .skip(Math.max(0, replacements.size() + 1 - HISTORY_LIMIT))
            .toList();
    return new RecoveryRecord(attempts, incident, history, lastKnown, next, hashCheck, spentChoice);
  }

  public RecoveryRecord with(HashCheck next) {
    return new RecoveryRecord(
        attempts, incident, history, lastKnown, replacements, Optional.of(next), spentChoice);
  }

  public RecoveryRecord withSpentChoice(Optional<Integer> next) {
    return new RecoveryRecord(
        attempts, incident, history, lastKnown, replacements, hashCheck, next);
  }

  /** The voters whose data was not that of a majority when they were last compared. */
  public List<MemberId> differing() {
    return hashCheck.map(HashCheck::differing).orElse(List.of());
  }
}
