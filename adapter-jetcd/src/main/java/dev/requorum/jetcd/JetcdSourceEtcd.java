package dev.requorum.jetcd;

import com.google.common.net.InetAddresses;
import com.google.protobuf.ByteString;
import dev.requorum.ports.Fact;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.access.Accounts;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.move.SourceEtcd;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.RangeRequest;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** {@link SourceEtcd} over channels that serve only this source. Each request may take 3 to 5 s. */
public record JetcdSourceEtcd(EtcdChannels channels) implements SourceEtcd {
  private static final Duration BOUND = Duration.ofSeconds(3);
  private static final Pattern QUOTA =
      Pattern.compile("(?m)^etcd_server_quota_backend_bytes (-?[0-9]+(\\.[0-9]+)?(e\\+[0-9]+)?)$");

  /** etcd can count a peer twice after a member was replaced. */
  private static final Pattern PEER =
      Pattern.compile(
          "(?m)^etcd_network_active_peers\\{.*Remote=\"([0-9a-f]{1,16})\"} [1-9][0-9]*$");

  @Override
  public Fact<MemberEndpoint> pinned(MemberEndpoint member) {
    URI url = member.clientUrl();
    if ("https".equals(url.getScheme())) {
      return Fact.known(member);
    }
    InetSocketAddress found = new InetSocketAddress(url.getHost(), url.getPort());
    return found.isUnresolved()
        ? Fact.unknown(url.getHost() + " has no address")
        : Fact.known(
            new MemberEndpoint(
                member.name(),
                URI.create(
                    "http://"
                        + InetAddresses.toUriString(found.getAddress())
                        + ":"
                        + url.getPort()),
                member.peerUrl(),
                member.cluster()));
  }

  @Override
  public Fact<Map<Member, List<URI>>> clientUrls(MemberEndpoint member) {
    return attempt(
        () ->
            channels
                .ask(
                    member,
                    ClusterGrpc.getMemberListMethod(),
                    MemberListRequest.getDefaultInstance(),
                    BOUND)
                .map(JetcdSourceEtcd::clientUrls));
  }

  private static Map<Member, List<URI>> clientUrls(MemberListResponse response) {
    Map<Member, List<URI>> urls = new TreeMap<>();
    response
        .getMembersList()
        .forEach(
            one ->
                urls.put(
                    MemberChannel.readMember(one),
                    one.getClientURLsList().stream().map(URI::create).toList()));
    return urls;
  }

  @Override
  public Fact<Metrics> metrics(MemberEndpoint member) {
    return page(member, member.clientUrl().resolve("/metrics"), any -> false)
        .flatMap(JetcdSourceEtcd::metrics);
  }

  static Fact<Metrics> metrics(String page) {
    Matcher quota = QUOTA.matcher(page);
    if (!quota.find()) {
      return Fact.unknown("its port for clients serves no /metrics with a quota");
    }
    long bytes = (long) Double.parseDouble(quota.group(1));
    return Fact.known(
        new Metrics(
            bytes < 0 ? Long.MAX_VALUE : bytes,
            PEER.matcher(page)
                .results()
                .map(peer -> MemberId.parse(peer.group(1)))
                .collect(Collectors.toSet())));
  }

  /** That port can take 5 s to close the connection after its answer. */
  @Override
  public Fact<ClusterId> askAsPeer(MemberEndpoint member) {
    return page(
            member,
            member.peerUrl().orElseThrow().resolve("/members"),
            head -> PeerPort.clusterIn(head).isPresent())
        .flatMap(
            page ->
                PeerPort.clusterIn(page)
                    .map(Fact::known)
                    .orElse(Fact.unknown("no etcd answers there")));
  }

  @Override
  public Fact<Boolean> hasAuthentication(MemberEndpoint member) {
    return attempt(() -> Fact.known(new JetcdAccounts(channels, member).overview().on()));
  }

  @Override
  public Fact<Boolean> isRoot(MemberEndpoint member, String user) {
    Accounts accounts = new JetcdAccounts(channels, member);
    return attempt(
        () ->
            Fact.known(
                accounts.overview().users().contains(user)
                    && accounts.rolesOf(user).contains(Accounts.ROOT)));
  }

  @Override
  public Fact<Boolean> hasKey(MemberEndpoint member, String key) {
    RangeRequest request =
        RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setCountOnly(true).build();
    return attempt(
        () ->
            channels
                .ask(member, KVGrpc.getRangeMethod(), request, BOUND)
                .map(found -> found.getCount() > 0));
  }

  @Override
  public Fact<Boolean> servesV2Keys(MemberEndpoint member) {
    return page(member, member.clientUrl().resolve("/v2/keys"), any -> false)
        .map(page -> page.contains("\"nodes\":"));
  }

  private Fact<String> page(MemberEndpoint member, URI url, Predicate<CharSequence> isEnough) {
    return attempt(() -> channels.page(member, url, isEnough, TimeLimit.of(BOUND)));
  }

  /** A source can list URLs that are not valid. */
  private static <T> Fact<T> attempt(Supplier<Fact<T>> question) {
    try {
      return question.get();
    } catch (PortFailure | IllegalArgumentException e) {
      return Fact.unknown(String.valueOf(e.getMessage()));
    }
  }
}
