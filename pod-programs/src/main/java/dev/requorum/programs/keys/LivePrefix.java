package dev.requorum.programs.keys;

import com.google.common.collect.Iterators;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.MemberPrefix;
import dev.requorum.jetcd.PrefixWatch;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.keys.KeyOrder;
import dev.requorum.programs.compare.Voters;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Optional;

/** The prefix that is written, through whichever member serves. */
final class LivePrefix implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Duration AFTER_FAILURE = Duration.ofMillis(200);

  interface Step<T> {
    T run() throws IOException, MemberPrefix.Compacted;
  }

  private final Iterator<MemberPrefix> members;
  private MemberPrefix member;
  private Optional<PrefixWatch> watch = Optional.empty();

  LivePrefix(KeyOrder order, EtcdChannels channels) {
    ByteBuffer target = ByteBuffer.wrap(HexFormat.of().parseHex(order.target()));
    members =
        Iterators.cycle(
            Voters.endpoints(order.cluster(), order.members()).stream()
                .map(one -> new MemberPrefix(channels, one, target))
                .toList());
    member = members.next();
  }

  MemberPrefix member() {
    return member;
  }

  /** That of the present member. If it has none yet, it begins after this revision. */
  PrefixWatch watch(long after) {
    watch = watch.or(() -> Optional.of(new PrefixWatch(member, after)));
    return watch.orElseThrow();
  }

  /**
   * Repeats a step that fails with the next member.
   *
   * @throws PortFailure after a minute
   */
  <T> T insisting(Step<T> step) throws IOException, MemberPrefix.Compacted, InterruptedException {
    Instant end = Instant.now().plus(PATIENCE);
    while (true) {
      try {
        return step.run();
      } catch (PortFailure e) {
        if (Instant.now().isAfter(end)) {
          throw e;
        }
        close();
        member = members.next();
        Thread.sleep(AFTER_FAILURE.toMillis());
      }
    }
  }

  @Override
  public void close() {
    watch.ifPresent(PrefixWatch::close);
    watch = Optional.empty();
  }
}
