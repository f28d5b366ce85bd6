package dev.requorum.jetcd;

import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.etcd.Defragmenter;
import dev.requorum.ports.etcd.MemberEndpoint;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Defragments a member with a call of its maintenance API, for at most 15 minutes. */
public record JetcdDefragmenter(EtcdChannels channels) implements Defragmenter {

  private static final Duration BOUND = Duration.ofMinutes(15);

  /**
   * Starts it, and returns at once.
   *
   * @return why it failed; empty if it succeeded
   * @throws dev.requorum.ports.PortFailure if the endpoint cannot be used
   */
  public CompletableFuture<Optional<String>> start(MemberEndpoint member) {
    DefragmentRequest request = DefragmentRequest.getDefaultInstance();
    MemberChannel channel = channels.open(member);
    return channel
        .ask(MaintenanceGrpc.getDefragmentMethod(), request, TimeLimit.of(BOUND))
        .thenApply(Fact::why)
        .whenComplete((why, failure) -> channel.close());
  }

  @Override
  public Run defragment(MemberEndpoint member) {
    CompletableFuture<Outcome> end =
        start(member).thenApply(why -> why.map(Outcome::refused).orElseGet(Outcome::done));
    return () -> end.isDone() ? Optional.of(end.join()) : Optional.empty();
  }
}
