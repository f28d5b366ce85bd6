package dev.requorum.fabric8.status;

import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.TopUp;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** {@link RestoreTry} with its additions as fields. */
record StoredRestoreTry(
    int number,
    OptionalLong capacity,
    boolean unusable,
    List<String> unusableFiles,
    boolean drains,
    Optional<String> whyNotDrained,
    Optional<Kept> kept,
    OptionalInt endedSessions,
    Optional<Replayed> replayed,
    Optional<TopUp> topUp,
    Optional<Integer> unseenTry,
    Optional<Long> furthestRevision,
    Optional<String> statefulSet) {

  static StoredRestoreTry of(RestoreTry tried) {
    return new StoredRestoreTry(
        tried.number(),
        tried.capacity(),
        tried.unusable(),
        tried.unusableFiles(),
        tried.drains(),
        tried.whyNotDrained(),
        tried.kept(),
        tried.endedSessions(),
        tried.replayed(),
        tried.topUp(),
        tried.unseenTry(),
        tried.furthestRevision(),
        tried.statefulSet());
  }

  RestoreTry read() {
    return new RestoreTry(
            number,
            capacity,
            unusable,
            unusableFiles,
            drains,
            whyNotDrained,
            kept,
            endedSessions,
            replayed,
            topUp)
        .withUnseenTry(unseenTry)
        .withFurthestRevision(furthestRevision)
        .withStatefulSet(statefulSet);
  }
}
