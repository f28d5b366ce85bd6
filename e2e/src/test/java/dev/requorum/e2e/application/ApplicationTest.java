package dev.requorum.e2e.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.world.Command;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.fabric8.controlplane.Daemon;
import dev.requorum.fabric8.controlplane.FreePorts;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The application of test clusters")
class ApplicationTest {
  @AutoClose private LoneEtcd etcd;
  private final List<String> violations = new ArrayList<>();
  private final Changes changes = new Changes();
  private final Writer writer = new Writer(changes, violations::add);

  @BeforeEach
  void startEtcd() throws IOException {
    etcd = new LoneEtcd();
  }

  @Test
  @DisplayName("lets leases expire, changes no revision while quiet, and goes on with a password")
  void livesInEtcd() {
    try (Application application = Application.at(List.of(etcd.url))) {
      application.awaitWrite();
      long kept = etcd.read("kept").getKvs(0).getLease();
      await("a lease expires", () -> etcd.read("expiring-1").getCount() == 0);

      application.quiet();
      long revision = etcd.revision();
      await("no lease but the kept one is left", () -> etcd.leases().equals(List.of(kept)));
      assertThat(etcd.revision()).isEqualTo(revision);
      assertThat(application.revisionsAbove(1, System.nanoTime()))
          .isGreaterThanOrEqualTo(revision - 1);
      application.resume();

      application.requirePasswords();
      application.awaitWrite();
      assertThatThrownBy(etcd::revision).hasMessageContaining("user name is empty");
      assertThat(application.violations()).isEmpty();
    }
  }

  @Test
  @DisplayName("notes it if another history goes on without a compaction, and not with one")
  void missesEvents() throws IOException {
    Watcher unaware = new Watcher(changes, violations::add);
    List<String> ofTold = new ArrayList<>();
    Watcher told = new Watcher(changes, ofTold::add);
    write(etcd, "first", 2);
    unaware.follow(etcd.connection);
    told.follow(etcd.connection);

    try (LoneEtcd other = new LoneEtcd()) {
      write(other, "second", 4);
      followToTheEnd(unaware, other);
      var compaction = CompactionRequest.newBuilder().setRevision(other.revision()).build();
      other.connection.ask(KVGrpc.getCompactMethod(), compaction);
      followToTheEnd(told, other);
    }

    assertThat(violations)
        .containsExactly(
            "a write got revision 2, after one had 3",
            "the watcher missed an event: it had application/second in version 0 at revision 3,"
                + " and got PUT of version 3 at 4");
    assertThat(ofTold).isEmpty();
  }

  @Test
  @DisplayName("notes it if the lease that it keeps ends early")
  void losesItsLease() {
    Leases leases = new Leases(writer, violations::add);

    // On a busy machine a lease can be over by its time before the next renewal.
    await(
        "a revoked lease is noted",
        () -> {
          leases.keepAlive(etcd.connection);
          var revoke = LeaseRevokeRequest.newBuilder().setID(etcd.leases().get(0)).build();
          etcd.connection.ask(LeaseGrpc.getLeaseRevokeMethod(), revoke);
          return !violations.isEmpty();
        });

    assertThat(violations).singleElement().asString().startsWith("a lease of PT5S had ended");
  }

  private void write(LoneEtcd to, String key, int times) {
    for (int i = 0; i < times; i++) {
      writer.put(to.connection, Keys.ALL.named(key), 0);
    }
  }

  private static void followToTheEnd(Watcher watcher, LoneEtcd of) {
    await(
        "the watcher has the newest revision",
        () -> {
          watcher.follow(of.connection);
          return watcher.revision() == of.revision();
        });
  }

  private static void await(String what, BooleanSupplier condition) {
    Await.until(what, TestCluster.LIMIT, condition, () -> "not yet");
  }

  private static final class LoneEtcd implements AutoCloseable {
    private final URI url;
    private final Daemon process;
    private final Connection connection;

    private LoneEtcd() throws IOException {
      url = URI.create("http://127.0.0.1:" + FreePorts.next());
      Path directory = Files.createTempDirectory("lone-etcd");
      List<String> arguments =
          List.of(
              "--data-dir=" + directory.resolve("data"),
              "--listen-client-urls=" + url,
              "--advertise-client-urls=" + url,
              "--listen-peer-urls=http://127.0.0.1:0",
              "--unsafe-no-fsync");
      process = new Daemon(Binaries.path("etcd-" + TestCluster.VERSION), directory, arguments);
      Await.until("etcd answers", TestCluster.LIMIT, this::answers, process::lastWords);
      connection = new Connection(Endpoint.inPlainText(url));
    }

    private boolean answers() {
      try (Connection once = new Connection(Endpoint.inPlainText(url))) {
        return once.ask(KVGrpc.getRangeMethod(), range("any")).hasHeader();
      } catch (StatusRuntimeException notYet) {
        return false;
      }
    }

    private static RangeRequest range(String leasedKey) {
      return RangeRequest.newBuilder().setKey(Keys.LEASED.named(leasedKey)).build();
    }

    private RangeResponse read(String leasedKey) {
      return connection.ask(KVGrpc.getRangeMethod(), range(leasedKey));
    }

    private long revision() {
      return read("any").getHeader().getRevision();
    }

    /** etcdctl prints their number, and then their ids. */
    private List<Long> leases() {
      return Command.run(Binaries.path("etcdctl").toString(), "--endpoints=" + url, "lease", "list")
          .lines()
          .skip(1)
          .map(id -> Long.parseUnsignedLong(id, 16))
          .toList();
    }

    @Override
    public void close() {
      connection.close();
      process.close();
    }
  }
}
