package dev.requorum.e2e.demo;

import com.google.common.base.Throwables;
import com.google.common.collect.Maps;
import dev.requorum.e2e.bench.RecoveryTimer;
import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.Check;
import dev.requorum.e2e.fixture.Damage;
import dev.requorum.e2e.fixture.FailureBundle;
import dev.requorum.e2e.fixture.OperatorHandle;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.fixture.Repeater;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.world.World;
import dev.requorum.fabric8.status.DataLossStatus;
import io.fabric8.kubernetes.client.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * {@code make demo}: a real etcd cluster of three loses its majority with its volumes, and the
 * operator brings it back. Exits with 0 only if every check holds. What failed stays on a real
 * Kubernetes. {@code make help} names the settings.
 */
public final class Demo {
  private static final int SIZE = 3;
  private static final Path BUNDLE = Path.of("target/bundle/demo");

  private final Console console = new Console();
  private final int survivor = Program.number("SURVIVOR", 0, SIZE - 1).orElse(1L).intValue();

  private final boolean powerCut = Site.setting("POWER_CUT").orElse("0").equals("1");

  private Demo() {}

  public static void main(String[] args) {
    System.exit(new Demo().run() ? 0 : 1);
  }

  private boolean run() {
    console.step(
        Site.isCluster()
            ? "Installing the operator on the cluster that KUBECONFIG names"
            : "Starting a Kubernetes control plane and three nodes, as ordinary processes");
    Repeater reminders = new Repeater(Duration.ofSeconds(1), console::remind);
    try (reminders;
        Site site = Site.open(World::start)) {
      return runOn(site);
    } catch (AssertionError | RuntimeException failure) {
      Throwables.getCausalChain(failure)
          .forEach(cause -> console.failure("FAILED: " + cause.getMessage()));
      return false;
    }
  }

  private boolean runOn(Site site) {
    String namespace = site.createNamespace("demo");
    OperatorHandle operator = site.operator(namespace);
    console.step("The operator runs");
    TestCluster cluster = new TestCluster(site, namespace, "demo");
    Watch watch = cluster.resource().watch(console);
    try (watch) {
      play(cluster);
      site.deleteNamespace(namespace);
      return true;
    } catch (AssertionError | RuntimeException failure) {
      String reason = Objects.toString(failure.getMessage(), failure.toString());
      console.failure(
          "FAILED: %s (more in %s)".formatted(reason.lines().findFirst().orElse(""), BUNDLE));
      FailureBundle bundle = new FailureBundle(BUNDLE);
      bundle.write("operator.log", operator::log);
      bundle.collect(site, namespace);
      return false;
    }
  }

  private void play(TestCluster cluster) {
    create(cluster);
    Baseline before = Baseline.of(cluster, survivor);
    console.step("Wrote 6 keys");

    var lost = cluster.members().stream().filter(member -> member.ordinal() != survivor).toList();
    RecoveryTimer timer = powerCut ? cutPower(cluster, lost) : loseVolumes(cluster, lost);
    console.waitFor("the recovery to complete");
    cluster.awaitCompleted();

    List<Check> results = before.all();
    List<String> failed = Check.failures(results);
    if (!failed.isEmpty()) {
      failed.forEach(console::failure);
      throw new AssertionError("%d of %d checks".formatted(failed.size(), results.size()));
    }
    summarize(timer, results.size(), cluster.recovery().dataLoss);
  }

  private RecoveryTimer loseVolumes(TestCluster cluster, List<TestMember> lost) {
    console.step(
        "Deleting %s and %s with their volumes, again and again".formatted(lost.toArray()));
    console.waitFor("the operator to notice the loss, and the grace period to end");
    return RecoveryTimer.loseAllBut(cluster.member(survivor));
  }

  private RecoveryTimer cutPower(TestCluster cluster, List<TestMember> damaged) {
    console.step(
        "Power cut: all members are killed, and %s and %s come back with damaged databases"
            .formatted(damaged.toArray()));
    Damage.powerCut(cluster.members(), Maps.toMap(damaged, any -> Damage.ZEROED_PAGES));
    console.waitFor("the operator to read the disks, and the grace period to end");
    return new RecoveryTimer(cluster.member(survivor));
  }

  private void create(TestCluster cluster) {
    String version = Site.setting("ETCD_VERSION").orElse(TestCluster.VERSION);
    boolean tls = Site.setting("TLS").orElse("0").equals("1");
    console.step(
        "Creating an EtcdCluster with %d members, etcd %s%s"
            .formatted(SIZE, version, tls ? ", over TLS" : ""));
    console.waitFor(SIZE + " healthy members");
    cluster.start("version: " + version, "recovery: {downGracePeriod: 60s}", tls ? "tls: {}" : "");
  }

  private void summarize(RecoveryTimer timer, int checks, DataLossStatus loss) {
    console.headline(
        "RECOVERED: clients write again after %.1f s, all %d members vote after %.1f s"
            .formatted(timer.writesBack(), SIZE, timer.allVoters()));
    System.out.printf(
        """
        (counted from the end of the grace period of %d s)
        %d of %d checks hold. Everything up to revision %s is kept.%s
        The original data: %s
        """,
        RecoveryTimer.GRACE_PERIOD.toSeconds(),
        checks,
        checks,
        loss.retainedRevision,
        loss.message.contains("No acknowledged write is lost")
            ? " No acknowledged write is lost."
            : "",
        loss.original);
  }
}
