package dev.requorum.e2e.backup;

import dev.requorum.e2e.backup.MockServer.Answer;
import dev.requorum.e2e.backup.MockServer.Request;
import dev.requorum.e2e.world.BackupBucket;
import java.io.IOException;
import java.net.URI;

/** A bucket that refuses each upload without a checksum, as one with S3's Object Lock does. */
public final class LockedBucket implements AutoCloseable {

  private static final String CHECKSUM_REQUIRED =
      "<Error><Code>InvalidRequest</Code><Message>Content-MD5 OR x-amz-checksum- HTTP header is"
          + " required for Put Part requests with Object Lock parameters</Message></Error>";

  private final BackupBucket bucket;
  private final MockServer front;

  /** Listens at the address of the bucket, and closes the bucket with itself. */
  public LockedBucket(BackupBucket bucket) throws IOException {
    this.bucket = bucket;
    URI server = URI.create(bucket.url());
    front = new MockServer(server.getHost(), request -> demandChecksum(request, server));
  }

  static Answer demandChecksum(Request request, URI server) throws IOException {
    return request.method().equals("PUT") && !hasChecksum(request)
        ? new Answer(400, CHECKSUM_REQUIRED)
        : request.forwardTo(server);
  }

  static boolean hasChecksum(Request request) {
    return !request.header("x-amz-checksum-crc32c").isEmpty();
  }

  public BackupBucket bucket() {
    return bucket;
  }

  /** The fields that send a cluster's backups here, after those of {@link BackupBucket#backup}. */
  public String endpoint() {
    return "backup: {destination: {s3: {endpoint: '%s'}}}".formatted(front.url());
  }

  @Override
  public void close() {
    front.close();
    bucket.close();
  }
}
