package dev.requorum.core.sim;

import dev.requorum.core.database.Quota;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.move.SourceEtcd;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The simulated members as they answer the questions of a move. */
final class SourceAnswers implements SourceEtcd {
  final Set<String> keys = new HashSet<>();
  final Set<String> roots = new HashSet<>();
  long quota = Quota.DEFAULT.bytes();
  boolean authentication;
  boolean v2Keys;
  Function<MemberEndpoint, Fact<MemberEndpoint>> pinning = Fact::known;

  private final World world;

  SourceAnswers(World world) {
    this.world = world;
  }

  @Override
  public Fact<MemberEndpoint> pinned(MemberEndpoint member) {
    return pinning.apply(member);
  }

  @Override
  public Fact<Map<Member, List<URI>>> clientUrls(MemberEndpoint member) {
    return at(member)
        .map(
            asked ->
                asked.data.members.stream()
                    .collect(
                        Collectors.toMap(
                            one -> one,
                            one ->
                                world
                                    .running(one.id())
                                    .map(process -> OldCluster.clientUrl(process.pod))
                                    .toList())));
  }

  @Override
  public Fact<Metrics> metrics(MemberEndpoint member) {
    return at(member)
        .map(
            asked ->
                new Metrics(
                    quota,
                    world
                        .running()
                        .filter(other -> other != asked && world.raft.talk(asked, other))
                        .map(other -> other.data.id)
                        .collect(Collectors.toSet())));
  }

  @Override
  public Fact<ClusterId> askAsPeer(MemberEndpoint member) {
    return at(member).map(asked -> asked.data.cluster);
  }

  @Override
  public Fact<Boolean> hasAuthentication(MemberEndpoint member) {
    return world.etcd.denies
        ? Fact.unknown("etcdserver: user name is empty")
        : at(member).map(any -> authentication);
  }

  @Override
  public Fact<Boolean> isRoot(MemberEndpoint member, String user) {
    return at(member).map(any -> roots.contains(user));
  }

  @Override
  public Fact<Boolean> hasKey(MemberEndpoint member, String key) {
    return at(member).map(any -> keys.contains(key));
  }

  @Override
  public Fact<Boolean> servesV2Keys(MemberEndpoint member) {
    return at(member).map(any -> v2Keys);
  }

  private Fact<Etcd> at(MemberEndpoint member) {
    return world
        .running()
        .filter(
            one ->
                one.pod.ip.equals(member.clientUrl().getHost())
                    && !one.hangs
                    && world.net.talk(world.operator(0).place, one.machine.place))
        .findFirst()
        .map(Fact::known)
        .orElse(Fact.unknown("no answer"));
  }
}
