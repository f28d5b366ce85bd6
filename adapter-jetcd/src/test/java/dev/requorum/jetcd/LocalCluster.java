package dev.requorum.jetcd;

import static dev.requorum.ports.etcd.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.common.io.MoreFiles;
import com.google.protobuf.ByteString;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.ClusterUnderTest;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.etcd.ProbeLimits;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.grpc.MethodDescriptor;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** A healthy cluster of real etcd processes {@code m0}, {@code m1} and so on, with the adapter. */
final class LocalCluster implements ClusterUnderTest {

  static final ProbeLimits LIMITS = new ProbeLimits(Duration.ofSeconds(5), Duration.ofSeconds(5));
  static final Duration WAIT_MAX = Duration.ofSeconds(60);

  final EtcdChannels channels = new EtcdChannels();
  private final Map<String, EtcdProcess> members = new TreeMap<>();
  private final Set<String> started = new TreeSet<>();
  private final Path directory = assertDoesNotThrow(() -> Files.createTempDirectory("requorum-"));
  private final List<String> options;

  LocalCluster(int voters, String... options) {
    this.options = List.of(options);
    IntStream.range(0, voters).forEach(i -> started.add("m" + i));
    started.forEach(name -> start(name, "new"));
    try {
      started.forEach(this::awaitQuorum);
    } catch (AssertionError e) {
      String log = contentOf(directory.resolve("log").toFile());
      close();
      throw new AssertionError(log, e);
    }
  }

  void awaitQuorum(String name) {
    eventually("a quorum", WAIT_MAX, () -> look(name).linearizableMembers(), Fact::isKnown);
  }

  EtcdView look(String... names) {
    return probe().probe(endpoints(names), LIMITS);
  }

  @Override
  public MemberProbe probe() {
    return new JetcdMemberProbe(channels);
  }

  @Override
  public Membership membership() {
    return new JetcdMembership(channels);
  }

  @Override
  public MemberEndpoint endpoint(String name) {
    return new MemberEndpoint(name, member(name).clientUrl, Optional.of(peerUrl(name)));
  }

  @Override
  public URI peerUrl(String name) {
    return member(name).peerUrl;
  }

  @Override
  public void kill(String name) {
    member(name).kill();
  }

  @Override
  public void hang(String name) {
    member(name).hang();
  }

  @Override
  public void start(String name) {
    started.add(name);
    start(name, "existing");
  }

  private void start(String name, String state) {
    List<String> peers = started.stream().map(one -> one + "=" + peerUrl(one)).toList();
    List<String> all = new ArrayList<>(options);
    all.add("--initial-cluster=" + String.join(",", peers));
    all.add("--initial-cluster-state=" + state);
    member(name).start(name, directory, all);
  }

  @Override
  public void put(String key, String value) {
    var request = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
    call(KVGrpc.getPutMethod(), request.setValue(ByteString.copyFromUtf8(value)).build());
  }

  @Override
  public void raise(Alarm alarm) {
    var request = JetcdMembership.about(alarm).setAction(AlarmRequest.AlarmAction.ACTIVATE);
    call(MaintenanceGrpc.getAlarmMethod(), request.build());
  }

  @Override
  public void authenticate() {
    var user = AuthUserAddRequest.newBuilder().setName("root").setPassword("root");
    var role = AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root");
    call(AuthGrpc.getUserAddMethod(), user.build());
    call(AuthGrpc.getUserGrantRoleMethod(), role.build());
    call(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
  }

  private <Q> void call(MethodDescriptor<Q, ?> method, Q request) {
    assertThat(channels.ask(endpoint("m0"), method, request, WAIT_MAX).why()).isEmpty();
  }

  @Override
  public void close() {
    channels.close();
    members.values().forEach(EtcdProcess::kill);
    assertDoesNotThrow(() -> MoreFiles.deleteRecursively(directory));
  }

  private EtcdProcess member(String name) {
    return members.computeIfAbsent(name, missing -> new EtcdProcess());
  }
}
