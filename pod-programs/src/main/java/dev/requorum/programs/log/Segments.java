package dev.requorum.programs.log;

import java.io.IOException;
import java.util.Optional;

/** The segments of one timeline. */
public interface Segments {

  /**
   * Reads the segments with this revision and all later ones.
   *
   * @return why it stopped before the end of the log; empty if it did not, or the reader had enough
   */
  Optional<String> readFrom(long revision, StoredLog.Reader reader) throws IOException;
}
