package dev.requorum.e2e.world;

import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Binaries;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** An S3 server (garage) with one bucket and one key. */
public final class GarageServer implements AutoCloseable {
  private final URI endpoint;
  private final Path directory;
  private final String garage;
  private volatile WorldProcess process;

  private GarageServer(String address, Path directory, Path settings) {
    this.endpoint = URI.create("http://" + address + ":3900");
    this.directory = directory;
    garage = "'%s' --config='%s' ".formatted(Binaries.path("garage"), settings);
  }

  /** Only conda-forge has garage, so a machine may lack it. */
  public static boolean isThere() {
    return Binaries.find("garage").isPresent();
  }

  /** Returns when the bucket can be used. */
  public static GarageServer start(
      String address, Path directory, S3Server.Access access, String bucket) {
    String settings =
        """
        metadata_dir = "%1$s/garage-metadata"
        data_dir = "%1$s/garage"
        db_engine = "sqlite"
        replication_factor = 1
        rpc_bind_addr = "%4$s:3901"
        rpc_public_addr = "%4$s:3901"
        rpc_secret = "%2$s"
        s3_api = {s3_region = "%3$s", api_bind_addr = "%4$s:3900"}
        """
            .formatted(directory, "0".repeat(64), access.region(), address);
    Path file = Layout.write(directory.resolve("garage.toml"), settings);
    GarageServer server = new GarageServer(address, directory, file);
    server.restart();
    String garage = server.garage;
    Command.shell(garage + "layout assign -z zone -c 1G $(" + garage + "node id -q | cut -d@ -f1)");
    Command.shell(garage + "layout apply --version 1");
    Command.shell(garage + "bucket create " + bucket);
    Command.shell(garage + "key import --yes " + access.accessKey() + " " + access.secretKey());
    Command.shell(
        garage + "bucket allow --read --write " + bucket + " --key " + access.accessKey());
    return server;
  }

  /** Starts it after it has ended, and returns when it answers. */
  public void restart() {
    List<String> server = List.of("sh", "-c", "exec " + garage + "server");
    process = new WorldProcess(server, Map.of(), directory.resolve("garage.log"));
    Await.until(
        "garage answers",
        Duration.ofSeconds(30),
        () -> Command.succeeds(garage + "status"),
        process::log);
  }

  public URI endpoint() {
    return endpoint;
  }

  @Override
  public void close() {
    process.kill();
  }
}
