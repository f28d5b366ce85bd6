package dev.requorum.core.trust;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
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

  /** The state of an issuer that has stored its next CA, which does not sign yet. */
  public static <C> CaReplacement<C> awaiting(C next, Instant createdAt, Set<C> trusted) {
    return new CaReplacement<>(trusted, Set.of(next), false, createdAt);
  }

  /**
   * The state of an issuer whose newest CA signs.
   *
   * @param issuedAt when each certificate in use was made. Clients have their time from the last
   */
  public static <C> CaReplacement<C> signedBy(C signer, List<Instant> issuedAt, Set<C> trusted) {
    Instant since = issuedAt.stream().max(Instant::compareTo).orElse(Instant.EPOCH);
    return new CaReplacement<>(trusted, Set.of(signer), true, since);
  }

  /**
   * The state of an issuer that passes on the certificates of another one. Those of another CA wait
   * until the members trust it. They are issued one after the other, so their CAs can differ.
   *
   * @param casOfIssued for each of the newest certificates, the CAs that came with it
   * @param onlyRenewed whether each of them leads to its CA as the one in use does
   * @param stored the CAs that the members are told to trust; none for a new cluster
   */
  public static <C> CaReplacement<C> passingOn(
      List<Set<C>> casOfIssued, boolean onlyRenewed, Set<C> stored, Instant lastStep) {
    Set<C> newest = new LinkedHashSet<>();
    casOfIssued.forEach(newest::addAll);
    Set<C> trusted = stored.isEmpty() ? newest : stored;
    boolean sameCas = casOfIssued.stream().allMatch(trusted::equals);
    return new CaReplacement<>(trusted, newest, sameCas || onlyRenewed, lastStep);
  }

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
