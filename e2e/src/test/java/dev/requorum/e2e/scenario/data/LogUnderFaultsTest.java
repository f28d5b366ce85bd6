package dev.requorum.e2e.scenario.data;

import static dev.requorum.e2e.scenario.data.RestoredHashes.ACCESS;
import static dev.requorum.e2e.scenario.data.RestoredHashes.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.core.backup.CatchUp;
import dev.requorum.e2e.application.BusyClient;
import dev.requorum.e2e.fixture.AgeKey;
import dev.requorum.e2e.fixture.Repeater;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.OnAnySite;
import dev.requorum.e2e.stage.OwnCluster;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.GarageServer;
import dev.requorum.e2e.world.S3Server;
import dev.requorum.fabric8.status.LogStatus;
import dev.requorum.fabric8.task.TaskResult;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnAnySite
@InOrder
@Tag(Scenario.ASSURANCE)
@DisplayName("A continuous log on a real S3 server")
class LogUnderFaultsTest extends Scenario {
  private static final String LOG_POD = "demo-log";
  private static final int LARGE = 10_000_000;
  private static final String S3_KEY =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: s3}
      stringData: {AWS_ACCESS_KEY_ID: %s, AWS_SECRET_ACCESS_KEY: '%s'}
      """;
  private static final String DESTINATION =
      """
      backup: {destination: {provider: s3, secretRef: {name: s3},
        s3: {bucket: %s, endpoint: '%s', forcePathStyle: true}}}""";

  private final Random random = new Random();
  @TempDir private static Path home;
  @AutoClose private S3Server versitygw;
  @AutoClose private BusyClient busy;

  private String encrypted;

  @BeforeAll
  void begin() throws IOException {
    versitygw = S3Server.start(host(), home, ACCESS);
    versitygw.createBucket(BUCKET);
    apply(S3_KEY, ACCESS.accessKey(), ACCESS.secretKey());
    AgeKey key = AgeKey.create();
    Files.writeString(Files.createDirectory(home.resolve("keys")).resolve("key.txt"), key.secret());
    encrypted =
        "backup: {compression: zstd, %s}".formatted(key.storeIn(cluster, "backup-key", "key.txt"));
    busy = new BusyClient(cluster);
    // The source must still have each revision, so only the tests compact.
    start(
        "etcdOptions: [--max-request-bytes=12000000], compaction: {keep: 1h}",
        PATIENT,
        TLS,
        encrypted,
        destination(versitygw.endpoint()),
        "backup: {every: 30d, continuous: {every: 1s}}");
    awaitProven();
  }

  @Test
  @Order(1)
  @DisplayName(
      "gives the keys of the source at 100 random revisions, after its pod, each member and the bucket were killed")
  void killed() throws IOException {

    LogStatus before = log();
    Runnable bucket = () -> outage(versitygw::close, () -> {}, versitygw::restart);
    List<Long> large = new ArrayList<>();

    strike(
        this::killPod,
        bucket,
        () -> outage(versitygw::close, this::killPod, versitygw::restart),
        () -> cluster.members().forEach(this::killMember),
        () -> {
          large.add(writeLarge());
          killPod();
        });

    long last = awaitProven();
    assertThat(log().since).as("the log has not begun again").isEqualTo(before.since);
    assertSameHashes(
        versitygw.endpoint(),
        LongStream.concat(
            random.longs(100, before.after, last), LongStream.of(large.get(0), last)));
  }

  @Test
  @Order(2)
  @DisplayName("is replayed by a real pod, with a revision of 10 MB")
  void replayed() {
    TestCluster copy = forThisTest("copy");

    copy.start(
        "size: 1",
        encrypted,
        destination(versitygw.endpoint()),
        "bootstrap: {backup: {cluster: demo}}");

    try (BusyClient reader = new BusyClient(copy)) {
      assertThat(reader.read("large")).hasSize(LARGE).isEqualTo(busy.read("large"));
    }
  }

  @Test
  @Order(3)
  @DisplayName(
      "begins again with a backup if its pod is lost after a compaction, while the bucket is dead")
  void overtaken() throws IOException {
    long after = log().after;

    outage(
        versitygw::close,
        () -> {
          IntStream.range(0, 40).forEach(any -> busy.write("much", 1 << 20));
          cluster.await("the status says why", () -> log().trouble.contains("bucket"));
          member(0)
              .etcdctl(
                  "compact", "--physical", "--command-timeout=15s", "" + busy.write("much", 1));
          killPod();
        },
        versitygw::restart);

    cluster.await("the log has begun again", () -> log().after > after && log().ended == null);
    long first = log().after;
    strike(this::killPod);
    long last = awaitProven();
    assertSameHashes(versitygw.endpoint(), random.longs(10, first + 1, last));
  }

  @Test
  @Order(4)
  @DisplayName(
      "leaves a gap instead of catching up from far, and its pod goes on through a new backup")
  void farBehind() throws IOException {
    long after = log().after;
    outage(
        versitygw::close,
        () -> {
          busy.flood((int) CatchUp.USUAL.mostBehind() + 1);
          killPod();
        },
        versitygw::restart);
    String pod = client.pods().withName(LOG_POD).require().getMetadata().getUid();

    cluster.await("the log has begun again", () -> log().after > after && log().ended == null);

    assertSameHashes(versitygw.endpoint(), LongStream.of(awaitProven()));
    assertThat(client.pods().withName(LOG_POD).require().getMetadata().getUid()).isEqualTo(pod);
    cluster.await(
        "an Event names the gap",
        () ->
            cluster.events("LogInterrupted").stream()
                .anyMatch(one -> one.getMessage().contains("revisions behind")));
  }

  @Test
  @Order(5)
  @DisplayName("moves to garage, and goes on after that was killed")
  void garage() throws IOException {
    assumeTrue(GarageServer.isThere(), "garage is missing: e2e/binaries/ensure.sh garage");
    String location = log().location;
    try (GarageServer garage = GarageServer.start(host(), home, ACCESS, BUCKET)) {
      cluster.change(destination(garage.endpoint()));
      cluster.await("the log has moved", () -> !log().location.equals(location));
      long first = log().after;

      strike(() -> outage(garage::close, this::writeLarge, garage::restart));

      long last = awaitProven();
      assertThat(log().after).isEqualTo(first);
      assertSameHashes(
          garage.endpoint(),
          LongStream.concat(random.longs(10, first + 1, last), LongStream.of(last)));
    }
  }

  /** In a random order and at random moments, while a client writes. */
  private void strike(Runnable... faults) {
    List<Runnable> shuffled = Arrays.asList(faults);
    Collections.shuffle(shuffled, random);
    BusyClient steady = new BusyClient(cluster);
    Repeater steps = new Repeater(Duration.ofMillis(20), steady::step);
    try (steady;
        steps) {
      for (Runnable fault : shuffled) {
        awaitRevisions();
        fault.run();
      }
      awaitRevisions();
    }
  }

  private void outage(Runnable kill, Runnable meanwhile, Runnable restart) {
    kill.run();
    try {
      meanwhile.run();
      awaitRevisions();
    } finally {
      restart.run();
    }
  }

  private void awaitRevisions() {
    long wanted = busy.write("mark", 1) + 30 + random.nextInt(100);
    cluster.await("revision " + wanted, () -> busy.write("mark", 1) >= wanted);
  }

  private long writeLarge() {
    return busy.write("large", LARGE);
  }

  private void killPod() {
    var pod = client.pods().withName(LOG_POD);
    cluster.await("the log has a pod", () -> TaskResult.runs(pod.require()));
    String uid = pod.require().getMetadata().getUid();
    kill(LOG_POD);
    cluster.await(
        "it has another",
        () -> !pod.require().getMetadata().getUid().equals(uid) && TaskResult.runs(pod.require()));
  }

  private void killMember(TestMember member) {
    kill(member.name());
    member.awaitWrites();
    awaitRevisions();
  }

  /** With SIGKILL. */
  private void kill(String pod) {
    if (Site.isCluster()) {
      OwnCluster.run("node.sh", "hold", namespace, pod);
      OwnCluster.run("node.sh", "release", namespace, pod);
    } else {
      site.world().pod(namespace, pod).kill();
    }
  }

  private void assertSameHashes(URI server, LongStream revisions) throws IOException {
    var restored = new RestoredHashes(cluster, server, home.resolve("keys"), home);
    for (long revision : revisions.toArray()) {
      assertThat(restored.at(revision))
          .as("the hash at %d", revision)
          .isEqualTo(busy.hash(revision));
    }
  }

  /** Returns a revision that the status has, and that no write before now exceeds. */
  private long awaitProven() {
    long written = busy.write("mark", 1);
    cluster.await(
        "the log has revision " + written, () -> log().ended == null && log().revision >= written);
    return written;
  }

  private LogStatus log() {
    return cluster.status().backup.log;
  }

  private static String destination(URI server) {
    return DESTINATION.formatted(BUCKET, server);
  }
}
