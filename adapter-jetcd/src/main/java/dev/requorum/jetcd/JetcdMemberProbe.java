package dev.requorum.jetcd;

import static dev.requorum.jetcd.MemberLook.all;
import static java.util.concurrent.CompletableFuture.anyOf;

import com.google.common.collect.Maps;
import dev.requorum.ports.Fact;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.History;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.ProbeLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@link MemberProbe} over one connection for each member.
 *
 * <p>It asks every member for the linearizable list, and waits for all that answer, as long as a
 * member may take. After that the first confirmed list is enough, up to the list's own limit. So a
 * dead member costs no more than its own limit. If confirmed lists differ, the list is unknown: the
 * membership is changing, or there are two clusters under these names.
 *
 * <p>The limits count only the time in which this process could have read an answer, so that a
 * member does not seem silent because the caller lacks CPU. That extends them by a minute at most.
 *
 * <p>A learner refuses to list members, so its {@code membersAsKnown} is always unknown.
 */
public final class JetcdMemberProbe implements MemberProbe {

  private static final Pattern FIGURE =
      Pattern.compile("etcd_debugging_mvcc_(compact_revision|current_revision|keys_total) (\\S+)");

  private final EtcdChannels channels;
  private final AlarmHashes hashes;
  private final VoterHashes compared;

  /** Uses the channels, and leaves them open. */
  public JetcdMemberProbe(EtcdChannels channels) {
    this.channels = channels;
    this.hashes = new AlarmHashes(channels);
    this.compared = new VoterHashes(channels);
  }

  @Override
  public EtcdView probe(List<MemberEndpoint> endpoints, ProbeLimits limits) {
    if (endpoints.isEmpty()) {
      return EtcdView.nothingAsked();
    }
    try (ListeningClock clock = channels.newClock()) {
      TimeLimit perMember = TimeLimit.by(clock, limits.perMember());
      TimeLimit list = TimeLimit.by(clock, limits.memberList());
      List<MemberLook> looks =
          endpoints.stream()
              .map(one -> new MemberLook(one, perMember, list).askAll(channels))
              .toList();
      clock.start();
      return view(looks, perMember, list);
    }
  }

  /** Asks each member for its status, and only the leader for a list. */
  @Override
  public EtcdView probeAgain(EtcdView healthy, ProbeLimits limits) {
    try (ListeningClock clock = channels.newClock()) {
      TimeLimit limit = TimeLimit.by(clock, limits.perMember());
      List<MemberLook> looks =
          healthy.answers().values().stream()
              .map(one -> new MemberLook(one.endpoint(), limit, limit).askAgain(channels, one))
              .toList();
      clock.start();
      return view(looks, limit, limit);
    }
  }

  @Override
  public Optional<Map<MemberId, DataHash>> hashes(List<MemberEndpoint> members) {
    return compared.of(members);
  }

  @Override
  public Fact<DataHash> hash(MemberEndpoint member, long revision) {
    try {
      return Fact.known(new MemberContent(channels).hash(member, revision));
    } catch (PortFailure e) {
      return Fact.unknown(String.valueOf(e.getMessage()));
    }
  }

  /** etcd tells its last compaction only in its metrics. */
  @Override
  public Fact<History> history(MemberEndpoint member) {
    Map<String, Long> found = new HashMap<>();
    return MetricsPage.read(
        member,
        "number of keys and revisions",
        line -> {
          Matcher figure = FIGURE.matcher(line);
          if (figure.matches()) {
            found.put(figure.group(1), (long) Double.parseDouble(figure.group(2)));
          }
          return found.size() < 3
              ? Optional.empty()
              : Optional.of(
                  new History(
                      found.getOrDefault("keys_total", 0L),
                      found.getOrDefault("current_revision", 0L)
                          - Math.max(0, found.getOrDefault("compact_revision", 0L))));
        });
  }

  private EtcdView view(List<MemberLook> looks, TimeLimit perMember, TimeLimit list) {
    try {
      var answered = all(looks, MemberLook::answered);
      // a new member serves only its peers for seconds. Beside a quorum, it is not waited for
      var seen = all(looks, look -> anyOf(look.answered(), look.servesPeersOnly()));
      var quorum = MemberLook.firstConfirmed(looks);
      perMember.await(anyOf(answered, quorum.thenCompose(by -> by.isPresent() ? seen : answered)));
      var alive = looks.stream().filter(look -> look.answer().status().isKnown()).toList();
      perMember.await(all(alive, MemberLook::confirmed));
      list.await(MemberLook.firstConfirmed(alive));
      List<MemberAnswer> answers =
          hashes.addTo(looks.stream().map(MemberLook::answer).toList(), perMember);
      return new EtcdView(Maps.uniqueIndex(answers, one -> one.endpoint().name()), agreed(looks));
    } finally {
      looks.forEach(MemberLook::close);
    }
  }

  private static Fact<List<Member>> agreed(List<MemberLook> looks) {
    List<List<Member>> lists =
        looks.stream().flatMap(look -> look.confirmedByNow().value().stream()).distinct().toList();
    return switch (lists.size()) {
      case 0 -> Fact.unknown(MemberLook.whyUnconfirmed(looks));
      case 1 -> Fact.known(lists.get(0));
      default -> Fact.unknown("the members confirm different member lists: " + lists);
    };
  }
}
