package dev.requorum.e2e.upgrade;

import dev.requorum.e2e.scenario.AdmissionPolicy;
import dev.requorum.e2e.scenario.Baseline;
import dev.requorum.e2e.scenario.HeldDown;
import dev.requorum.e2e.scenario.LocalOperator;
import dev.requorum.e2e.scenario.Site;
import dev.requorum.e2e.scenario.TestCluster;
import dev.requorum.operator.OperatorMain;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** A cluster of three that loses two members, and operators of two releases that take turns. */
final class StoppedRecovery {
  /** The step of a record, or its phase if it has none, in CEL. */
  private static final String PLACE =
      "%1$s.?status.?recovery.?step.orValue(%1$s.?status.?recovery.?phase.orValue(''))";

  final String name;
  private final Site site;
  private final Map<String, String> earlierRelease;
  private final TestCluster cluster;
  private final String fields;
  private final String step;
  private Baseline before;

  /** Takes a stop as {@link Upgrades} does, and the class path of the earlier release. */
  StoppedRecovery(Site site, String stop, String classPath) {
    String[] parts = stop.split("/");
    this.site = site;
    name = site.createNamespace(stop.replace('/', '-').toLowerCase(Locale.ROOT));
    earlierRelease =
        Map.of(
            "CLASSPATH",
            classPath,
            "POD_NAME",
            "earlier-" + name,
            "COPIES_DIR",
            "/run/requorum/copies/" + name);
    cluster = new TestCluster(site, name, "etcd");
    fields =
        "recovery: {gracePeriod: 3s, downGracePeriod: 30s, strategy: %s}, tls: %s"
            .formatted(parts[0], parts.length > 2 ? "{provider: auto}" : "null");
    step = parts[1];
  }

  /**
   * Ends the earlier operator when it has done its step: the API server refuses the next record.
   */
  void stop() {
    AdmissionPolicy gate = new AdmissionPolicy(site, name, "gate-" + name);
    gate.install(
        "UPDATE",
        "etcdclusters/status",
        "%s != '%3$s' || %s == '%3$s'"
            .formatted(PLACE.formatted("oldObject"), PLACE.formatted("object"), step));
    try (var operator = new LocalOperator(site, name, OperatorMain.class, earlierRelease)) {
      cluster.start(fields);
      before = Baseline.of(cluster, 0);
      HeldDown lost = HeldDown.of(cluster, List.of(1, 2));
      try (lost) {
        cluster.await(
            "the operator wants to leave " + step,
            () ->
                step.equals(Objects.requireNonNullElse(cluster.recovery().step, cluster.phase()))
                    && (step.equals("Completed") || operator.log().contains(gate.name())));
      }
    }
    gate.remove();
  }

  /** Lets the operator of this release finish the recovery. */
  void goOn() {
    var operator = site.operator(name);
    try (operator) {
      before.assertRecovered();
      if (cluster.attempts() != 1) {
        throw new AssertionError(cluster.attempts() + " attempts: " + cluster.describe());
      }
    }
  }

  /** Lets the earlier operator, installed again, change the cluster. */
  void goBack() {
    var operator = new LocalOperator(site, name, OperatorMain.class, earlierRelease);
    try (operator) {
      cluster.change("size: 2");
      cluster.awaitHealthy();
    }
    site.deleteNamespace(name);
  }
}
