package dev.requorum.e2e.application;

import com.google.protobuf.ByteString;
import dev.requorum.e2e.fixture.Repeater;
import dev.requorum.e2e.fixture.TestUser;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/**
 * Writes a new key twice a second as one user, and remembers each that is acknowledged. After a
 * failure it reads its Secret again, and goes to the next member.
 */
public final class Ledger implements AutoCloseable {

  private static final Duration BEAT = Duration.ofMillis(500);
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private final TestUser user;
  private final NavigableMap<Long, String> keysByRevision = new ConcurrentSkipListMap<>();
  private final Repeater beats;
  private Connection connection;
  private int connections;
  private long tried;
  private volatile long lastRevision;
  private volatile String lastFailure = "none";

  public Ledger(TestUser user) {
    this.user = user;
    beats = new Repeater(BEAT, this::write);
  }

  private void write() {
    String key = user.name() + "/" + ++tried;
    try {
      if (connection == null) {
        connection = new UserClient(user).connect(connections++, PATIENCE);
      }
      var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
      long revision = connection.ask(KVGrpc.getPutMethod(), put).getHeader().getRevision();
      keysByRevision.put(revision, key);
      lastRevision = revision;
    } catch (StatusRuntimeException | KubernetesClientException failure) {
      lastFailure = failure.getMessage();
      disconnect();
    }
  }

  /** Waits until one more write is acknowledged, and returns its revision. */
  public long awaitWrite() {
    long before = lastRevision;
    user.cluster()
        .await(
            "the ledger is written to",
            () -> {
              if (lastRevision == before) {
                throw new IllegalStateException(lastFailure);
              }
              return true;
            });
    return lastRevision;
  }

  /** Returns the acknowledged keys that the cluster lacks, by their revisions, and forgets them. */
  public NavigableMap<Long, String> takeMissing() {
    NavigableMap<Long, String> missing = new TreeMap<>(keysByRevision);
    missing.values().removeAll(stored());
    missing.keySet().forEach(keysByRevision::remove);
    return missing;
  }

  private Set<String> stored() {
    RangeRequest all =
        RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(user.name() + "/"))
            .setRangeEnd(ByteString.copyFromUtf8(user.name() + "0"))
            .build();
    return new UserClient(user)
        .ask(KVGrpc.getRangeMethod(), all).getKvsList().stream()
            .map(found -> found.getKey().toStringUtf8())
            .collect(Collectors.toSet());
  }

  private void disconnect() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }

  @Override
  public void close() {
    try {
      beats.close();
    } finally {
      disconnect();
    }
  }
}
