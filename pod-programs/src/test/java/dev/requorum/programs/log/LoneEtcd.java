package dev.requorum.programs.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import dev.requorum.core.backup.BackupName;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.fabric8.controlplane.FreePorts;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.MemberContent;
import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.bucket.Catalog;
import dev.requorum.programs.compare.SnapshotData;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/** One etcd as a plain process on loopback. */
public final class LoneEtcd implements AutoCloseable {
  public static final ClusterRef CLUSTER = new ClusterRef("default", "demo");
  public final MemberEndpoint endpoint;
  public final ManagedChannel channel;
  public final EtcdChannels channels = new EtcdChannels();
  private final String version;
  private final ProcessBuilder launch;
  private Process process;

  /** Starts with the data in this directory, if it has any. */
  public LoneEtcd(String version, Path directory, String... options) throws IOException {
    this.version = version;
    URI url = freeUrl();
    endpoint = new MemberEndpoint("demo-0", url, Optional.empty());
    channel = ManagedChannelBuilder.forAddress(url.getHost(), url.getPort()).usePlaintext().build();
    launch =
        new ProcessBuilder(
                Binaries.path("etcd-" + version).toString(),
                "--data-dir=" + directory,
                "--listen-client-urls=" + url,
                "--advertise-client-urls=" + url,
                "--listen-peer-urls=" + freeUrl(),
                "--max-request-bytes=12000000",
                "--unsafe-no-fsync")
            .redirectError(directory.resolveSibling(directory.getFileName() + ".log").toFile());
    launch.command().addAll(List.of(options));
    start();
  }

  /** Restores a snapshot as etcdutl does it, and starts with that. */
  public static LoneEtcd restoring(String version, Path snapshot, String... options)
      throws IOException, InterruptedException {
    return new LoneEtcd(version, restore(version, snapshot, options));
  }

  /** Returns the data directory. */
  public static Path restore(String version, Path snapshot, String... options)
      throws IOException, InterruptedException {
    Path directory = snapshot.resolveSibling(snapshot.getFileName() + ".etcd");
    etcdutl(version, "snapshot", "status", snapshot.toString());

    String[] restore = {"snapshot", "restore", snapshot.toString(), "--data-dir=" + directory};
    etcdutl(version, ObjectArrays.concat(restore, options, String.class));
    return directory;
  }

  private static void etcdutl(String version, String... words)
      throws IOException, InterruptedException {
    ProcessBuilder command = new ProcessBuilder(Binaries.path("etcdutl-" + version).toString());
    command.command().addAll(List.of(words));
    Process run = command.redirectErrorStream(true).start();
    String said = new String(run.getInputStream().readAllBytes(), UTF_8);
    assertThat(run.waitFor()).as(said).isZero();
  }

  public static URI freeUrl() throws IOException {
    return URI.create("http://127.0.0.1:" + FreePorts.next());
  }

  public void start() throws IOException {
    process = launch.start();
    Await.until("etcd serves", Duration.ofMinutes(1), this::serves, this::lastWords);
    channel.resetConnectBackoff();
  }

  private String lastWords() {
    try {
      List<String> lines = Files.readAllLines(launch.redirectError().file().toPath());
      return process
          + "\n"
          + String.join("\n", lines.subList(Math.max(0, lines.size() - 5), lines.size()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean serves() {
    try {
      return confirmed().revision() > 0;
    } catch (PortFailure notYet) {
      return false;
    }
  }

  public MemberRevisions.Confirmed confirmed() {
    return new MemberRevisions(channels, endpoint).confirmed();
  }

  public int watchers() {
    return metric("etcd_debugging_mvcc_watcher_total ");
  }

  /** How many watches it was asked for since it started. */
  public int watches() {
    return metric(
        "grpc_server_started_total{grpc_method=\"Watch\",grpc_service=\"etcdserverpb.Watch\",grpc_type=\"bidi_stream\"} ");
  }

  /** How often it was asked for the TTL of a lease since it started. */
  public int ttlQuestions() {
    return metric(
        "grpc_server_started_total{grpc_method=\"LeaseTimeToLive\",grpc_service=\"etcdserverpb.Lease\",grpc_type=\"unary\"} ");
  }

  private int metric(String name) {
    try (InputStream metrics = endpoint.clientUrl().resolve("/metrics").toURL().openStream()) {
      return new String(metrics.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> line.startsWith(name))
          .mapToInt(line -> Integer.parseInt(line.substring(name.length())))
          .findAny()
          .orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public DataHash hash(long revision) {
    return new MemberContent(channels).hash(endpoint, revision);
  }

  /**
   * All keys of this revision with their values, revisions, versions and leases, in their order.
   */
  public List<KeyValue> keysAt(long revision) {
    ByteString all = ByteString.copyFrom(new byte[1]);
    return KVGrpc.newBlockingStub(channel)
        .withWaitForReady()
        .withMaxInboundMessageSize(Integer.MAX_VALUE)
        .range(RangeRequest.newBuilder().setKey(all).setRangeEnd(all).setRevision(revision).build())
        .getKvsList();
  }

  /** All changes in a snapshot. Without history, they are what {@link #keysAt} gives. */
  public static List<KeyValue> changesIn(Path snapshot) throws IOException {
    List<KeyValue> changes = new ArrayList<>();
    try (BoltFile file = BoltFile.open(snapshot)) {
      file.forEach(
          SnapshotData.CHANGES, (position, stored) -> changes.add(KeyValue.parseFrom(stored)));
    }
    changes.removeIf(one -> one.getKey().isEmpty());
    changes.sort(
        Comparator.comparing(KeyValue::getKey, ByteString.unsignedLexicographicalComparator()));
    return changes;
  }

  public Path snapshot(Path file) throws IOException {
    new MemberContent(channels).saveSnapshot(endpoint, file);
    return file;
  }

  public void stop() {
    process.destroy();
    assertThat(process.onExit()).succeedsWithin(Duration.ofMinutes(1));
  }

  @Override
  public void close() {
    channel.shutdownNow();
    channels.close();
    kill();
  }

  public void kill() {
    process.destroyForcibly().onExit().join();
  }

  /** Stores a snapshot with its description, as a backup of this timeline. */
  public BackupName backUp(Bucket bucket, String timeline, Path scratch) throws IOException {
    var name =
        new BackupName(Catalog.directory(CLUSTER, "uid"), Instant.now(), confirmed().revision());
    var file = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(file)) {
      Files.copy(snapshot(scratch.resolve(name.revision() + ".db")), out);
    }
    bucket.put(name.snapshot(), file.toByteArray());
    new Catalog(bucket)
        .add(
            name,
            new BackupDescription(
                1,
                "default",
                "demo",
                "uid",
                name.snapshot(),
                name.takenAt(),
                name.revision(),
                version,
                1,
                file.size(),
                Hashing.sha256().hashBytes(file.toByteArray()).toString(),
                0,
                "",
                List.of(),
                List.of(),
                Optional.of(timeline),
                Optional.empty()));
    return name;
  }
}
