package dev.requorum.operator.fleet;

import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Plays the members of clusters {@code c-0}, {@code c-1} and so on and their node. Each has a
 * loopback address of its own, which says who is asked.
 */
public final class PlayedMembers implements AutoCloseable, ServerInterceptor {

  private static final int SIZE = 3;
  private static final Context.Key<Member> ASKED = Context.key("asked");

  private record Member(int cluster, int ordinal) {

    long id() {
      return cluster * 10L + ordinal + 1;
    }
  }

  private final Set<Integer> lost = ConcurrentHashMap.newKeySet();
  private final Set<Integer> silent = ConcurrentHashMap.newKeySet();
  private final long startedNanos = System.nanoTime();
  private final String namespace;
  private final Map<SocketAddress, Member> members = new HashMap<>();
  private final Server server;
  private final PlayedNode node;

  public PlayedMembers(String namespace, int clusters) {
    this.namespace = namespace;
    for (int i = 0; i < clusters * SIZE; i++) {
      var at = new InetSocketAddress(address(i / SIZE, i % SIZE), 2379);
      members.put(at, new Member(i / SIZE, i % SIZE));
    }
    var addresses = members.keySet().iterator();
    var etcd = NettyServerBuilder.forAddress(addresses.next()).directExecutor().intercept(this);
    addresses.forEachRemaining(etcd::addListenAddress);
    try {
      server = etcd.addService(new Maintenance()).addService(new Membership()).build().start();
      node = new PlayedNode(namespace);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String name(int cluster) {
    return "c-" + cluster;
  }

  static String address(int cluster, int ordinal) {
    return "127.%d.%d.%d".formatted(10 + ordinal, cluster / 250, cluster % 250 + 1);
  }

  /** All members of this cluster but the first are dead from now on. */
  public void lose(int cluster) {
    lost.add(cluster);
  }

  /** The same, but their nodes have no power: they do not even refuse a request. */
  void silence(int cluster) {
    silent.add(cluster);
    lose(cluster);
  }

  @Override
  public void close() {
    node.close();
    try {
      server.shutdownNow().awaitTermination();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private ResponseHeader header(Member member) {
    long seconds = (System.nanoTime() - startedNanos) / 1_000_000_000;
    return ResponseHeader.newBuilder()
        .setClusterId(member.cluster() + 1L)
        .setMemberId(member.id())
        .setRaftTerm(2)
        .setRevision(1000 + seconds * 10)
        .build();
  }

  private void refuse(Member asked, StreamObserver<?> reply) {
    if (asked.ordinal() == 0 || !silent.contains(asked.cluster())) {
      reply.onError(Status.UNAVAILABLE.asRuntimeException());
    }
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Member asked = members.get(call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR));
    return Contexts.interceptCall(Context.current().withValue(ASKED, asked), call, headers, next);
  }

  private final class Maintenance extends MaintenanceGrpc.MaintenanceImplBase {

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> reply) {
      Member asked = ASKED.get();
      boolean quorum = !lost.contains(asked.cluster());
      if (!quorum && asked.ordinal() > 0) {
        refuse(asked, reply);
        return;
      }
      ResponseHeader header = header(asked);
      reply.onNext(
          StatusResponse.newBuilder()
              .setHeader(header)
              .setVersion("3.6.16")
              .setDbSize(1 << 20)
              .setLeader(quorum ? new Member(asked.cluster(), 0).id() : 0)
              .setRaftTerm(2)
              .setRaftIndex(header.getRevision())
              .setRaftAppliedIndex(header.getRevision())
              .build());
      reply.onCompleted();
    }
  }

  private final class Membership extends ClusterGrpc.ClusterImplBase {

    @Override
    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> reply) {
      Member asked = ASKED.get();
      boolean linearizable = !request.getUnknownFields().asMap().isEmpty();
      if (lost.contains(asked.cluster()) && (linearizable || asked.ordinal() > 0)) {
        refuse(asked, reply);
        return;
      }
      MemberListResponse.Builder list = MemberListResponse.newBuilder().setHeader(header(asked));
      for (int ordinal = 0; ordinal < SIZE; ordinal++) {
        String name = name(asked.cluster()) + "-" + ordinal;
        list.addMembersBuilder()
            .setID(new Member(asked.cluster(), ordinal).id())
            .setName(name)
            .addPeerURLs(
                "http://%s.%s.%s.svc.cluster.local:2380"
                    .formatted(name, name(asked.cluster()), namespace));
      }
      reply.onNext(list.build());
      reply.onCompleted();
    }
  }
}
