package dev.requorum.e2e.world;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A bucket that pods reach, and the Secret with its keys. */
public final class BackupBucket implements AutoCloseable {
  public static final String ACCESS_KEY = "requorum";
  public static final String SECRET_KEY = "not-a-secret";
  private static final String NAME = "etcd-backups";

  private final S3Server server;
  private final Path directory;
  private final boolean tls;

  /** Starts its server. With TLS, the server has a private CA. */
  public BackupBucket(World world, String namespace, boolean tls) {
    this(
        world.client(),
        namespace,
        world.address(),
        Layout.makeDirectory(Layout.ROOT.resolve("s3-" + UUID.randomUUID())),
        tls);
  }

  /** The same on any site, at an address of this machine that pods reach. */
  public BackupBucket(
      KubernetesClient client, String namespace, String address, Path home, boolean tls) {
    this.tls = tls;
    Optional<ServerCertificate> certificate =
        tls ? Optional.of(ServerCertificate.make(home, "s3", List.of(address))) : Optional.empty();
    S3Server.Access access = new S3Server.Access(ACCESS_KEY, SECRET_KEY, "us-east-1", certificate);
    server = S3Server.start(address, home, access);
    directory = server.createBucket(NAME);
    SecretBuilder secret = new SecretBuilder().withNewMetadata().withName("s3").endMetadata();
    secret.addToStringData("AWS_ACCESS_KEY_ID", ACCESS_KEY);
    secret.addToStringData("AWS_SECRET_ACCESS_KEY", SECRET_KEY);
    certificate.ifPresent(own -> secret.addToStringData("ca.crt", Layout.read(own.certificate())));
    client.resource(secret.build()).inNamespace(namespace).serverSideApply();
  }

  /** Has each object as a file. */
  public Path directory() {
    return directory;
  }

  public String url() {
    return server.endpoint() + "/" + NAME;
  }

  /** The end of a manifest that asks for backups to this bucket. */
  public String backup(String every) {
    return """
        backup:
          every: %s
          destination:
            provider: s3
            secretRef: {name: s3}
            s3: {bucket: %s, endpoint: "%s", forcePathStyle: true%s}
        """
        .formatted(every, NAME, server.endpoint(), tls ? ", caSecret: s3" : "");
  }

  /** Starts its server again after {@link #close}. */
  public void restart() {
    server.restart();
  }

  @Override
  public void close() {
    server.close();
  }
}
