package dev.requorum.programs.log;

import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.task.TimelineStart;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.Json;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The files {@code <timeline>/start.json}. Methods throw {@link BackupFailure} if the bucket fails.
 */
public record StoredStarts(Bucket bucket) {
  private static final String FILE = "start.json";

  /** Those of all timelines in this directory. */
  public List<TimelineStart> in(String timelines) {
    return bucket.directories(timelines).stream()
        .filter(one -> !one.equals(timelines + LogRecord.Chain.nameOf(Optional.empty())))
        .flatMap(one -> of(one).stream())
        .toList();
  }

  /** A damaged file fails, because discarded data could be restored without it. */
  public Optional<TimelineStart> of(String timeline) {
    return bucket
        .read(timeline + FILE)
        .map(
            json -> {
              try {
                TimelineStart start = Json.read(json, TimelineStart.class);
                if (!start.timeline().equals(timeline)) {
                  throw new IOException("it names another timeline");
                }
                return start;
              } catch (IOException e) {
                throw new BackupFailure(
                    timeline
                        + FILE
                        + " is damaged. To do without that rebuild and its log, rename the file",
                    e);
              }
            });
  }

  public void add(TimelineStart start) {
    bucket.write(start.timeline() + FILE, Json.write(start));
  }

  public void delete(TimelineStart start) {
    bucket.delete(start.timeline() + FILE);
  }
}
