package dev.requorum.e2e.world;

import com.google.common.collect.Lists;
import com.google.common.net.HostAndPort;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.fabric8.controlplane.FreePorts;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An S3 server (versitygw). It keeps its address and its objects when it is started again. */
public final class S3Server implements AutoCloseable {
  /** What clients need to know. Without a certificate, the server speaks plain HTTP. */
  public record Access(
      String accessKey, String secretKey, String region, Optional<ServerCertificate> certificate) {
    public Access(String accessKey, String secretKey) {
      this(accessKey, secretKey, "us-east-1", Optional.empty());
    }
  }

  private final URI endpoint;
  private final Path directory;
  private final Access access;
  private volatile WorldProcess process;

  private S3Server(URI endpoint, Path directory, Access access) {
    this.endpoint = endpoint;
    this.directory = directory;
    this.access = access;
    restart();
  }

  /** Starts a server at a free port. Pods reach it only at {@link World#address}. */
  public static S3Server start(String address, Path directory, Access access) {
    int port = Unchecked.call(FreePorts::next);
    String scheme = access.certificate().isPresent() ? "https" : "http";
    return new S3Server(
        URI.create(scheme + "://" + HostAndPort.fromParts(address, port)), directory, access);
  }

  /** Starts it after it has ended, and returns when it listens. */
  public void restart() {
    List<String> command = Lists.newArrayList(Binaries.path("versitygw").toString());
    command.add("--port=" + endpoint.getAuthority());
    command.add("--region=" + access.region());
    access.certificate().ifPresent(own -> command.add("--cert=" + own.certificate()));
    access.certificate().ifPresent(own -> command.add("--key=" + own.key()));
    command.add("posix");
    // Otherwise the file system would need extended attributes.
    command.add("--sidecar=" + Layout.makeDirectory(directory.resolve("metadata")));
    command.add(Layout.makeDirectory(directory.resolve("buckets")).toString());
    var keys = Map.of("ROOT_ACCESS_KEY", access.accessKey(), "ROOT_SECRET_KEY", access.secretKey());
    process = new WorldProcess(command, keys, directory.resolve("versitygw.log"));
    Await.until("the S3 server listens", Duration.ofSeconds(30), this::listens, process::log);
  }

  private boolean listens() {
    try (Socket socket = new Socket(endpoint.getHost(), endpoint.getPort())) {
      return socket.isConnected();
    } catch (IOException notYet) {
      return false;
    }
  }

  /** Clients must name the bucket in the path. */
  public URI endpoint() {
    return endpoint;
  }

  /** Returns the directory of the bucket, in which each object is a file. */
  public Path createBucket(String name) {
    return Layout.makeDirectory(directory.resolve("buckets").resolve(name));
  }

  public WorldProcess process() {
    return process;
  }

  public void stop() {
    process.stop();
  }

  @Override
  public void close() {
    process.kill();
  }
}
