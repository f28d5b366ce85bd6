package dev.requorum.e2e.application;

import dev.requorum.e2e.fixture.Repeater;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.fabric8.controlplane.Await;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Uses a cluster as an ordinary application does, with about five requests a second, until it is
 * closed. It writes in spells with rests between them, watches its keys, keeps a short lease alive
 * and lets others expire. After a failure it looks up the members again, and goes on to the next
 * one.
 */
public final class Application implements AutoCloseable {
  /** Options with which etcd compacts by itself, often enough for a test to meet it. */
  public static final List<String> COMPACTION =
      List.of("--auto-compaction-mode=periodic", "--auto-compaction-retention=5s");

  /** All its keys begin with this. */
  public static final String PREFIX = "application/";

  /** Of all users, after {@link #requirePasswords}. */
  public static final String PASSWORD = "not-a-secret";

  private record Login(String user, String password) {}

  private static final Duration BEAT = Duration.ofMillis(300);
  private static final int KEEPS_ALIVE_EACH = 3;
  private static final int TAKES_A_LEASE_EACH = 3 * KEEPS_ALIVE_EACH;
  private static final int WAITS_AFTER_FAILURE = 2;

  private final Supplier<List<Endpoint>> members;
  private final List<String> violations = new CopyOnWriteArrayList<>();
  private final Changes changes = new Changes();
  private final Writer writer = new Writer(changes, violations::add);
  private final Watcher watcher = new Watcher(changes, violations::add);
  private final Leases leases = new Leases(writer, violations::add);
  private final Spells spells = new Spells(BEAT);
  private final Repeater beats;
  private Connection connection;
  private int connections;
  private int beat;
  private int waits;
  private boolean loggedIn;
  private volatile Optional<Login> login = Optional.empty();
  private volatile String lastFailure = "none";

  /** Begins at once. It asks for the members each time it needs a connection. */
  public Application(Supplier<List<Endpoint>> members) {
    this.members = members;
    beats = new Repeater(BEAT, this::beat);
  }

  /** Uses etcd processes in plain text. Start them with {@link #COMPACTION}. */
  public static Application at(List<URI> clientUrls) {
    return new Application(() -> clientUrls.stream().map(Endpoint::inPlainText).toList());
  }

  /** The field of a spec with {@link #COMPACTION}, and with more options of etcd. */
  public static String compacting(String... moreOptions) {
    return "etcdOptions: " + Stream.concat(COMPACTION.stream(), Stream.of(moreOptions)).toList();
  }

  /** Uses a cluster of the operator, with or without TLS. This machine must reach its pods. */
  public static Application in(TestCluster cluster) {
    return new Application(() -> Endpoint.of(cluster));
  }

  private void beat() {
    if (waits > 0) {
      waits--;
      return;
    }
    try {
      connect();
      if (beat % KEEPS_ALIVE_EACH == 0) {
        leases.keepAlive(connection);
      }
      watcher.follow(connection);
      switch (spells.next()) {
        case WRITE -> write();
        case FALL_QUIET -> fallQuiet();
        case REST -> {}
      }
      beat++;
    } catch (StatusRuntimeException | KubernetesClientException failure) {
      lastFailure = failure.getMessage();
      disconnect();
      waits = WAITS_AFTER_FAILURE;
    }
  }

  private void write() {
    if (beat % TAKES_A_LEASE_EACH == 0) {
      leases.writeKeys(connection);
    }
    writer.write(connection);
  }

  /** A lease without keys ends without a revision. */
  private void fallQuiet() {
    writer.delete(connection, Keys.LEASED);
    spells.hasFallenQuiet();
  }

  private void connect() {
    if (connection == null) {
      connection = new Connection(member(connections++));
      loggedIn = false;
      beat = 0; // No write is sent to a member that cannot even renew a lease.
    }
    if (login.isPresent() && !loggedIn) {
      connection.logIn(login.get().user(), login.get().password());
      loggedIn = true;
    }
  }

  private Endpoint member(int turn) {
    List<Endpoint> all = members.get();
    if (all.isEmpty()) {
      throw Status.UNAVAILABLE.withDescription("no member runs").asRuntimeException();
    }
    return all.get(turn % all.size());
  }

  private void disconnect() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }

  /**
   * Turns on etcd's authentication, while all members are healthy. The application goes on as a
   * user of its own.
   *
   * @param administrators get the role root, as the user {@code root} does
   */
  public void requirePasswords(String... administrators) {
    try (Connection once = new Connection(member(0))) {
      Passwords.require(once, List.of(administrators));
    }
    login = Optional.of(new Login(Passwords.USER, PASSWORD));
  }

  /** From now on it logs in with the password of this user, and again after each failure. */
  public void logInWith(TestUser user) {
    login = Optional.of(new Login(user.files().get("username"), user.files().get("password")));
  }

  /** Ends a rest, and waits until a new write is acknowledged and the watcher has seen it. */
  public void awaitWrite() {
    long before = writer.revision();
    await(
        "a write of the application is acknowledged",
        () -> {
          spells.wake();
          return writer.revision() != before;
        });
    long written = writer.revision();
    await("the watcher sees revision " + written, () -> watcher.revision() >= written);
  }

  /**
   * Returns when the application no longer changes the revision, which needs a quorum. It stays so
   * until {@link #resume}. Leases, the watch and compactions go on.
   */
  public void quiet() {
    spells.askForQuiet();
    await("the application is quiet", spells::isQuiet);
  }

  public void resume() {
    spells.endQuiet();
  }

  private void await(String what, BooleanSupplier condition) {
    Await.until(what, TestCluster.LIMIT, condition, () -> "its last failure: " + lastFailure);
  }

  /**
   * What it would not expect of etcd, in sentences: a revision that goes back, an event that is
   * missing, a lease that ends early. They are to be expected if {@code --force-new-cluster} loses
   * writes.
   */
  public List<String> violations() {
    return List.copyOf(violations);
  }

  /** How many revisions above this one it can have caused by that {@link System#nanoTime}. */
  public long revisionsAbove(long revision, long nanoTime) {
    return changes.above(revision, nanoTime);
  }

  /** Returns when its last request has ended. Its leases expire within seconds. */
  @Override
  public void close() {
    try {
      beats.close();
    } finally {
      disconnect();
    }
  }
}
