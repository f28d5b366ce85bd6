package dev.requorum.operator.certificates;

import com.google.common.collect.Sets;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Replaces the CA of a cluster without a failed handshake, for both issuers. etcd reads
 * certificates again at each connection, but the trusted CAs only when it starts, so there are
 * three steps:
 *
 * <ol>
 *   <li>Members and clients trust the new CA too. The members restart, one at a time.
 *   <li>They get certificates of the new CA.
 *   <li>They trust the new CA alone. The members restart again.
 * </ol>
 *
 * The issuer derives this state from the Secrets.
 *
 * @param trusted the CAs in {@code ca.crt}. Another order would restart the members
 * @param newest the CAs that remain in the end
 * @param newestInUse whether their certificates may be handed out
 * @param since when the last step was taken
 */
record CaReplacement(
    Set<X509Certificate> trusted, Set<X509Certificate> newest, boolean newestInUse, Instant since) {

  /**
   * Takes the next step if the members are ready for it, and clients had time to read their files.
   *
   * @param isNew whether a certificate comes from the newest CAs
   */
  CaReplacement advance(TlsRound round, ClusterSecrets secrets, Predicate<X509Certificate> isNew) {
    Instant now = round.now().truncatedTo(ChronoUnit.SECONDS);
    if (!isUnderWay()) {
      return this;
    }
    if (!trusted.containsAll(newest)) {
      return new CaReplacement(Sets.union(trusted, newest), newest, newestInUse, now);
    }
    if (round.now().isBefore(nextStep(round))) {
      return this;
    }
    if (!newestInUse) {
      boolean restarted = round.members().trust(secrets.trustId(trusted));
      return restarted ? new CaReplacement(trusted, newest, true, now) : this;
    }
    return round.members().present(isNew) ? new CaReplacement(newest, newest, true, now) : this;
  }

  boolean isUnderWay() {
    return !newestInUse || !trusted.equals(newest);
  }

  /** The earliest time for the next step. */
  Instant nextStep(TlsRound round) {
    return since.plus(round.overlap());
  }
}
