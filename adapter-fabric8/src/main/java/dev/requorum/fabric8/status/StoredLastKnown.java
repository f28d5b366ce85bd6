package dev.requorum.fabric8.status;

import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RemovedMember;
import java.util.List;
import java.util.Optional;

/**
 * {@link LastKnown} with its additions as fields. {@code diverged} is stored only if it is true.
 */
record StoredLastKnown(
    boolean bootstrapped,
    Optional<ClusterId> clusterId,
    List<KnownMember> members,
    Optional<String> directory,
    Optional<Boolean> diverged,
    List<RemovedMember> removed) {

  static SimpleModule binding() {
    return new SimpleModule()
        .addSerializer(LastKnown.class, new StdDelegatingSerializer(new Writing()))
        .addDeserializer(LastKnown.class, new StdDelegatingDeserializer<>(new Reading()));
  }

  private static final class Writing extends StdConverter<LastKnown, StoredLastKnown> {
    @Override
    public StoredLastKnown convert(LastKnown known) {
      return new StoredLastKnown(
          known.bootstrapped(),
          known.clusterId(),
          known.members(),
          known.dataDirectory(),
          known.diverged() ? Optional.of(true) : Optional.empty(),
          known.removed());
    }
  }

  private static final class Reading extends StdConverter<StoredLastKnown, LastKnown> {
    @Override
    public LastKnown convert(StoredLastKnown stored) {
      return new LastKnown(
              stored.bootstrapped(),
              stored.clusterId(),
              stored.members(),
              stored.directory(),
              stored.diverged().orElse(false))
          .withRemoved(stored.removed());
    }
  }
}
