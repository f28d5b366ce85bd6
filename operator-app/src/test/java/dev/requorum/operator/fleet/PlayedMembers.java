package dev.requorum.operator.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Stopwatch;
import dev.requorum.resources.world.TestCluster;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Plays the members of clusters {@code c-0}, {@code c-1} and so on and their node. Each has a
 * loopback address of its own.
 */
public final class PlayedMembers implements AutoCloseable {

  private static final int SIZE = 3;

  private final Set<Integer> lost = ConcurrentHashMap.newKeySet();
  private final Set<Integer> silent = ConcurrentHashMap.newKeySet();
  private final Stopwatch age = Stopwatch.createStarted();
  private final List<Server> servers = new ArrayList<>();
  private final String namespace;
  private final PlayedNode node;

  public PlayedMembers(String namespace, int clusters) {
    this.namespace = namespace;
    for (int i = 0; i < clusters * SIZE; i++) {
      servers.add(new Member(i / SIZE, i % SIZE).start());
    }
    node = new PlayedNode(namespace);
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

  /** Like {@link #lose}, and the kubelet reports that the member without a leader is not ready. */
  public void loseAndFailReadiness(int cluster) {
    lose(cluster);
    node.failReadiness("c-%d-0".formatted(cluster));
  }

  @Override
  public void close() {
    node.close();
    servers.forEach(Server::shutdownNow);
    TestCluster.eventually(() -> assertThat(servers).allMatch(Server::isTerminated));
  }

  private final class Member implements MaintenanceGrpc.AsyncService, ClusterGrpc.AsyncService {

    private final int cluster;
    private final int ordinal;

    Member(int cluster, int ordinal) {
      this.cluster = cluster;
      this.ordinal = ordinal;
    }

    Server start() {
      var etcd =
          NettyServerBuilder.forAddress(new InetSocketAddress(address(cluster, ordinal), 2379));
      etcd.addService(MaintenanceGrpc.bindService(this)).addService(ClusterGrpc.bindService(this));
      try {
        return etcd.directExecutor().build().start();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> reply) {
      ResponseHeader header = header();
      var status = StatusResponse.newBuilder().setHeader(header).setRaftTerm(2);
      status.setVersion("3.6.16").setDbSize(1 << 20).setLeader(lost.contains(cluster) ? 0 : id(0));
      status.setRaftIndex(header.getRevision()).setRaftAppliedIndex(header.getRevision());
      answer(reply, status.build(), false);
    }

    @Override
    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> reply) {
      var list = MemberListResponse.newBuilder().setHeader(header());
      for (int i = 0; i < SIZE; i++) {
        String name = "c-%d-%d".formatted(cluster, i);
        String url = "http://%s.c-%d.%s.svc.cluster.local:2380".formatted(name, cluster, namespace);
        list.addMembersBuilder().setID(id(i)).setName(name).addPeerURLs(url);
      }
      boolean linearizable = !request.getUnknownFields().asMap().isEmpty();
      answer(reply, list.build(), linearizable);
    }

    private <T> void answer(StreamObserver<T> reply, T answer, boolean needsQuorum) {
      if (!lost.contains(cluster) || (ordinal == 0 && !needsQuorum)) {
        reply.onNext(answer);
        reply.onCompleted();
      } else if (ordinal == 0 || !silent.contains(cluster)) {
        reply.onError(Status.UNAVAILABLE.asRuntimeException());
      }
    }

    private ResponseHeader header() {
      var header = ResponseHeader.newBuilder().setClusterId(cluster + 1L).setMemberId(id(ordinal));
      return header.setRaftTerm(2).setRevision(1000 + age.elapsed().toSeconds() * 10).build();
    }

    private long id(int member) {
      return cluster * 10L + member + 1;
    }
  }
}
