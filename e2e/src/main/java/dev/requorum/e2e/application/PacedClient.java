package dev.requorum.e2e.application;

import com.google.common.util.concurrent.RateLimiter;
import com.google.protobuf.ByteString;
import dev.requorum.e2e.fixture.TestCluster;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleConsumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Sends requests at a given pace to all members in turn, and times its puts. No request is
 * repeated. Safe for use by many threads.
 */
public final class PacedClient implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int IN_FLIGHT = 64;
  private static final int IN_TRANSACTION = 125;

  private final List<Connection> members;
  private final DoubleConsumer millis;
  private final AtomicInteger requests = new AtomicInteger();
  private final ExecutorService threads = Executors.newFixedThreadPool(IN_FLIGHT);

  /** Passes on how long each put took, one at a time. */
  public PacedClient(TestCluster cluster, DoubleConsumer millis) {
    members = Endpoint.of(cluster).stream().map(one -> new Connection(one, PATIENCE)).toList();
    this.millis = millis;
  }

  /** Runs the steps, more slowly if etcd cannot keep up. Returns how many have failed. */
  public int repeat(int steps, double perSecond, IntConsumer step) {
    RateLimiter pace = RateLimiter.create(perSecond);
    Semaphore free = new Semaphore(IN_FLIGHT);
    AtomicInteger failed = new AtomicInteger();
    for (int i = 0; i < steps; i++) {
      int number = i;
      pace.acquire();
      free.acquireUninterruptibly();
      threads.execute(
          () -> {
            try {
              step.accept(number);
            } catch (StatusRuntimeException e) {
              failed.incrementAndGet();
            } finally {
              free.release();
            }
          });
    }
    free.acquireUninterruptibly(IN_FLIGHT);
    return failed.get();
  }

  /** Puts random bytes, and returns the revision. */
  public long put(String key, int bytes) {
    return timed(request(key, bytes));
  }

  /** Grants a lease, puts the key with it, and revokes it. */
  public void lockAndRelease(String key) {
    long lease =
        ask(LeaseGrpc.getLeaseGrantMethod(), LeaseGrantRequest.newBuilder().setTTL(60).build())
            .getID();
    timed(request(key, 10).setLease(lease));
    ask(LeaseGrpc.getLeaseRevokeMethod(), LeaseRevokeRequest.newBuilder().setID(lease).build());
  }

  public void importKeys(String prefix, int count) {
    importKeys(prefix, count, 10);
  }

  public void importKeys(String prefix, int count, int bytes) {
    for (int first = 0; first < count; first += IN_TRANSACTION) {
      var txn = TxnRequest.newBuilder();
      IntStream.range(first, Math.min(count, first + IN_TRANSACTION))
          .forEach(
              k ->
                  txn.addSuccess(RequestOp.newBuilder().setRequestPut(request(prefix + k, bytes))));
      ask(KVGrpc.getTxnMethod(), txn.build());
    }
  }

  public void deleteAll(String prefix) {
    ask(
        KVGrpc.getDeleteRangeMethod(),
        DeleteRangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(prefix))
            .setRangeEnd(ByteString.copyFromUtf8(prefix + "~"))
            .build());
  }

  public long count(String prefix) {
    return ask(
            KVGrpc.getRangeMethod(),
            RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFromUtf8(prefix + "~"))
                .setCountOnly(true)
                .build())
        .getCount();
  }

  public void compact(long revision) {
    ask(KVGrpc.getCompactMethod(), CompactionRequest.newBuilder().setRevision(revision).build());
  }

  private long timed(PutRequest.Builder put) {
    long start = System.nanoTime();
    try {
      return ask(KVGrpc.getPutMethod(), put.build()).getHeader().getRevision();
    } finally {
      synchronized (this) {
        millis.accept((System.nanoTime() - start) / 1e6);
      }
    }
  }

  private static PutRequest.Builder request(String key, int bytes) {
    byte[] value = new byte[bytes];
    ThreadLocalRandom.current().nextBytes(value);
    return PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setValue(ByteString.copyFrom(value));
  }

  private <Q, A> A ask(MethodDescriptor<Q, A> method, Q request) {
    return members.get(requests.getAndIncrement() % members.size()).ask(method, request);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    members.forEach(Connection::close);
  }
}
