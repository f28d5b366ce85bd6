package dev.requorum.e2e.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.requorum.e2e.world.Command;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Daemon;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.SaveOrder;
import dev.requorum.ports.task.StoreOrder;
import dev.requorum.ports.task.StoreResult;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.BackupCommands;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * Backs up a {@link BareCluster} to a directory, with the commands of a backup's pod in the test's
 * own process. An empty etcd stands in for the one that would serve the restored snapshot.
 */
final class BareBackups {

  private static final ClusterRef DEMO = new ClusterRef("default", "demo");
  private static final Pattern OPENED_AT =
      Pattern.compile("kvstore restored.*\"current-rev\":(\\d+)");

  private final BareCluster cluster;
  private final Path directory;
  private final Path bucket;
  private final Destination to;
  private Instant takenAt = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private PodFiles pod;

  BareBackups(BareCluster cluster, Path directory) throws IOException {
    LocalBackups.startEtcd();
    this.cluster = cluster;
    this.directory = directory;
    bucket = Files.createTempDirectory(directory, "bucket");
    to = new Destination("claim backups", "", "fs", Map.of("root", bucket.toString()));
  }

  /** Makes a backup from the first of these members that is fit. */
  StoreResult make(List<String> sources) throws IOException {
    save(sources);
    return store();
  }

  /** Runs the first container of a new pod. */
  void save(List<String> sources) throws IOException {
    newPod();
    run(
        TaskCommands.SAVE_SNAPSHOT,
        Json.write(new SaveOrder(DEMO, cluster.names, cluster.urls(sources))));
  }

  /** Runs the first container of the first release, which compares nothing. */
  void saveWithEtcdctl(String source) throws IOException {
    newPod();
    cluster.etcdctl(source, "snapshot", "save", pod.snapshot().toString());
  }

  /** Replaces text in the snapshot of the pod. */
  void changeSnapshot(String text, String ofSameLength) throws IOException {
    String bytes = Files.readString(pod.snapshot(), ISO_8859_1);
    Files.writeString(pod.snapshot(), bytes.replace(text, ofSameLength), ISO_8859_1);
  }

  /** Runs the last container. */
  StoreResult store() throws IOException {
    takenAt = takenAt.plusSeconds(1);
    var members = cluster.urls(cluster.names);
    var order =
        new StoreOrder(DEMO, "uid", takenAt, cluster.version, Duration.ofDays(1), members, to);
    run(TaskCommands.MAKE_BACKUP, Json.write(order));
    return Json.read(Files.readString(pod.message()), StoreResult.class);
  }

  String list() {
    return run(TaskCommands.LIST_BACKUPS, Json.write(to), DEMO.namespace(), DEMO.name());
  }

  byte[] unpacked(BackupDescription backup) throws IOException {
    try (InputStream in =
        new GZIPInputStream(Files.newInputStream(bucket.resolve(backup.file())))) {
      return in.readAllBytes();
    }
  }

  /**
   * Restores the stored file. etcd logs its revision when it opens it, before a lease can expire.
   */
  long restoredRevision(BackupDescription backup) throws IOException {
    Path place = Files.createTempDirectory(directory, "restored");
    Path snapshot = Files.write(place.resolve("snapshot.db"), unpacked(backup));
    String data = "--data-dir=" + place.resolve("data");
    Command.run(cluster.program("etcdutl"), "snapshot", "restore", snapshot.toString(), data);
    String any = "http://127.0.0.1:0";
    var options =
        List.of(
            data,
            "--listen-client-urls=" + any,
            "--advertise-client-urls=" + any,
            "--listen-peer-urls=" + any,
            "--unsafe-no-fsync");
    try (Daemon etcd = new Daemon(Path.of(cluster.program("etcd")), place, options)) {
      return Await.untilPresent(
          "etcd opens " + backup.file(),
          Duration.ofMinutes(2),
          () ->
              OPENED_AT
                  .matcher(contentOf(place.resolve("log").toFile()))
                  .results()
                  .findFirst()
                  .map(found -> Long.valueOf(found.group(1))),
          etcd::lastWords);
    }
  }

  private void newPod() throws IOException {
    Path scratch = Files.createTempDirectory(directory, "pod");
    pod = new PodFiles(scratch, scratch.resolve("none"), scratch.resolve("message"));
  }

  private String run(String... words) {
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(said, true, UTF_8);
    int code = new BackupCommands(pod, out, out).run(List.of(words));
    assertThat(code).withFailMessage(() -> said.toString(UTF_8)).isZero();
    return said.toString(UTF_8);
  }
}
