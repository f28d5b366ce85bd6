package dev.requorum.ports.record;

import java.util.Optional;

/**
 * The continuous log of the survivor's timeline, which may have revisions that the survivor lacks.
 * For a backup, it is the {@link Incident#omittedLog}.
 *
 * @param timeline its directory
 * @param storedRevision it was proven to be stored up to this one. It may have later ones
 * @param whyNot why the new directory gets nothing from it
 */
public record TopUp(String timeline, long storedRevision, Optional<String> whyNot) {

  public TopUp leftOut(String why) {
    return new TopUp(timeline, storedRevision, Optional.of(why));
  }

  public TopUp triedAgain() {
    return new TopUp(timeline, storedRevision, Optional.empty());
  }
}
