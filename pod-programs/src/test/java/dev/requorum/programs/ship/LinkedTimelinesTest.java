package dev.requorum.programs.ship;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.requorum.core.access.Authentication;
import dev.requorum.core.backup.BackupName;
import dev.requorum.core.backup.SegmentName;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.task.Compression;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.FetchResult;
import dev.requorum.ports.task.KnownStarts;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.ShipOrder;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TimelineStart;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.disk.DiskCommands;
import dev.requorum.programs.fetch.FetchBackupCommand;
import dev.requorum.programs.log.LoneEtcd;
import dev.requorum.programs.log.StoredLog;
import dev.requorum.programs.log.StoredStarts;
import dev.requorum.programs.packing.AgeKeys;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserListRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.PutRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The log of a real etcd that went back")
class LinkedTimelinesTest {
  private static final long BUMP = 1000;

  private final ExecutorService pods = Executors.newCachedThreadPool();
  private final Path scratch;
  private final Path claim;
  private final Destination destination;
  @AutoClose private final Bucket bucket;
  @AutoClose private LoneEtcd etcd;
  private String version = "3.6.16";
  private String timeline = SegmentName.timeline(LoneEtcd.CLUSTER, "uid", Optional.empty());
  private KnownStarts known = KnownStarts.NONE;
  private String backup;
  private Consumer<String> afterRestore = directory -> {};

  LinkedTimelinesTest(@TempDir Path scratch, @TempDir Path claim) {
    this.scratch = scratch;
    this.claim = claim;
    destination = new Destination("claim backups", "", "fs", Map.of("root", claim.toString()));
    bucket = new Bucket(destination);
  }

  @AfterEach
  void endPods() throws InterruptedException {
    pods.shutdownNow();
    assertThat(pods.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
  }

  @ParameterizedTest(name = "etcd {0}")
  @ValueSource(strings = {"3.5.36", "3.6.16"})
  @DisplayName("gives the keys of each time through two rebuilds, and stops at a gap before a link")
  void chain(String ofEtcd) throws IOException, InterruptedException {
    version = ofEtcd;
    givenMistake();
    Map<Instant, List<KeyValue>> served = new LinkedHashMap<>(Map.of(Instant.now(), keys()));
    for (long kept : List.of(3L, 3 + BUMP + 1)) {
      store(rebuild(kept));
      served.put(Instant.now(), keys());
      logged("after-" + kept, "lost-" + kept);
      served.put(Instant.now(), keys());
    }

    for (var moment : served.entrySet()) {
      assertThat(LoneEtcd.changesIn(fetch(at(moment.getKey())).snapshot()))
          .isEqualTo(moment.getValue());
    }
    assertThat(LoneEtcd.changesIn(fetch(Moment.LATEST).snapshot())).isEqualTo(keys());

    bucket.list(timeline(3)).stream()
        .filter(file -> SegmentName.of(file).isPresent())
        .forEach(bucket::delete);
    assertThat(replayed(Moment.LATEST))
        .extracting("revision", "stoppedBy")
        .containsExactly(1003L, Optional.of("the revisions 1004 to 1004 are missing in the log"));
  }

  @Test
  @DisplayName("does not make its backup count as missing if a segment vanishes while it is read")
  void segmentVanishes() throws IOException, InterruptedException {
    givenMistake();
    logged("in", "another segment");
    StoredLog.Reader deleting =
        first -> {
          bucket.list(timeline).forEach(bucket::delete);
          return true;
        };

    assertThatThrownBy(() -> new StoredLog(bucket, timeline, AgeKeys.none()).readFrom(3, deleting))
        .isInstanceOfSatisfying(
            BackupFailure.class, failure -> assertThat(Bucket.isMissingFile(failure)).isFalse());
  }

  @Test
  @DisplayName(
      "is not linked if the cluster began with another revision, and says what is not stored")
  void notStored() throws IOException, InterruptedException {
    givenMistake();
    TimelineStart start = rebuild(3);
    for (long kept : List.of(2L, 4L)) {
      new StoredStarts(bucket).delete(start);
      assertThatThrownBy(() -> store(start(kept)))
          .hasMessageContaining("does not begin at revision");
    }
    Moment now = at(Instant.now());
    assertThatThrownBy(() -> fetch(now))
        .hasMessageContaining("is not stored: it lies between the rebuild");

    Files.writeString(claim.resolve(timeline + "start.json"), "{}");
    assertThatThrownBy(() -> fetch(now)).hasMessageContaining("start.json is damaged");

    new StoredStarts(bucket).delete(start);
    known = new KnownStarts(List.of(start), true);
    assertThat(replayed(Moment.LATEST).revision()).isEqualTo(3);
    assertThat(replayed(now).stoppedBy())
        .contains("no log was stored after the rebuild of " + start.at());

    BackupName.of(backup).orElseThrow().files().forEach(bucket::delete);
    assertThatThrownBy(() -> fetch(now))
        .hasMessageContaining("no longer stored")
        .hasMessageNotContaining(".json");
  }

  @Test
  @DisplayName("keeps users across a link, and brings back no revoked login and no ended session")
  void usersAndSessions() throws IOException, InterruptedException {
    etcd = new LoneEtcd(version, scratch.resolve("first"), "--bcrypt-cost=4");
    for (String user : List.of("by-hand", Authentication.ADMINISTRATOR)) {
      AuthGrpc.newBlockingStub(etcd.channel)
          .userAdd(AuthUserAddRequest.newBuilder().setName(user).setPassword("old").build());
    }
    putWithLease("lock", 300);
    long lasting = putWithLease("cached", 3600);
    backup = backUp();
    String revokedAt = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS).toString();
    var commands = new DiskCommands(scratch.resolve("message"), System.out, System.err);
    afterRestore =
        data -> {
          assertThat(commands.run(List.of(TaskCommands.REMOVE_LOGINS, data, backup, revokedAt)))
              .isZero();
          assertThat(commands.run(List.of(TaskCommands.END_SESSIONS, data, "300"))).isZero();
        };
    store(rebuild(3));
    loggedAfter(3 + BUMP, "later");
    List<KeyValue> served = keys();
    assertThat(served)
        .extracting(one -> one.getKey().toStringUtf8())
        .containsExactly("cached", "later");
    assertThat(LoneEtcd.changesIn(fetch(Moment.LATEST).snapshot())).isEqualTo(served);

    rebuild(revision());

    assertThat(keys()).isEqualTo(served);
    assertThat(new MemberRevisions(etcd.channels, etcd.endpoint).leases()).containsExactly(lasting);
    var users =
        AuthGrpc.newBlockingStub(etcd.channel).userList(AuthUserListRequest.getDefaultInstance());
    assertThat(users.getUsersList()).containsExactly("by-hand");
  }

