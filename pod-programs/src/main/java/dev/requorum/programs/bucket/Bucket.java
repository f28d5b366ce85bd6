package dev.requorum.programs.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import dev.requorum.ports.task.Destination;
import dev.requorum.programs.pod.BackupFailure;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.opendal.ListOptions;
import org.apache.opendal.OpenDALException;

/**
 * Files in a bucket of S3, Google Cloud Storage or Azure, or in a directory. Every method throws
 * {@link BackupFailure}. A request that failed for a moment is repeated for a quarter of a minute.
 * Each has a time limit, because OpenDAL waits for a silent server without an end.
 */
public final class Bucket implements AutoCloseable {

  /**
   * The smallest that S3 takes, so that a slow network can send one in time. S3 takes up to 10,000,
   * so a file may have 50 GB.
   */
  public static final int PART_BYTES = 5 << 20;

  /** Some servers copy all parts of a file together when it is complete, which takes longer. */
  private static final int LIMITS_TO_COMPLETE = 10;

  private final ExecutorService worker =
      Executors.newSingleThreadExecutor(
          new ThreadFactoryBuilder().setDaemon(true).setNameFormat("bucket").build());
  private final Destination destination;
  private final Duration limit;
  private final Map<String, String> options;
  private final Optional<TlsProxy> proxy;
  private BucketClient client;

  /** Whether a request may still run. Nothing that it uses may be closed then. */
  private boolean abandoned;

  public Bucket(Destination destination) {
    this(destination, Duration.ofMinutes(1));
  }

  /**
   * Opens it without a request to the bucket. The limit is for each request, with all its retries.
   */
  public Bucket(Destination destination, Duration limit) {
    this.destination = new Credentials(System.getenv()).addTo(destination);
    this.limit = limit;
    this.options = new HashMap<>(this.destination.options());
    Optional<Path> privateCa = TlsProxy.redirect(options);
    this.client = connect();
    // Last, because its thread would keep the process alive after a failure.
    this.proxy = privateCa.map(TlsProxy::new);
  }

  private BucketClient connect() {
    try {
      return BucketClient.of(destination.service(), options);
    } catch (OpenDALException e) {
      throw new BackupFailure(new BucketErrors(destination).inWords("open a file", e), e);
    }
  }

  /** The paths of all files below a directory, which ends with a slash; none if it is missing. */
  public List<String> list(String directory) {
    ListOptions recursive = ListOptions.builder().recursive(true).build();
    return call("list " + directory, limit, () -> client.repeating().list(directory, recursive))
        .stream()
        .filter(entry -> entry.getMetadata().isFile())
        .map(entry -> entry.getPath())
        .toList();
  }

  /** The paths of the directories in a directory, each with a slash at its end. */
  public List<String> directories(String directory) {
    return call("list " + directory, limit, () -> client.repeating().list(directory)).stream()
        .map(entry -> entry.getPath())
        .filter(path -> path.endsWith("/") && !path.equals(directory))
        .toList();
  }

