package dev.requorum.e2e.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.world.S3Server;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.fabric8.controlplane.Daemon;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.SaveOrder;
import dev.requorum.ports.task.StoreOrder;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TaskPaths;
import dev.requorum.programs.BackupCommands;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * Runs the commands of the pods of backups in the test's own process. Each returns what it printed,
 * after its exit code if that is not 0.
 */
final class LocalBackups {

  static final String BUCKET = "etcd-backups";

  /** In the form that garage demands. */
  static final S3Server.Access ACCESS =
      new S3Server.Access("GK0123456789abcdef01234567", "0123456789abcdef".repeat(4));

  private static final ClusterRef DEMO = new ClusterRef("default", "demo");
  private static final URI ETCD = URI.create("http://127.0.0.1:" + TaskPaths.RESTORED_PORT);
  private static Daemon etcd;

  private final Destination to;
  private final PodFiles place;

  /** Each backup gets a second of its own, since all have the same revision. */
  private Instant takenAt = Instant.now().truncatedTo(ChronoUnit.SECONDS);

  LocalBackups(Destination to, Path scratch) {
    this.to = to;
    this.place = new PodFiles(scratch, scratch.resolve("none"), scratch.resolve("message"));
  }

  /** Makes a backup and fetches it, given an endpoint and a directory with a snapshot. */
  public static void main(String[] arguments) {
    var backups = new LocalBackups(bucket(URI.create(arguments[0])), Path.of(arguments[1]));
    String failure = backups.make();
    System.out.println("ended " + (failure.isEmpty() ? backups.fetch() : failure));
    System.exit(0);
  }

  /** With the keys among its options, so that OpenDAL looks for none. */
  static Destination bucket(URI endpoint) {
    Map<String, String> options = new HashMap<>();
    options.put("bucket", BUCKET);
    options.put("endpoint", endpoint.toString());
    options.put("region", ACCESS.region());
    options.put("access_key_id", ACCESS.accessKey());
    options.put("secret_access_key", ACCESS.secretKey());
    options.put("disable_config_load", "true");
    options.put("disable_ec2_metadata", "true");
    return new Destination("bucket " + BUCKET, "the key in Secret s3", "s3", options);
  }

  /** Does the work of the first containers, with a snapshot that gzip cannot make smaller. */
  Path prepare(int megabytes) throws IOException {
    startEtcd();
    String order = Json.write(new SaveOrder(DEMO, List.of("demo-0"), Map.of("demo-0", ETCD)));
    Await.until(
        "a snapshot is saved",
        () -> Optional.of(run(TaskCommands.SAVE_SNAPSHOT, order)).filter(said -> !said.isEmpty()));
    byte[] megabyte = new byte[1 << 20];
    new Random(1).nextBytes(megabyte);
    try (OutputStream out = Files.newOutputStream(place.snapshot())) {
      for (int i = 0; i < megabytes; i++) {
        out.write(megabyte);
      }
    }
    return place.snapshot();
  }

  /** One etcd for all tests is the restored snapshot and the only member, so both are equal. */
  static synchronized void startEtcd() throws IOException {
    if (etcd == null) {
      etcd = emptyEtcd(ETCD);
    }
  }

  static Daemon emptyEtcd(URI url) throws IOException {
    Path directory = Files.createTempDirectory("lone-etcd");
    List<String> arguments =
        List.of(
            "--data-dir=" + directory.resolve("data"),
            "--listen-client-urls=" + url,
            "--advertise-client-urls=" + url,
            "--listen-peer-urls=http://127.0.0.1:0",
            "--unsafe-no-fsync");
    return new Daemon(Binaries.path("etcd-" + TestCluster.VERSION), directory, arguments);
  }

  String make() {
    return make(ETCD);
  }

  String makeAt(Instant time) {
    takenAt = time.truncatedTo(ChronoUnit.SECONDS);
    return make();
  }

  String make(URI member) {
    takenAt = takenAt.plusSeconds(1);
    var members = Map.of("demo-0", member);
    var order = new StoreOrder(DEMO, "uid", takenAt, "3.6.16", Duration.ofDays(30), members, to);
    return run(TaskCommands.MAKE_BACKUP, Json.write(order));
  }

  String fetch() {
    var order = new FetchOrder(to, Optional.empty(), Optional.of(DEMO), Optional.empty(), "3.6.16");
    return run(TaskCommands.FETCH_BACKUP, Json.write(order));
  }

  String list() {
    return run(TaskCommands.LIST_BACKUPS, Json.write(to), DEMO.namespace(), DEMO.name());
  }

  private String run(String... words) {
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(said, true, UTF_8);
    int code = new BackupCommands(place, out, out).run(List.of(words));
    return (code == 0 ? "" : code + ": ") + said.toString(UTF_8).strip();
  }
}
