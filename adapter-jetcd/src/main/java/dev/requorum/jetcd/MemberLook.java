package dev.requorum.jetcd;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.common.base.Stopwatch;
import dev.requorum.ports.Fact;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The questions to one member that are under way. One thread asks and reads. */
final class MemberLook implements AutoCloseable {

  private static final long GREETING_MILLIS = 100;

  /** A busy member, or a busy operator, is slow at both ports. */
  private static final int TIMES_PEER_PORT = 5;

  private final MemberEndpoint endpoint;
  private final TimeLimit perMember;
  private final TimeLimit list;
  private Optional<MemberChannel> channel = Optional.empty();
  private CompletableFuture<Fact<MemberStatus>> status = new CompletableFuture<>();
  private CompletableFuture<Fact<List<Member>>> members = new CompletableFuture<>();
  private CompletableFuture<Fact<List<Member>>> confirmed = new CompletableFuture<>();
  private CompletableFuture<PeerPort.Answer> peers = new CompletableFuture<>();
  private CompletableFuture<Void> servesPeersOnly = new CompletableFuture<>();

  MemberLook(MemberEndpoint endpoint, TimeLimit perMember, TimeLimit list) {
    this.endpoint = endpoint;
    this.perMember = perMember;
    this.list = list;
  }

  /** Asks for the status and both member lists, and at the peer port unless clients are served. */
  MemberLook askAll(EtcdChannels channels) {
    return ask(
        channels,
        open -> {
          if (!open.isServed()) {
            peers = channels.askPeerPort(endpoint, perMember);
          }
          members = open.members(perMember);
          confirmed = open.confirmed(list);
          Stopwatch asked = Stopwatch.createStarted();
          servesPeersOnly = peers.thenCompose(answer -> staysMute(answer, asked.elapsed()));
          status = open.status(perMember);
        });
  }

  /** Asks for the status, and the leader also for the list that a quorum confirms. */
  MemberLook askAgain(EtcdChannels channels, MemberAnswer before) {
    boolean led = before.status().value().filter(MemberStatus::leadsItself).isPresent();
    return ask(
        channels,
        open -> {
          members = completedFuture(before.membersAsKnown());
          confirmed = led ? open.confirmed(list) : unknown("only the leader was asked");
          status = open.status(perMember);
        });
  }

  /** Asks only for the list that a quorum confirms. */
  MemberLook askQuorum(EtcdChannels channels) {
    return ask(channels, open -> confirmed = open.confirmed(list));
  }

  private MemberLook ask(EtcdChannels channels, Consumer<MemberChannel> questions) {
    try {
      channel = Optional.of(channels.open(endpoint));
      channel.ifPresent(questions);
    } catch (PortFailure unusable) {
      String why = unusable.getMessage();
      status = unknown(why);
      members = unknown(why);
      confirmed = unknown(why);
    }
    return this;
  }

  private static <T> CompletableFuture<Fact<T>> unknown(String why) {
    return completedFuture(Fact.unknown(why));
  }

  private CompletableFuture<Void> staysMute(PeerPort.Answer answer, Duration took) {
    CompletableFuture<Void> never = new CompletableFuture<>();
    Duration wait = Duration.ofMillis(Math.max(GREETING_MILLIS, TIMES_PEER_PORT * took.toMillis()));
    return answer.cluster().isEmpty()
        ? never
        : perMember
            .timers()
            .apply(wait)
            .thenCompose(now -> isServed() ? never : completedFuture(null));
  }

  /** The first look whose list a quorum confirms; empty when no more lists can come. */
  static CompletableFuture<Optional<MemberLook>> firstConfirmed(List<MemberLook> looks) {
    CompletableFuture<Optional<MemberLook>> first = new CompletableFuture<>();
    Function<MemberLook, CompletableFuture<?>> offer =
        look -> look.confirmed.thenApply(one -> one.isKnown() && first.complete(Optional.of(look)));
    var unused = all(looks, offer).thenRun(() -> first.complete(Optional.empty()));
    return first;
  }

  static CompletableFuture<Void> all(
      List<MemberLook> looks, Function<MemberLook, CompletableFuture<?>> part) {
    return CompletableFuture.allOf(looks.stream().map(part).toArray(CompletableFuture[]::new));
  }

  static String whyUnconfirmed(List<MemberLook> looks) {
    return looks.stream()
        .flatMap(look -> look.confirmedByNow().why().stream())
        .collect(Collectors.joining("; "));
  }

  /** Done when the member's own two answers are in, or known not to come. */
  CompletableFuture<Void> answered() {
    return CompletableFuture.allOf(status, members);
  }

  /** Done when the member has named its cluster at its peer port, and stays mute to clients. */
  CompletableFuture<Void> servesPeersOnly() {
    return servesPeersOnly;
  }

  CompletableFuture<Fact<List<Member>>> confirmed() {
    return confirmed;
  }

  Fact<List<Member>> confirmedByNow() {
    return confirmed.getNow(Fact.unknown(answer().status().why().orElseGet(list::passed)));
  }

  /** What has come in so far. */
  MemberAnswer answer() {
    String silence = servesPeersOnly.isDone() ? "it serves no clients yet" : perMember.passed();
    Fact<MemberStatus> said = status.getNow(Fact.unknown(silence));
    PeerPort.Answer peer = peers.getNow(PeerPort.Answer.NONE);
    Optional<String> tlsFailure = channel.flatMap(MemberChannel::tlsFailure).or(peer::tlsFailure);
    return new MemberAnswer(
        endpoint,
        said,
        members.getNow(Fact.unknown(silence)),
        said.isKnown() || isServed() ? Optional.empty() : peer.cluster(),
        said.isKnown() ? Optional.empty() : tlsFailure);
  }

  MemberChannel channel() {
    return channel.orElseThrow();
  }

  /** A member that has spoken at its client port is slow, and no more. */
  private boolean isServed() {
    return channel.filter(MemberChannel::isServed).isPresent();
  }

  @Override
  public void close() {
    channel.ifPresent(MemberChannel::close);
    peers.complete(PeerPort.Answer.NONE);
  }
}
