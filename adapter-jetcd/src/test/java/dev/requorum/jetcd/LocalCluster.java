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
import dev.requorum.ports.etcd.Defragmenter;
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
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.grpc.MethodDescriptor;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * A healthy cluster of real etcd processes {@code m0}, {@code m1} and so on, with the adapter. They
 * run {@code $REQUORUM_BIN/etcd-$REQUORUM_ETCD_VERSION} on loopback.
 */
final class LocalCluster implements ClusterUnderTest {

  static final ProbeLimits LIMITS = new ProbeLimits(Duration.ofSeconds(5), Duration.ofSeconds(5));
  static final Duration WAIT_MAX = Duration.ofSeconds(60);

  /** The input closes with this JVM, however that ends, and etcd is killed then. */
  private static final String UNTIL_INPUT_ENDS = "\"$@\" >>\"$0\" 2>&1 & cat; kill -9 $!; wait";

  private static final AtomicInteger ADDRESSES_USED = new AtomicInteger();

  final EtcdChannels channels = new EtcdChannels();
  private final Map<String, String> addresses = new TreeMap<>();
  private final Map<String, Process> shells = new TreeMap<>();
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
    return new MemberEndpoint(name, url(name, 2379), Optional.of(peerUrl(name)));
  }

  @Override
  public URI peerUrl(String name) {
    return url(name, 2380);
  }

  @Override
  public void kill(String name) {
    assertDoesNotThrow(shells.get(name).getOutputStream()::close);
    assertThat(shells.get(name).onExit()).succeedsWithin(Duration.ofSeconds(10));
  }

  @Override
  public void hang(String name) {
    var etcd =
        shells
            .get(name)
            .children()
            .filter(one -> one.info().command().orElse("").contains("/etcd-"));
    var stop = new ProcessBuilder("kill", "-STOP", "" + etcd.findFirst().orElseThrow().pid());
    assertThat(assertDoesNotThrow(() -> stop.start().waitFor())).isZero();
  }

  @Override
  public void start(String name) {
    started.add(name);
    start(name, "existing");
  }

  private void start(String name, String state) {
    String version = System.getenv().getOrDefault("REQUORUM_ETCD_VERSION", "3.6.16");
    Path etcd = Path.of(System.getenv().getOrDefault("REQUORUM_BIN", ""), "etcd-" + version);
    assertThat(etcd).as("etcd in $REQUORUM_BIN").isExecutable();
    List<String> peers = started.stream().map(one -> one + "=" + peerUrl(one)).toList();
    var launch =
        new ProcessBuilder(
            "sh",
            "-c",
            UNTIL_INPUT_ENDS,
            directory.resolve("log").toString(),
            etcd.toString(),
            "--name=" + name,
            "--data-dir=" + directory.resolve(name),
            "--listen-client-urls=" + url(name, 2379),
            "--advertise-client-urls=" + url(name, 2379),
            "--listen-peer-urls=" + peerUrl(name),
            "--initial-advertise-peer-urls=" + peerUrl(name),
            "--initial-cluster=" + String.join(",", peers),
            "--initial-cluster-state=" + state,
            "--unsafe-no-fsync",
            "--log-level=warn");
    launch.command().addAll(options);
    shells.put(name, assertDoesNotThrow(launch::start));
  }

  @Override
  public Defragmenter defragmenter() {
    return new JetcdDefragmenter(channels);
  }

  /** etcd counts pages as free only after later writes. */
  @Override
  public void fragment() {
    IntStream.range(0, 8).forEach(version -> put("large", "x".repeat(1 << 19)));
    put("large", "small");
    long revision = look("m0").status("m0").orElseThrow().revision();
    call(
        KVGrpc.getCompactMethod(),
        CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build());
    eventually(
        "the pages are free",
        WAIT_MAX,
        () -> {
          put("later", "write");
          return look("m0").status("m0").orElseThrow();
        },
        status -> status.dbSizeInUse() < status.dbSize() / 2);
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
    shells.keySet().forEach(this::kill);
    assertDoesNotThrow(() -> MoreFiles.deleteRecursively(directory));
  }

  private URI url(String name, int port) {
    return URI.create(
        "http://" + addresses.computeIfAbsent(name, any -> unusedAddress()) + ":" + port);
  }

  /**
   * A loopback address that no other process uses. A free port of 127.0.0.1 could be taken before
   * etcd listens on it, by any connection that another member opens.
   */
  private static String unusedAddress() {
    int number = ADDRESSES_USED.getAndIncrement();
    return "127.%d.%d.%d"
        .formatted(1 + ProcessHandle.current().pid() % 254, number / 254, 1 + number % 254);
  }
}