  /** Empty if there is no such file. */
  public Optional<String> read(String path) {
    try {
      return Optional.of(
          new String(call("read " + path, limit, () -> client.repeating().read(path)), UTF_8));
    } catch (BackupFailure e) {
      if (isMissingFile(e)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** The content of a file. Each piece has the time of one request. */
  public InputStream stream(String path) {
    String attempt = "read " + path;
    InputStream file = call(attempt, limit, () -> client.repeating().createInputStream(path));
    InputStream limited =
        new InputStream() {
          @Override
          public int read() {
            return call(attempt, limit, file::read);
          }

          @Override
          public int read(byte[] bytes, int offset, int length) {
            return call(attempt, limit, () -> file.read(bytes, offset, length));
          }
        };
    return new BufferedInputStream(limited, 1 << 16);
  }

  /** Writes a file. It is there as a whole, or not at all. */
  public void write(String path, String text) {
    boolean renames = client.repeating().info.fullCapability.rename;
    String written = renames ? path + ".unfinished" : path;
    try {
      put(written, text.getBytes(UTF_8));
      if (renames) {
        run("write " + path, limit, () -> client.repeating().rename(written, path));
      }
    } catch (BackupFailure e) {
      deleteAfter(e, written);
      throw e;
    }
  }

  /** Writes the content of a file, and describes it. It may be called twice. */
  public interface Content<T> {
    T writeTo(OutputStream out) throws IOException;
  }

  /** Writes a file of unknown length. If that fails, no file is left. */
  public <T> T upload(String path, Content<T> content) throws IOException {
    try {
      return asDemanded(() -> send(path, content));
    } catch (IOException | RuntimeException e) {
      deleteAfter(e, path);
      throw e;
    }
  }

  /**
   * Writes a file with one request. After a failure it may be there, and a reader may rely on it
   * already, so it is not deleted.
   */
  public void put(String path, byte[] content) {
    asDemanded(() -> call("write " + path, limit, () -> writeOnce(path, content)));
  }

  private boolean writeOnce(String path, byte[] content) {
    client.repeating().write(path, content);
    return true;
  }

  /** The same for a local file. A large one is sent in parts. */
  public void put(String path, Path file) throws IOException {
    if (Files.size(file) <= PART_BYTES) {
      put(path, Files.readAllBytes(file));
    } else {
      asDemanded(() -> send(path, out -> Files.copy(file, out)));
    }
  }

  private interface Write<T, E extends Exception> {
    T send() throws E;
  }

  /**
   * Every write goes through here. S3 with Object Lock demands checksums, which other servers
   * refuse, so they are sent once a write was refused without.
   */
  private <T, E extends Exception> T asDemanded(Write<T, E> write) throws E {
    try {
      return write.send();
    } catch (BackupFailure failure) {
      if (abandoned || !BucketErrors.demandsChecksum(failure)) {
        throw failure;
      }
      options.put("checksum_algorithm", "crc32c");
      BucketClient refused = client;
      client = connect();
      refused.close();
      return write.send();
    }
  }

  private <T> T send(String path, Content<T> content) throws IOException {
    String attempt = "write " + path;
    OutputStream file =
        call(attempt, limit, () -> client.repeating().createOutputStream(path, PART_BYTES));
    OutputStream limited =
        new OutputStream() {
          @Override
          public void write(int one) {
            run(attempt, limit, () -> file.write(one));
          }

          @Override
          public void write(byte[] bytes, int offset, int length) {
            run(attempt, limit, () -> file.write(bytes, offset, length));
          }
        };
    T description = content.writeTo(limited);
    run(attempt, limit.multipliedBy(LIMITS_TO_COMPLETE), file::close);
    return description;
  }

  /** A file that stays has no description, and is deleted after the next backup. */
  private void deleteAfter(Exception failure, String path) {
    try {
      run("delete " + path, limit, () -> client.once().delete(path));
    } catch (BackupFailure e) {
      failure.addSuppressed(e);
    }
  }

  /** Deletes a file, if it is there. */
  public void delete(String path) {
    run("delete " + path, limit, () -> client.repeating().delete(path));
  }

  private interface Request {
    void send() throws IOException;
  }

  private void run(String attempt, Duration time, Request request) {
    call(
        attempt,
        time,
        () -> {
          request.send();
          return true;
        });
  }

  private <T> T call(String attempt, Duration time, Callable<T> request) {
    try {
      if (!abandoned) {
        return worker.submit(request).get(time.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (TimeoutException e) {
      abandoned = true;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof OpenDALException failure) {
        throw new BackupFailure(new BucketErrors(destination).inWords(attempt, failure), failure);
      }
      throw new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      abandoned = true;
      Thread.currentThread().interrupt();
      throw new BackupFailure("interrupted", e);
    }
    throw new BackupFailure(
        "the %s did not answer within %d s, or is too slow: cannot %s. Check its server, the proxy and network policies"
            .formatted(destination.name(), time.toSeconds(), attempt),
        new TimeoutException());
  }

  /** Whether the destination answered that it has no such file. */
  public static boolean isMissingFile(BackupFailure failure) {
    return failure.getCause() instanceof OpenDALException cause
        && BucketErrors.isMissingFile(cause);
  }

  @Override
  public void close() {
    if (!abandoned) {
      client.close();
    }
    worker.shutdown();
    proxy.ifPresent(TlsProxy::close);
  }
}
