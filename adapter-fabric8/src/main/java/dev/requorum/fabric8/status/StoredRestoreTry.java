package dev.requorum.fabric8.status;

import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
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
    Optional<Integer> unseenTry) {

  static SimpleModule binding() {
    return new SimpleModule()
        .addSerializer(RestoreTry.class, new StdDelegatingSerializer(new Writing()))
        .addDeserializer(RestoreTry.class, new StdDelegatingDeserializer<>(new Reading()));
  }

  private static final class Writing extends StdConverter<RestoreTry, StoredRestoreTry> {
    @Override
    public StoredRestoreTry convert(RestoreTry tried) {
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
          tried.unseenTry());
    }
  }

  private static final class Reading extends StdConverter<StoredRestoreTry, RestoreTry> {
    @Override
    public RestoreTry convert(StoredRestoreTry stored) {
      return new RestoreTry(
              stored.number(),
              stored.capacity(),
              stored.unusable(),
              stored.unusableFiles(),
              stored.drains(),
              stored.whyNotDrained(),
              stored.kept(),
              stored.endedSessions(),
              stored.replayed(),
              stored.topUp())
          .withUnseenTry(stored.unseenTry());
    }
  }
}
