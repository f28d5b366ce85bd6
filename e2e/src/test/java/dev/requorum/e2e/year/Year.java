package dev.requorum.e2e.year;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import com.google.common.io.Closer;
import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.application.Ledger;
import dev.requorum.e2e.application.UserClient;
import dev.requorum.e2e.backup.LockedBucket;
import dev.requorum.e2e.fixture.AgeKey;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.LogInBucket;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.e2e.world.Unchecked;
import dev.requorum.resources.api.EtcdBackup;
import dev.requorum.resources.api.EtcdCluster;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;

/**
 * One cluster with an application, users, backups and a continuous log, in a bucket that demands
 * checksums. After each change:
 *
 * <ul>
 *   <li>no acknowledged write is missing, beyond a loss that is reported;
 *   <li>the current Secret of each user logs in;
 *   <li>the log has the last write, and a backup succeeds and proves that log;
 *   <li>nothing was shown that the kind of the change does not allow ({@link Shown}).
 * </ul>
 */
public final class Year implements Closeable {

  private static final String FIELDS =
      """
      version: %s
      auth: {}
      etcdOptions: [--bcrypt-cost=4]
      compaction: {keep: 1h}
      recovery: {coolDown: 1s, maxAttempts: 10}
      backup: {continuous: {every: 1s}}
      """
          .formatted(Owner.OLDER);

  private final TestCluster cluster;
  private final String host;
  private final Path home;
  private final Owner owner;
  private final Closer opened = Closer.create();
  private final List<TestUser> users = new ArrayList<>();
  private final List<String> wrongs = new ArrayList<>();
  private LockedBucket bucket;
  private Application application;
  private Ledger ledger;
  private Runnable upgradeOfOperator = () -> {};

  /**
   * @param host where pods reach this machine
   * @param home for the buckets
   */
  public Year(TestCluster cluster, String host, Path home) {
    this.cluster = cluster;
    this.host = host;
    this.home = home;
    this.owner = new Owner(this, cluster);
  }

  /** Opens the first bucket, and returns the fields of a cluster in plain text with these added. */
  public String[] fields(String... more) {
    openBucket();
    String[] own = {bucket.bucket().backup("30d"), bucket.endpoint(), FIELDS};
    return ObjectArrays.concat(own, more, String.class);
  }

  /** The fields that turn on TLS, encryption and the NetworkPolicy as well. */
  public String[] fieldsWithEveryFeature() {
    return fields(
        "tls: {provider: auto}, networkPolicy: {clients: [{ipBlock: {cidr: 0.0.0.0/1}}]}",
        "backup: {%s}".formatted(AgeKey.create().storeIn(cluster, "backup-key", "key.txt")));
  }

  /** Says how {@link Change#UPGRADE_OF_OPERATOR} is done. */
  public void upgradingOperatorBy(Runnable upgrade) {
    upgradeOfOperator = upgrade;
  }

  /** Gives a cluster with these {@link #fields} its users, and makes the changes. */
  public void play(List<Change> changes) {
    awaitReady();
    moveIn();
    try (Shown shown = new Shown(cluster)) {
      awaitLogged();
      shown.take(Change.Kind.ACCIDENT);
      for (Change change : changes) {
        Instant begun = Instant.now();
        make(change);
        shown.take(change.kind).forEach(said -> wrong(change, said));
        long seconds = Duration.between(begun, Instant.now()).toSeconds();
        System.out.printf("YEAR %s: %s took %d s%n", cluster.namespace(), change, seconds);
      }
    }
    assertThat(application.violations()).as("what the application would not expect").isEmpty();
    assertThat(wrongs).isEmpty();
  }

  private void moveIn() {
    addUser("application", "login: Password");
    addUser("shop", "login: Password");
    ledger = new Ledger(addUser("ledger", "login: Password"));
    opened.register(ledger::close);
    if (cluster.resource().require().getSpec().tls != null) {
      addUser("certified", "login: Certificate");
    }
    application = Application.in(cluster);
    opened.register(application::close);
    application.logInWith(new TestUser(cluster, "application"));
  }

  private void make(Change change) {
    owner.changed.clear();
    change.how.accept(owner);
    assertThat(owner.changed).as("the fields of " + change).isEqualTo(change.fields);
    awaitReady();
    users.forEach(this::awaitLogin);
    application.logInWith(new TestUser(cluster, "application"));
    application.awaitWrite();
    checkWrites(change);
    awaitLogged();
    backUp(change);
  }

  private void awaitLogin(TestUser user) {
    boolean tls = cluster.resource().require().getSpec().tls != null;
    cluster.await(
        "the Secret of %s logs in".formatted(user.name()),
        () ->
            user.files().get("endpoint").startsWith(tls ? "https:" : "http:")
                && new UserClient(user).mayRead(user.name() + "/key"));
    user.awaitReady();
  }

  private void checkWrites(Change change) {
    ledger.awaitWrite();
    NavigableMap<Long, String> missing = ledger.takeMissing();
    if (cluster.condition("DataLossPossible").getStatus().equals("True")) {
      var loss = cluster.recovery().dataLoss;
      missing
          .subMap(loss.retainedRevision, false, loss.revisionBump + loss.retainedRevision, false)
          .clear();
      owner.acknowledgeLoss();
    }
    if (!missing.isEmpty()) {
      wrong(change, "acknowledged writes are missing, by their revisions: " + missing);
    }
  }

  private void backUp(Change change) {
    long revision = new BackupOnDemand(cluster).make();
    cluster.await(
        "the status has that backup", () -> cluster.status().backup.latest.revision >= revision);
    var said = cluster.condition("BackedUp");
    if (!said.getReason().equals("BackedUp")) {
      wrong(
          change,
          "after a backup, BackedUp says %s: %s".formatted(said.getReason(), said.getMessage()));
    }
    cluster.client().resources(EtcdBackup.class).withName(cluster.name()).delete();
  }

  private void wrong(Change change, String what) {
    System.out.printf("YEAR %s: WRONG in %s: %s%n", cluster.namespace(), change, what);
    wrongs.add(change + ": " + what);
  }

  /** Waits until the cluster is as its current manifest asks. */
  void awaitReady() {
    cluster.await(
        "it is Ready",
        () -> {
          EtcdCluster now = cluster.resource().require();
          return now.condition("Ready")
                  .filter(ready -> ready.getStatus().equals("True"))
                  .filter(
                      ready ->
                          Objects.equals(
                              ready.getObservedGeneration(), now.getMetadata().getGeneration()))
                  .isPresent()
              && cluster.isHealthy();
        });
  }

  /** Waits until the bucket has a new write in its log, and returns its revision. */
  long awaitLogged() {
    long written = ledger.awaitWrite();
    LogInBucket log = new LogInBucket(cluster, bucket.bucket());
    cluster.await("the log has revision " + written, () -> log.endOf(log.timeline()) >= written);
    return written;
  }

  TestUser addUser(String name, String fields) {
    TestUser user = new TestUser(cluster, name).apply(fields).awaitReady();
    users.add(user);
    return user;
  }

  TestUser shop() {
    return new TestUser(cluster, "shop");
  }

  /** The former one stays open. */
  LockedBucket openBucket() {
    bucket =
        Unchecked.call(
            () ->
                new LockedBucket(
                    new BackupBucket(
                        cluster.client(),
                        cluster.namespace(),
                        host,
                        Files.createTempDirectory(home, "s3"),
                        false)));
    opened.register(bucket::close);
    return bucket;
  }

  void upgradeOperator() {
    upgradeOfOperator.run();
  }

  @Override
  public void close() throws IOException {
    opened.close();
  }
}
