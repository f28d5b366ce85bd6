package dev.requorum.ports.backup;

/**
 * Where backups are stored. An adapter writes both texts, and the core only compares and keeps
 * them.
 *
 * @param location the same for two places if and only if they have the same files
 * @param access how a pod reaches it. It may name Secrets, but has no key and no password
 */
public record BackupPlace(String location, String access) {

  /** Whether the other place has the same files, even if it is reached with other keys. */
  public boolean isAt(BackupPlace other) {
    return location.equals(other.location);
  }
}
