package dev.requorum.e2e.application;

import com.google.common.hash.Hashing;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.UncheckedExecutionException;
import com.google.protobuf.ByteString;
import dev.requorum.e2e.fixture.TestCluster;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Writes more, and in more ways, than an {@link Application}. After a failure it goes on to the
 * next member. It is for one thread at a time.
 */
public final class BusyClient implements AutoCloseable {
  /** All its keys begin with this. */
  public static final String PREFIX = "busy/";

  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final int IN_FLIGHT = 200;
  private static final int FLOOD_KEYS = 10_000;

  private final TestCluster cluster;
  private final Random random = new Random();
  private Connection connection;
  private int connections;

  public BusyClient(TestCluster cluster) {
    this.cluster = cluster;
  }

  /** Tries a put, a transaction, a range delete, or a lease that stays, is revoked or expires. */
  public void step() {
    try {
      once(this::step);
    } catch (StatusRuntimeException refused) {
      // It may have had its effect or not.
    }
  }

  private Object step(Connection to) {
    String key = "key-" + random.nextInt(100);
    return switch (random.nextInt(10)) {
      case 0 -> to.ask(KVGrpc.getDeleteRangeMethod(), deletion(key));
      case 1 ->
          to.ask(
              KVGrpc.getTxnMethod(),
              TxnRequest.newBuilder()
                  .addSuccess(RequestOp.newBuilder().setRequestPut(put("both", 0, 0)))
                  .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(deletion(key)))
                  .build());
      case 2 ->
          to.ask(KVGrpc.getPutMethod(), put(key, 10, grant(to, random.nextBoolean() ? 2 : 3600)));
      case 3 -> {
        long lease = grant(to, 5);
        to.ask(KVGrpc.getPutMethod(), put(key, 10, lease));
        to.ask(KVGrpc.getPutMethod(), put("session", 10, lease));
        yield to.ask(
            LeaseGrpc.getLeaseRevokeMethod(), LeaseRevokeRequest.newBuilder().setID(lease).build());
      }
      default -> to.ask(KVGrpc.getPutMethod(), put(key, random.nextInt(2000), 0));
    };
  }

  /** Puts so many random bytes until that is acknowledged, and returns the revision. */
  public long write(String key, int bytes) {
    return insisting(to -> to.ask(KVGrpc.getPutMethod(), put(key, bytes, 0)))
        .getHeader()
        .getRevision();
  }

  /** Makes at least so many revisions as fast as it can, with values of 200 bytes. */
  public void flood(int revisions) {
    for (int left = revisions; left > 0; left -= FLOOD_KEYS) {
      int keys = Math.min(left, FLOOD_KEYS);
      insisting(to -> flood(to, keys));
    }
  }

  private Object flood(Connection to, int keys) {
    Queue<Future<?>> sent = new ArrayDeque<>();
    try {
      for (int i = 0; i < keys; i++) {
        var call =
            to.channel()
                .newCall(KVGrpc.getPutMethod(), CallOptions.DEFAULT.withDeadlineAfter(PATIENCE));
        sent.add(ClientCalls.futureUnaryCall(call, put("flood-" + i, 200, 0)));
        if (sent.size() == IN_FLIGHT) {
          Futures.getUnchecked(sent.remove());
        }
      }
      sent.forEach(Futures::getUnchecked);
    } catch (UncheckedExecutionException e) {
      throw Status.fromThrowable(e).asRuntimeException();
    }
    return keys;
  }

  public byte[] read(String key) {
    var request = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(PREFIX + key)).build();
    return insisting(to -> to.ask(KVGrpc.getRangeMethod(), request))
        .getKvs(0)
        .getValue()
        .toByteArray();
  }

  /** A hash of all keys at this revision, with their values, revisions, versions and leases. */
  public long hash(long revision) {
    return insisting(to -> hash(to, revision));
  }

  /** The same for another etcd, with one try. */
  public static long hash(Endpoint etcd, long revision) {
    try (Connection to = new Connection(etcd, PATIENCE)) {
      return hash(to, revision);
    }
  }

  private static long hash(Connection to, long revision) {
    ByteString all = ByteString.copyFrom(new byte[1]);
    var request = RangeRequest.newBuilder().setKey(all).setRangeEnd(all).setRevision(revision);
    var keys = to.ask(KVGrpc.getRangeMethod(), request.build()).toBuilder().clearHeader().build();
    return Hashing.murmur3_128().hashBytes(keys.toByteArray()).asLong();
  }

  private <T> T insisting(Function<Connection, T> request) {
    AtomicReference<T> answer = new AtomicReference<>();
    cluster.await("a member answers", () -> answer.compareAndSet(null, once(request)));
    return answer.get();
  }

  private <T> T once(Function<Connection, T> request) {
    try {
      if (connection == null) {
        List<Endpoint> members = Endpoint.of(cluster);
        if (members.isEmpty()) {
          throw Status.UNAVAILABLE.withDescription("no member runs").asRuntimeException();
        }
        connection = new Connection(members.get(connections++ % members.size()), PATIENCE);
      }
      return request.apply(connection);
    } catch (StatusRuntimeException e) {
      close();
      throw e;
    }
  }

  private static long grant(Connection to, long seconds) {
    return to.ask(
            LeaseGrpc.getLeaseGrantMethod(), LeaseGrantRequest.newBuilder().setTTL(seconds).build())
        .getID();
  }

  private PutRequest put(String key, int bytes, long lease) {
    byte[] value = new byte[bytes];
    random.nextBytes(value);
    return PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(PREFIX + key))
        .setValue(ByteString.copyFrom(value))
        .setLease(lease)
        .build();
  }

  private static DeleteRangeRequest deletion(String prefix) {
    return DeleteRangeRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(PREFIX + prefix))
        .setRangeEnd(ByteString.copyFromUtf8(PREFIX + prefix + "~"))
        .build();
  }

  @Override
  public void close() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }
}
