package dev.requorum.e2e.hunt;

import com.google.common.collect.Lists;
import dev.requorum.e2e.application.Applications;
import dev.requorum.e2e.fixture.AdmissionPolicy;
import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.DiskLoss;
import dev.requorum.e2e.fixture.LocalOperator;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.world.World;
import dev.requorum.operator.OperatorMain;
import dev.requorum.resources.api.EtcdCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * {@code make upgrades}: operators of an earlier release end in the middle of a recovery, each in
 * another step. Those of this release continue, and after a downgrade the earlier ones do.
 */
public final class Upgrade {
  private static final int AT_ONCE = 3;

  /** The step of a record, or its phase if it has none, in CEL. */
  private static final String PLACE =
      "%1$s.?status.?recovery.?step.orValue(%1$s.?status.?recovery.?phase.orValue(''))";

  private final Site site;
  private final String name;
  private final TestCluster cluster;
  private final String[] stop;
  private final Map<String, String> earlierRelease = new HashMap<>();
  private final Applications applications = new Applications();
  private Baseline before;
  private volatile boolean failed;

  private Upgrade(Site site, String stop, String classPath) {
    this.site = site;
    this.stop = stop.split("/");
    name = site.createNamespace(stop.replace('/', '-').toLowerCase(Locale.ROOT));
    cluster = new TestCluster(site, name, "etcd");
    earlierRelease.put("CLASSPATH", classPath);
    earlierRelease.put("POD_NAME", "earlier-" + name);
    earlierRelease.put("COPIES_DIR", "/run/requorum/copies/" + name);
  }

  /**
   * Takes the directory of {@code scripts/earlier-release}, and the stops: a strategy and a step or
   * phase, such as {@code Restore/Fence}, or {@code Restore/Fence/tls} for a cluster over TLS.
   */
  public static void main(String[] args) throws IOException {
    String definition = Files.readString(Path.of(args[0], "deploy/base/crd/crd.yaml"));
    String classPath = Files.readString(Path.of(args[0], "classpath")).strip();
    List<String> stops = List.of(args).subList(1, args.length);
    Hunt hunt = new Hunt(World.start(), AT_ONCE);
    for (List<String> some : Lists.partition(stops, AT_ONCE)) {
      var all = some.stream().map(stop -> new Upgrade(hunt.site, stop, classPath)).toList();
      hunt.site.installDefinition(definition, EtcdCluster.class);
      hunt.inLanes(all, one -> one.take(hunt, Upgrade::stop, "stopped"));
      hunt.site.installDefinitions();
      hunt.inLanes(all, one -> one.take(hunt, Upgrade::goOn, "recovered"));
      hunt.site.installDefinition(definition, EtcdCluster.class);
      hunt.inLanes(all, one -> one.take(hunt, Upgrade::goBack, "changed by the earlier release"));
    }
    hunt.exit(stops.size(), "upgrades");
  }

  /** Takes a step, unless an earlier one has failed. */
  private boolean take(Hunt hunt, Consumer<Upgrade> step, String done) {
    try {
      if (!failed) {
        step.accept(this);
        System.out.println(name + ": " + done);
      }
    } catch (AssertionError | RuntimeException e) {
      failed = true;
      System.out.println(name + ": " + e);
      hunt.fail(name + ": " + e);
    }
    return failed;
  }

  /** Ends the earlier operator after its step: the API server refuses the next record. */
  private void stop() {
    String step = stop[1];
    AdmissionPolicy gate = new AdmissionPolicy(site, name, "gate-" + name);
    gate.install(
        "UPDATE",
        "etcdclusters/status",
        "%s != '%3$s' || %s == '%3$s'"
            .formatted(PLACE.formatted("oldObject"), PLACE.formatted("object"), step));
    try (var operator = new LocalOperator(site, name, OperatorMain.class, earlierRelease)) {
      applications.start(
          cluster,
          "recovery: {gracePeriod: 3s, downGracePeriod: 30s, strategy: %s}".formatted(stop[0]),
          stop.length > 2 ? "tls: {provider: auto}" : "");
      before = Baseline.of(cluster, 0);
      DiskLoss lost = DiskLoss.of(cluster, List.of(1, 2));
      try (lost) {
        cluster.await(
            "the operator wants to leave " + step,
            () ->
                isAt(step)
                    ? step.equals("Completed") || operator.log().contains(gate.name())
                    : hasSkipped(step));
      }
    }
    gate.remove();
    if (hasSkipped(step)) {
      System.out.println(name + ": it never stored " + step + ", so it is upgraded after the end");
    }
  }

  private boolean isAt(String step) {
    return step.equals(Objects.requireNonNullElse(cluster.recovery().step, cluster.phase()));
  }

  /** A survivor that answers at the first look is verified within one turn. */
  private boolean hasSkipped(String step) {
    return step.startsWith("Verify") && isAt("Completed");
  }

  /** Lets the operator of this release finish the recovery. */
  private void goOn() {
    var operator = site.operator(name);
    try (operator) {
      before.assertRecovered();
      applications.awaitWrites();
      if (cluster.attempts() != 1) {
        throw new AssertionError(cluster.attempts() + " attempts: " + cluster.describe());
      }
    }
  }

  /** Lets the earlier operator, installed again, change the cluster. */
  private void goBack() {
    var operator = new LocalOperator(site, name, OperatorMain.class, earlierRelease);
    try (operator) {
      cluster.change("size: 2");
      cluster.awaitHealthy();
    }
    applications.delete(cluster);
    site.deleteNamespace(name);
  }
}
