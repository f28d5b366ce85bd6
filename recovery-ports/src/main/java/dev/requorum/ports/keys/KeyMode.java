package dev.requorum.ports.keys;

import dev.requorum.ports.Worded;

/** Which keys a restore writes. Each mode does all that the one before it does. */
public enum KeyMode implements Worded {
  /** Creates the keys that are missing. */
  MISSING,
  /** Resets the keys that have another value. */
  CHANGED,
  /** Deletes the keys that did not exist. */
  EXACT
}
