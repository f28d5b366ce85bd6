package dev.requorum.ports.task;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * When a rebuild began a timeline, and with which data. The log's pod stores it as {@code
 * <timeline>/start.json}.
 *
 * @param at no former timeline took a write after this time, and this one took none before it
 * @param link empty if the bucket is not known to have the data that it began with
 */
public record TimelineStart(String timeline, Instant at, Optional<Link> link) {
  public TimelineStart {
    Objects.requireNonNull(timeline, "timeline");
    Objects.requireNonNull(at, "at");
  }

  /**
   * The data of a backup and its log up to a revision, which the rebuild raised to another one.
   *
   * @param backup the path of its file
   */
  public record Link(String backup, long revision, long raisedTo) {
    public Link {
      Objects.requireNonNull(backup, "backup");
    }
  }

  public TimelineStart withoutLink() {
    return new TimelineStart(timeline, at, Optional.empty());
  }
}
