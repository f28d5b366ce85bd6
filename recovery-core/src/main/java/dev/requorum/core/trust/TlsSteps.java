package dev.requorum.core.trust;

import dev.requorum.ports.kubernetes.Serving;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Decides how a cluster in plain text moves to TLS and keeps its quorum. First the members restart,
 * one at a time, to serve clients over both, so that the clients can move. Then they restart again
 * to use TLS alone. A member cannot serve its peers over both: the recovery engine lists it under
 * its new URL as soon as it has restarted.
 *
 * @param template how the pod template serves
 * @param wanted whether the manifest asks for TLS
 * @param rolledOut whether all pods are ready and have that template
 * @param plainTextUntil the end of the time in which clients can use both; empty before it begins
 */
public record TlsSteps(
    Serving template, boolean wanted, boolean rolledOut, Optional<Instant> plainTextUntil) {

  /** How members are to serve now: as the template says, or the next step. */
  public Serving next(Instant now) {
    if (!wanted || !rolledOut) {
      return template;
    }
    return switch (template) {
      case PLAIN_TEXT -> Serving.BOTH;
      case BOTH ->
          plainTextUntil.filter(end -> !now.isBefore(end)).isPresent() ? Serving.TLS : template;
      case TLS -> template;
    };
  }

  /** The end to store if none is. The time for clients begins when all members serve over both. */
  public Optional<Instant> firstEnd(Instant now, Duration overlap) {
    return template == Serving.BOTH && rolledOut
        ? Optional.of(now.plus(overlap).truncatedTo(ChronoUnit.SECONDS))
        : Optional.empty();
  }
}
