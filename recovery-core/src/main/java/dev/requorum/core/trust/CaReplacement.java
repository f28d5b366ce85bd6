package dev.requorum.core.trust;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Replaces the CA of a cluster without a failed handshake. etcd reads certificates again at each
 * connection, but the trusted CAs only when it starts, so there are three steps:
 *
 * <ol>
 *   <li>Members and clients trust the new CA too. The members restart, one at a time.
 *   <li>They get certificates of the new CA.
 *   <li>They trust the new CA alone. The members restart again.
 * </ol>
 *
 * This is the record of a replacement. An issuer derives it from its Secrets, and stores each step
 * before it hands out what follows from it.
 *
 * @param <C> what identifies a CA
 * @param trusted the CAs in {@code ca.crt}. Their order is kept, because another one would restart
 *     the members
 * @param newest the CAs that remain in the end
 * @param newestInUse whether their certificates may be handed out
 * @param since when the last step was taken
 */
public record CaReplacement<C>(Set<C> trusted, Set<C> newest, boolean newestInUse, Instant since) {

  /**
   * Takes the next step if the members are ready for it, and clients had time to read their files.
   *
   * @param overlap how long clients have for that
   */
  public CaReplacement<C> next(TrustObservation seen, Duration overlap) {
    Instant now = seen.at().truncatedTo(ChronoUnit.SECONDS);
    if (!trusted.containsAll(newest)) {
      Set<C> both = new LinkedHashSet<>(trusted);
      both.addAll(newest);
      return new CaReplacement<>(both, newest, newestInUse, now);
    }
    if (!awaitsMembers(seen.at(), overlap)) {
      return this;
    }
    if (!newestInUse) {
      return seen.allTrustTheFile() ? new CaReplacement<>(trusted, newest, true, now) : this;
    }
    return seen.allPresentNewest() ? new CaReplacement<>(newest, newest, true, now) : this;
  }

  /** Whether the next step depends only on the members. */
  boolean awaitsMembers(Instant now, Duration overlap) {
    return isUnderWay() && !now.isBefore(nextStep(overlap));
  }

  public boolean isUnderWay() {
    return !newestInUse || !trusted.equals(newest);
  }

  /** The earliest time for the next step. */
  public Instant nextStep(Duration overlap) {
    return since.plus(overlap);
  }
}
