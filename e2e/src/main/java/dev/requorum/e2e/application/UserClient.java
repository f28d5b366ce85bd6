package dev.requorum.e2e.application;

import com.google.protobuf.ByteString;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.jetcd.TlsIdentity;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A client that knows only the files of an EtcdUser's Secret, and perhaps a {@code token}. It logs
 * in for each request, at the first member that runs. A request that is refused throws {@link
 * io.grpc.StatusRuntimeException}.
 */
public record UserClient(TestCluster cluster, Map<String, String> files) {

  /** With the files as they are now. */
  public UserClient(TestUser user) {
    this(user.cluster(), user.files());
  }

  /** Returns the id of a new lease. */
  public long grant(Duration ttl) {
    return ask(
            LeaseGrpc.getLeaseGrantMethod(),
            LeaseGrantRequest.newBuilder().setTTL(ttl.toSeconds()).build())
        .getID();
  }

  public void put(String key, String value) {
    put(key, value, 0);
  }

  /** Writes a key with a new lease, and returns that. */
  public long putLeased(String key, Duration ttl) {
    long lease = grant(ttl);
    put(key, "leased", lease);
    return lease;
  }

  private void put(String key, String value, long lease) {
    ask(
        KVGrpc.getPutMethod(),
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setValue(ByteString.copyFromUtf8(value))
            .setLease(lease)
            .build());
  }

  /** Returns whether the lease still exists. */
  public boolean renew(long lease) {
    return ask(
                LeaseGrpc.getLeaseKeepAliveMethod(),
                LeaseKeepAliveRequest.newBuilder().setID(lease).build())
            .getTTL()
        > 0;
  }

  public Optional<String> get(String key) {
    return ask(
            KVGrpc.getRangeMethod(),
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build())
        .getKvsList()
        .stream()
        .map(found -> found.getValue().toStringUtf8())
        .findFirst();
  }

  /** False if etcd says that the user does not exist or lacks the right. */
  public boolean mayRead(String key) {
    try {
      var unused = get(key);
      return true;
    } catch (StatusRuntimeException e) {
      if (e.getMessage().contains("permission denied")
          || e.getMessage().contains("authentication failed")) {
        return false;
      }
      throw e;
    }
  }

  <Q, A> A ask(MethodDescriptor<Q, A> method, Q request) {
    try (Connection connection = connect(0, TestCluster.LIMIT)) {
      return connection.ask(method, request);
    }
  }

  /** Logs in at the member whose turn it is, of those that run. */
  Connection connect(int turn, Duration patience) {
    List<Endpoint> all = Endpoint.of(cluster);
    if (all.isEmpty()) {
      throw Status.UNAVAILABLE.withDescription("no member runs").asRuntimeException();
    }
    Endpoint member = all.get(turn % all.size());
    if (member.tls().isPresent() && !files.containsKey("ca.crt")) {
      throw Status.UNAVAILABLE.withDescription("the Secret has no CA").asRuntimeException();
    }
    var own =
        member
            .tls()
            .map(
                any ->
                    new TlsIdentity(
                        files.getOrDefault("tls.crt", ""),
                        files.getOrDefault("tls.key", ""),
                        files.get("ca.crt")));
    String host = URI.create(files.get("endpoint")).getHost();
    Connection connection = new Connection(new Endpoint(member.url(), host, own), patience);
    try {
      if (files.containsKey("password")) {
        connection.logIn(files.get("username"), files.get("password"));
      }
    } catch (StatusRuntimeException refused) {
      connection.close();
      throw refused;
    }
    Optional.ofNullable(files.get("token")).ifPresent(connection::useToken);
    return connection;
  }
}
