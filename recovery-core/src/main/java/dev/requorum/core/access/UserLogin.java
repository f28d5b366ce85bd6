package dev.requorum.core.access;

import java.time.Instant;
import java.util.Optional;

/**
 * Counts the logins of one user. Each has its own name in etcd, because a certificate alone is the
 * user that it names, and cannot be taken back. The operator stores a new number before it uses it.
 *
 * @param issued whether the user's Secret has had this login
 * @param rotation the last {@link SecretRotation} that this user has followed
 * @param keepsFormer whether that rotation has replaced the login before this one
 */
public record UserLogin(
    int number, boolean issued, Optional<Instant> rotation, boolean keepsFormer) {

  /** What is found under the name of the user's Secret. */
  public enum Found {
    LOGIN,
    /** The Secret is missing, or lacks the password or the key. */
    NO_LOGIN,
    /** It cannot be read, or has another owner. It may be a copy that an application uses. */
    UNKNOWN
  }

  public static UserLogin first() {
    return new UserLogin(0, false, Optional.empty(), false);
  }

  public UserLogin asIssued() {
    return new UserLogin(number, true, rotation, keepsFormer);
  }

  /**
   * The login that the user is to have now.
   *
   * @param exposed whether a Secret in the namespace of the cluster has its password or key
   */
  public UserLogin next(Found found, Optional<SecretRotation> latest, boolean exposed) {
    Optional<Instant> asked = latest.map(SecretRotation::askedAt).or(() -> rotation);
    if (issued && found == Found.NO_LOGIN) {
      return new UserLogin(number + 1, false, asked, false);
    }
    if (asked.equals(rotation)) {
      return this;
    }
    return exposed && (issued || found != Found.NO_LOGIN)
        ? new UserLogin(number + 1, false, asked, true)
        : new UserLogin(number, issued, asked, false);
  }

  /** Whether nothing that its Secret has may be used for this login. */
  public boolean replacesAnother() {
    return number > 0 && !issued;
  }

  public boolean hasFollowed(SecretRotation latest) {
    return rotation.equals(Optional.of(latest.askedAt()));
  }

  /** The number of the login that works beside this one for now; empty if none does. */
  public Optional<Integer> former(Optional<SecretRotation> latest) {
    return latest
        .filter(one -> keepsFormer && hasFollowed(one) && one.overlaps())
        .map(any -> number - 1);
  }
}