  /** Revision 4 is the mistake. The newest backup has it. */
  private void givenMistake() throws IOException {
    etcd = new LoneEtcd(version, scratch.resolve("first"));
    put("backed-up");
    backup = backUp();
    logged("good", "mistake");
    backUp();
  }

  private TimelineStart rebuild(long kept) throws IOException, InterruptedException {
    Path data = fetch(new Moment(Optional.empty(), OptionalLong.of(kept))).snapshot();
    etcd.close();
    timeline = timeline(kept);
    TimelineStart start = start(kept);
    Path directory = LoneEtcd.restore(version, data, "--bump-revision=" + BUMP, "--mark-compacted");
    afterRestore.accept(directory.toString());
    etcd = new LoneEtcd(version, directory);
    return start;
  }

  private TimelineStart start(long kept) {
    return new TimelineStart(
        timeline, Instant.now(), Optional.of(new TimelineStart.Link(backup, kept, kept + BUMP)));
  }

  private static String timeline(long kept) {
    return SegmentName.timeline(LoneEtcd.CLUSTER, "uid", Optional.of("from-" + kept));
  }

  private void store(TimelineStart start) throws InterruptedException {
    new StartShipper(order(revision()), etcd.channels).store(start);
  }

  /** The pod starts only after the writes. */
  private void logged(String... keys) {
    loggedAfter(revision(), keys);
  }

  private void loggedAfter(long after, String... keys) {
    var shipper = new LogShipper(order(after), etcd.channels, LogShipper.Patience.USUAL);
    Stream.of(keys).forEach(this::put);
    Future<String> pod = pods.submit(shipper::run);
    var log = new StoredLog(bucket, timeline, AgeKeys.none());
    Await.until(
        "all is stored", Duration.ofMinutes(1), () -> log.reaches(revision()), pod::toString);
    pod.cancel(true);
  }

  private ShipOrder order(long after) {
    return new ShipOrder(
        LoneEtcd.CLUSTER,
        timeline,
        etcd.confirmed().cluster(),
        after,
        Duration.ofMillis(50),
        Map.of("demo-0", etcd.endpoint.clientUrl()),
        destination,
        Compression.GZIP,
        Optional.empty());
  }

  private String backUp() throws IOException {
    return etcd.backUp(bucket, timeline, scratch).snapshot();
  }

  private PodFiles fetch(Moment moment) throws IOException {
    Path pod = Files.createTempDirectory(scratch, "pod");
    var files = new PodFiles(pod, pod.resolve("certificates"), pod.resolve("message"));
    var order =
        new FetchOrder(
            destination,
            Optional.empty(),
            Optional.of(LoneEtcd.CLUSTER),
            Optional.empty(),
            version,
            Optional.empty(),
            List.of(),
            Optional.of(moment));
    new FetchBackupCommand(order, known).run(files);
    return files;
  }

  private Replayed replayed(Moment moment) throws IOException {
    return Json.read(Files.readString(fetch(moment).message()), FetchResult.class)
        .replayed()
        .orElseThrow();
  }

  private static Moment at(Instant time) {
    return new Moment(Optional.of(time), OptionalLong.empty());
  }

  private void put(String key) {
    KVGrpc.newBlockingStub(etcd.channel)
        .withWaitForReady()
        .put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
  }

  private long putWithLease(String key, long ttl) {
    long lease =
        LeaseGrpc.newBlockingStub(etcd.channel)
            .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(ttl).build())
            .getID();
    KVGrpc.newBlockingStub(etcd.channel)
        .put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setLease(lease).build());
    return lease;
  }

  private List<KeyValue> keys() {
    return etcd.keysAt(revision());
  }

  private long revision() {
    return etcd.confirmed().revision();
  }
}
