package dev.requorum.core.access;

import dev.requorum.ports.Worded;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces all that a reader of a cluster's Secrets could have taken: the CA, the key of tokens,
 * the administrator's password, and the logins of users.
 *
 * <p>This is its record. The operator stores a step before it does what the step asks for, and
 * takes the next one only when it has seen the result. So another process can go on at any moment.
 *
 * @param askedAt the time that the owner has named. It tells one rotation from another
 * @param since when this step began
 * @param formerCas the keys of the CAs that the cluster had at the beginning
 * @param revokedAt when this rotation, or else an earlier one, had removed all former logins.
 *     Members restart for each new value
 */
public record SecretRotation(
    Instant askedAt, Step step, Instant since, Set<String> formerCas, Optional<Instant> revokedAt) {

  /** In their order. */
  public enum Step implements Worded {
    /** Key, password and logins are replaced, and the replacement of the CA begins. */
    HANDING_OUT,
    /** Former logins and certificates still work, so that clients can read their Secrets again. */
    OVERLAPPING,
    /** Former users are removed. Passwords are set again, in case an intruder has changed one. */
    REVOKING,
    /** Members restart. etcd checks a connection and a watch only when they begin. */
    RESTARTING,
    DONE;

    private Step following() {
      return switch (this) {
        case HANDING_OUT -> OVERLAPPING;
        case OVERLAPPING -> REVOKING;
        case REVOKING -> RESTARTING;
        case RESTARTING, DONE -> DONE;
      };
    }
  }

  /** How the users in etcd compare with what the stored step asks for. */
  public enum Logins {
    /** Some are not as it asks yet, or could not be looked at. */
    BEHIND,
    /** All are as it asks, and some have their former login, too. */
    NEW_AND_FORMER,
    /** All are as it asks, or authentication is off. */
    NEW
  }

  /**
   * What is seen after the stored step was followed.
   *
   * @param restarted whether all members have started with the Secrets as they are now, and since
   *     {@link #revokedAt}
   */
  public record Seen(Instant at, Authorities cas, Logins logins, boolean restarted) {}

  public SecretRotation {
    formerCas = Set.copyOf(formerCas);
  }

  /**
   * Whether the owner asks for a rotation that has not begun. A request from before the cluster was
   * created came with its manifest, and does not count.
   */
  public static boolean isAsked(Optional<SecretRotation> last, Instant askedAt, Instant createdAt) {
    return !askedAt.isBefore(createdAt)
        && last.filter(one -> one.askedAt.equals(askedAt)).isEmpty();
  }

  /** Takes the place of a rotation that is under way. */
  public static SecretRotation begin(
      Instant askedAt, Authorities cas, Optional<SecretRotation> last, Instant now) {
    Set<String> former = new HashSet<>(cas.own());
    last.ifPresent(
        one -> one.formerCas.stream().filter(cas.accepted()::contains).forEach(former::add));
    return new SecretRotation(
        askedAt, Step.HANDING_OUT, inSeconds(now), former, last.flatMap(SecretRotation::revokedAt));
  }

  /**
   * Takes the next step if this one is complete.
   *
   * @param overlap how long clients have to read their Secrets again
   */
  public SecretRotation next(Seen seen, Duration overlap) {
    boolean followed = seen.restarted() && seen.logins() != Logins.BEHIND;
    boolean complete =
        switch (step) {
          case HANDING_OUT -> true;
          case OVERLAPPING ->
              !isFormer(seen.cas().accepted())
                  && (seen.logins() == Logins.NEW || !seen.at().isBefore(since.plus(overlap)));
          case REVOKING, RESTARTING ->
              !isFormer(seen.cas().accepted()) && seen.logins() == Logins.NEW;
          case DONE -> false;
        };
    if (!followed || !complete) {
      return this;
    }
    Instant now = inSeconds(seen.at());
    return new SecretRotation(
        askedAt,
        step.following(),
        now,
        formerCas,
        step == Step.REVOKING ? Optional.of(now) : revokedAt);
  }

  private static Instant inSeconds(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS);
  }

  /** Whether one of these CAs has to go. */
  public boolean isFormer(Set<String> cas) {
    return !Collections.disjoint(formerCas, cas);
  }

  /** Whether members go on accepting a former CA until a human changes that. */
  public boolean needsAnotherCa(Authorities cas) {
    return isFormer(cas.accepted())
        && (!isFormer(cas.own()) || (!cas.replaceable() && formerCas.containsAll(cas.own())));
  }

  /** Whether users keep their former logins. */
  public boolean overlaps() {
    return step == Step.HANDING_OUT || step == Step.OVERLAPPING;
  }

  /** Whether a backup of that time may have former logins, so that a restore must remove them. */
  public static boolean hasFormerLogins(Instant takenAt, Instant revokedAt) {
    return !takenAt.isAfter(revokedAt);
  }
}
