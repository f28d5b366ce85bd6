package dev.requorum.operator.telemetry;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.database.DiskSpeed;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.operator.telemetry.ClusterGauges.Look;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.History;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.etcd.ProbeLimits;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.resources.api.EtcdCluster;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.search.Search;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Metrics in the text format of Prometheus. {@code docs/reference.md} lists them. */
public final class OperatorMetrics implements TurnListener {

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Map<ClusterRef, Look> looks = new ConcurrentHashMap<>();
  private final AtomicBoolean turned = new AtomicBoolean();
  private final CpuTimes cpu = new CpuTimes(Path.of("/proc/self/task"));
  private final InstantSource clock;
  private final Function<EtcdCluster, Map<String, DiskSpeed>> disks;
  private final Function<ClusterRef, Optional<Instant>> certificatesEnd;

  public OperatorMetrics(
      InstantSource clock,
      Function<ClusterRef, Optional<Instant>> certificatesEnd,
      Function<EtcdCluster, Map<String, DiskSpeed>> disks) {
    this.clock = clock;
    this.disks = disks;
    this.certificatesEnd = certificatesEnd;
    Gauge.builder("process.resident.memory.bytes", OperatorMetrics::residentBytes)
        .description("Resident memory of the operator's process")
        .register(registry);
    FunctionCounter.builder("process.cpu.seconds", cpu, CpuTimes::usedSeconds)
        .description("CPU time that the operator's process has used")
        .register(registry);
    FunctionCounter.builder("requorum.cpu.wait.seconds", cpu, CpuTimes::waitedSeconds)
        .description("Time for which the operator's threads were ready to run, and got no CPU")
        .register(registry);
  }

  /** Adds the metrics of the leader election. Call it once. */
  public void measureLeadership(BooleanSupplier leads, LongSupplier stepDowns) {
    Gauge.builder("requorum.leader", () -> leads.getAsBoolean() ? 1 : 0)
        .description("Whether this operator has the Lease")
        .register(registry);
    // The registry keeps only a weak reference to the first argument.
    FunctionCounter.builder("requorum.step.downs", this, any -> (double) stepDowns.getAsLong())
        .description("Times that this operator was late for its Lease, or lost it")
        .register(registry);
  }

  /** Returns a probe that measures how long this one takes. */
  public MemberProbe timed(MemberProbe probe) {
    Timer timer =
        Timer.builder("requorum.probe")
            .description("Time to ask all members of a cluster")
            .publishPercentileHistogram()
            .minimumExpectedValue(Duration.ofMillis(5))
            .maximumExpectedValue(Duration.ofSeconds(30))
            .register(registry);
    return new MemberProbe() {
      @Override
      public EtcdView probe(List<MemberEndpoint> endpoints, ProbeLimits limits) {
        return timer.record(() -> probe.probe(endpoints, limits));
      }

      @Override
      public EtcdView probeAgain(EtcdView healthy, ProbeLimits limits) {
        return timer.record(() -> probe.probeAgain(healthy, limits));
      }

      @Override
      public Optional<Map<MemberId, DataHash>> hashes(List<MemberEndpoint> members) {
        return probe.hashes(members);
      }

      @Override
      public Fact<DataHash> hash(MemberEndpoint member, long revision) {
        return probe.hash(member, revision);
      }

      @Override
      public Fact<History> history(MemberEndpoint member) {
        return probe.history(member);
      }
    };
  }

  @Override
  public void decided(Observation seen, RecoveryRecord before, Decision decision) {
    if (turned.compareAndSet(false, true)) {
      double seconds = ManagementFactory.getRuntimeMXBean().getUptime() / 1e3;
      Gauge.builder("requorum.first.turn.seconds", () -> seconds)
          .description("From the start of the JVM to the first decision on a cluster")
          .register(registry);
    }
    ClusterRef cluster = seen.goal().cluster();
    Optional<MemberId> former = Optional.ofNullable(looks.get(cluster)).flatMap(Look::leader);
    var leaders = ClusterGauges.answers(seen.etcd()).filter(MemberStatus::leadsItself);
    var leader = leaders.max(MemberStatus.FRESHNESS).map(MemberStatus::id).or(() -> former);
    looks.put(cluster, new Look(before, decision.blocked(), seen.etcd(), leader));
    boolean newLeader = former.isPresent() && !former.equals(leader);
    Tags tags = tags(cluster);
    count("requorum.leader.changes", "Looks that found another leader", tags, newLeader ? 1 : 0);
    count("requorum.turns", "Looks at a cluster", tags.and("reason", decision.reason().word()), 1);
  }

  @Override
  public void recorded(Observation seen, RecoveryRecord before, Decision decision) {
    looks.computeIfPresent(
        seen.goal().cluster(),
        (any, look) -> new Look(decision.next(), look.blocked(), look.etcd(), look.leader()));
    if (decision.next().attempts() > before.attempts()) {
      count("requorum.rebuilds.started", "Rebuilds started", tags(seen.goal().cluster()), 1);
    }
    if (completed(decision.next()) && !completed(before)) {
      count("requorum.recoveries", "Recoveries completed", tags(seen.goal().cluster()), 1);
    }
  }

  /** Returns all metrics, and forgets the clusters that this process no longer manages. */
  public synchronized String scrape(List<EtcdCluster> managed) {
    Map<ClusterRef, EtcdCluster> clusters = Maps.uniqueIndex(managed, EtcdCluster::ref);
    ClusterGauges gauges = new ClusterGauges(clock.instant());
    for (ClusterRef deleted : Sets.difference(looks.keySet(), clusters.keySet())) {
      looks.remove(deleted);
      Search.in(registry).tags(tags(deleted)).meters().forEach(registry::remove);
    }
    clusters.forEach(
        (ref, cluster) ->
            gauges.measure(
                cluster,
                Optional.ofNullable(looks.get(ref)),
                certificatesEnd.apply(ref),
                disks.apply(cluster)));
    registry.getPrometheusRegistry().register(gauges);
    try {
      return registry.scrape();
    } finally {
      registry.getPrometheusRegistry().unregister(gauges);
    }
  }

  private void count(String name, String description, Tags tags, int amount) {
    Counter.builder(name).description(description).tags(tags).register(registry).increment(amount);
  }

  private static Tags tags(ClusterRef cluster) {
    return Tags.of("namespace", cluster.namespace(), "name", cluster.name());
  }

  private static boolean completed(RecoveryRecord record) {
    return record.incident().isPresent() && record.ongoing().isEmpty();
  }

  /** Not a number where there is no procfs. */
  private static double residentBytes() {
    try {
      String status = Files.readString(Path.of("/proc/self/status"));
      Matcher kibibytes = Pattern.compile("VmRSS:\\s*(\\d+)").matcher(status);
      return kibibytes.find() ? 1024 * Double.parseDouble(kibibytes.group(1)) : Double.NaN;
    } catch (IOException e) {
      return Double.NaN;
    }
  }
}
