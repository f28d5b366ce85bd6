package dev.requorum.e2e.world;

import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Binaries;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** An S3 server (garage) on loopback, with one bucket and one key. */
public record GarageServer(URI endpoint, WorldProcess process) implements AutoCloseable {

  /** Only conda-forge has garage, so a machine may lack it. */
  public static boolean isThere() {
    return Binaries.find("garage").isPresent();
  }

  /** Returns when the bucket can be used. */
  public static GarageServer start(Path directory, S3Server.Access access, String bucket) {
    String settings =
        """
        metadata_dir = "%1$s/garage-metadata"
        data_dir = "%1$s/garage"
        db_engine = "sqlite"
        replication_factor = 1
        rpc_bind_addr = "127.0.0.1:3901"
        rpc_public_addr = "127.0.0.1:3901"
        rpc_secret = "%2$s"
        s3_api = {s3_region = "%3$s", api_bind_addr = "127.0.0.1:3900"}
        """
            .formatted(directory, "0".repeat(64), access.region());
    Path file = Layout.write(directory.resolve("garage.toml"), settings);
    String garage = "'%s' --config='%s' ".formatted(Binaries.path("garage"), file);
    List<String> server = List.of("sh", "-c", "exec " + garage + "server");
    WorldProcess process = new WorldProcess(server, Map.of(), directory.resolve("garage.log"));
    Await.until(
        "garage answers",
        Duration.ofSeconds(30),
        () -> Command.succeeds(garage + "status"),
        process::log);
    Command.shell(garage + "layout assign -z zone -c 1G $(" + garage + "node id -q | cut -d@ -f1)");
    Command.shell(garage + "layout apply --version 1");
    Command.shell(garage + "bucket create " + bucket);
    Command.shell(garage + "key import --yes " + access.accessKey() + " " + access.secretKey());
    Command.shell(
        garage + "bucket allow --read --write " + bucket + " --key " + access.accessKey());
    return new GarageServer(URI.create("http://127.0.0.1:3900"), process);
  }

  @Override
  public void close() {
    process.kill();
  }
}
