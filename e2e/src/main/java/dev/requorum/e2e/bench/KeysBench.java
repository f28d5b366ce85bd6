package dev.requorum.e2e.bench;

import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import dev.requorum.core.backup.SegmentName;
import dev.requorum.e2e.application.PacedClient;
import dev.requorum.e2e.clients.Member;
import dev.requorum.e2e.fixture.HistoryPod;
import dev.requorum.e2e.fixture.KeysOnDemand;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.jetcd.Revision;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.SnapshotFormat;
import dev.requorum.programs.log.Segment;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import java.util.zip.GZIPOutputStream;

/**
 * {@code make bench-keys}: a large cluster gets deleted keys back while a client writes, and tells
 * the history of an hour.
 */
public final class KeysBench {
  private static final int RUNS = Program.count("RUNS", 3);
  private static final int MEBIBYTES = Program.count("KEYS_MIB", 1024);
  private static final int KEYS = (int) (100_000L * MEBIBYTES / 1024);
  private static final int VALUE_BYTES = 256;
  private static final String PREFIX = "/shop/orders/";

  /** Of the other client, and of the hour in the log. */
  private static final int PUTS_PER_SECOND = 100;

  private static final int SEGMENT_SECONDS = 5;

  private final TestCluster cluster;
  private final BackupBucket bucket;
  private final Figure seconds = new Figure("s");
  private final Figure megabytes = new Figure("MB");
  private final Figure calm = new Figure("ms");
  private final Figure whileReading = new Figure("ms");
  private final Figure whileWriting = new Figure("ms");
  private volatile Figure puts = new Figure("ms");

  private KeysBench(Bench bench) {
    cluster = bench.cluster("keys");
    bucket = new BackupBucket(bench.site.world(), bench.namespace, false);
  }

  public static void main(String[] args) {
    Program.run(() -> new KeysBench(Bench.forPods()).run());
  }

  private void run() {
    cluster.start(Bench.SPEC, "etcdOptions: null, storageSpec: {volumeSizeRequest: 8Gi}");
    Filling.KUBERNETES_TEXT.write(new Member(cluster.member(0)), MEBIBYTES);
    try (PacedClient client = new PacedClient(cluster, took -> puts.add(took))) {
      client.importKeys(PREFIX, KEYS, VALUE_BYTES);
      cluster.change(bucket.backup("30d"));
      cluster.change("backup: {continuous: {}}");
      cluster.await("the log runs", () -> cluster.status().backup.log.completeAt != null);
      cluster.awaitCondition("BackedUp", "True");
      for (int i = 1; i <= RUNS; i++) {
        measureRestore(client, new KeysOnDemand(cluster, "run-" + i));
      }
    }
    String what = String.format(Locale.ROOT, "%,d keys back out of %d MiB", KEYS, MEBIBYTES);
    seconds.print(what, "", 60);
    megabytes.printWorst(what + ": memory of the pod", 256);
    whileReading.printRatio(
        what + ": 99th percentile of other puts, until the plan", "before", calm, 2);
    whileWriting.printRatio(
        what + ": 99th percentile of other puts, during the writes", "before", calm, 2);
    measureHistory();
  }

  private void measureRestore(PacedClient client, KeysOnDemand restore) {
    long before = client.put("/steady", VALUE_BYTES);
    client.deleteAll(PREFIX);
    cluster.await("the log has the mistake", () -> cluster.status().backup.log.revision > before);
    Instant end = Instant.now().plusSeconds(Math.min(20, MEBIBYTES));
    putWhile(
        client,
        calm,
        () -> cluster.await("the calm time is over", () -> Instant.now().isAfter(end)));
    Instant start = Instant.now();
    restore.ask("prefix: %s, revision: %d".formatted(PREFIX, before));
    PeakMemory memory = new PeakMemory(List.of(restore.pod()), megabytes);
    try (memory) {
      putWhile(client, whileReading, () -> restore.await("AwaitingApproval"));
      System.out.printf("the plan took %d s%n", Duration.between(start, Instant.now()).toSeconds());
      putWhile(client, whileWriting, () -> restore.approve().await("Succeeded"));
    }
    seconds.addSecondsSince(start);
    Preconditions.checkState(client.count(PREFIX) == KEYS, "keys are missing");
  }

  private void putWhile(PacedClient client, Figure percentiles, Runnable work) {
    puts = new Figure("ms");
    CompletableFuture<Void> done = CompletableFuture.runAsync(work);
    do {
      int failed =
          client.repeat(
              PUTS_PER_SECOND / 4, PUTS_PER_SECOND, i -> client.put("/steady", VALUE_BYTES));
      Preconditions.checkState(failed == 0, "puts of the other client have failed");
    } while (!done.isDone());
    done.join();
    percentiles.add(puts.at(99));
  }

  private void measureHistory() {
    int span = Math.min(3600, 60 * MEBIBYTES);
    try {
      storeLog(span);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Figure answered = new Figure("s");
    for (int i = 0; i < RUNS; i++) {
      Instant start = Instant.now();
      String rows = new HistoryPod(cluster).ofLastHour("/shop/");
      answered.addSecondsSince(start);
      Preconditions.checkState(
          rows.contains("keys in " + PREFIX) && rows.contains("/shop/carts/"), rows);
    }
    answered.print(
        "history of %d min with %d puts a second".formatted(span / 60, PUTS_PER_SECOND), "", 15);
  }

  /** Makes up one more timeline, instead of writing for an hour. */
  private void storeLog(int span) throws IOException {
    String timeline =
        SegmentName.timeline(
            new ClusterRef(cluster.namespace(), cluster.name()),
            cluster.resource().require().getMetadata().getUid(),
            Optional.of("made-up"));
    int each = PUTS_PER_SECOND * SEGMENT_SECONDS;
    Instant start = Instant.now().minusSeconds(span);
    for (long n = 1; n <= span / SEGMENT_SECONDS; n++) {
      Instant at = start.plusSeconds(n * SEGMENT_SECONDS);
      var segment =
          new Segment(
              timeline,
              new TreeMap<>(),
              LongStream.range(n * each, (n + 1) * each)
                  .mapToObj(number -> put(number, at))
                  .toList());
      Path file = bucket.directory().resolve(segment.name(SnapshotFormat.GZIP).path());
      Files.createDirectories(file.getParent());
      try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
        segment.writeTo(out);
      }
    }
  }

  private static Revision put(long number, Instant at) {
    byte[] value = new byte[VALUE_BYTES];
    ThreadLocalRandom.current().nextBytes(value);
    KeyValue key =
        KeyValue.newBuilder()
            .setKey(ByteString.copyFromUtf8("/shop/carts/" + number))
            .setVersion(1)
            .setValue(ByteString.copyFrom(value))
            .build();
    return new Revision(
        number, at, List.of(new Revision.Change(false, ByteBuffer.wrap(key.toByteArray()), 0)));
  }
}
