package dev.requorum.operator.config;

import com.google.common.collect.Sets;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.move.AllowedHosts;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.ProbeLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The settings of the operator. {@code docs/reference.md} explains each variable. */
public record OperatorConfig(
    Set<String> namespaces,
    Lease lease,
    int threads,
    int rebuildsAtOnce,
    int httpPort,
    String imageRegistry,
    String domain,
    RecoveryPolicy policy,
    Duration caOverlap,
    Duration diskInterval,
    Optional<String> image,
    Optional<String> podNamespace,
    Optional<String> podName,
    AllowedHosts joinHosts) {

  private static final String DOMAIN =
      "[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*";

  /** Leaves two seconds for the round, because a gap of more than 5 s is not counted in full. */
  private static final Duration WATCHED_POD_INTERVAL = Duration.ofSeconds(3);

  /** The leader election. After a restart with the same identity, a leader still leads. */
  public record Lease(
      boolean enabled,
      String name,
      String namespace,
      String identity,
      Duration duration,
      Duration renewDeadline,
      Duration retryPeriod) {

    /** A standby retries after one to 2.2 times the retry period. */
    private static final double RETRY_SHARE = 2.2;

    public Lease {
      if (enabled && namespace.isEmpty()) {
        throw new StartFailure(
            "LEASE_NAMESPACE or POD_NAMESPACE must name the namespace of the leader election's Lease,"
                + " such as requorum. Or set LEADER_ELECTION to false");
      }
      if (enabled && identity.isEmpty()) {
        throw new StartFailure(
            "POD_NAME must name this process in the leader election, such as requorum-0. Or set"
                + " LEADER_ELECTION to false");
      }
      if (renewDeadline.compareTo(duration) >= 0) {
        throw new StartFailure(
            "LEASE_RENEW_DEADLINE (%s) must be shorter than LEASE_DURATION (%s)",
            renewDeadline, duration);
      }
      if (renewDeadline.toMillis() <= retryPeriod.toMillis() * RETRY_SHARE) {
        throw new StartFailure(
            "LEASE_RENEW_DEADLINE (%s) must be longer than %s times LEASE_RETRY_PERIOD (%s)",
            renewDeadline, RETRY_SHARE, retryPeriod);
      }
    }
  }

  /** Reads the settings. Throws a {@link StartFailure} if one is invalid. */
  public static OperatorConfig of(Map<String, String> variables) {
    Environment env = new Environment(variables);
    return new OperatorConfig(
        env.names("WATCH_NAMESPACES"),
        readLease(env),
        env.number("RECONCILE_THREADS", 1, 256).orElse(64),
        env.number("REBUILDS_AT_ONCE", 1, 256).orElse(4),
        env.number("HTTP_PORT", 0, 65_535).orElse(8080),
        env.text("IMAGE_REGISTRY").orElse("gcr.io/etcd-development/etcd"),
        env.matching("CLUSTER_DOMAIN", DOMAIN, "a DNS domain such as cluster.local")
            .or(() -> Environment.clusterDomain(Path.of("/etc/resolv.conf")))
            .orElse(ClusterRef.DEFAULT_DOMAIN),
        readPolicy(env),
        env.duration("CA_OVERLAP").orElse(Duration.ofHours(1)),
        env.duration("DISK_INTERVAL").orElse(Duration.ofMinutes(2)),
        env.text("OPERATOR_IMAGE"),
        env.text("POD_NAMESPACE"),
        env.text("POD_NAME"),
        readHosts(env));
  }

  private static AllowedHosts readHosts(Environment env) {
    Set<String> patterns = env.names("JOIN_HOSTS");
    return patterns.isEmpty()
        ? AllowedHosts.all()
        : new AllowedHosts(Sets.difference(patterns, Set.of("none")));
  }

  private static Lease readLease(Environment env) {
    return new Lease(
        env.matching("LEADER_ELECTION", "true|false", "true or false")
            .map(Boolean::valueOf)
            .orElse(true),
        env.text("LEASE_NAME").orElse("requorum"),
        env.text("LEASE_NAMESPACE").or(() -> env.text("POD_NAMESPACE")).orElse(""),
        env.text("POD_NAME").orElse(""),
        env.duration("LEASE_DURATION").orElse(Duration.ofSeconds(12)),
        env.duration("LEASE_RENEW_DEADLINE").orElse(Duration.ofSeconds(8)),
        env.duration("LEASE_RETRY_PERIOD").orElse(Duration.ofSeconds(2)));
  }

  private static RecoveryPolicy readPolicy(Environment env) {
    ProbeLimits defaults = RecoveryPolicy.defaults().probeLimits();
    Duration perMember = env.duration("PROBE_LIMIT").orElse(defaults.perMember());
    Duration memberList = env.duration("MEMBER_LIST_LIMIT").orElse(defaults.memberList());
    if (memberList.toSeconds() > 30) {
      throw new StartFailure("MEMBER_LIST_LIMIT must be 30s or less, not %s", memberList);
    }
    RecoveryPolicy.Builder policy =
        RecoveryPolicy.builder().watchedPodInterval(WATCHED_POD_INTERVAL);
    env.duration("INCIDENT_INTERVAL").ifPresent(policy::incidentInterval);
    env.duration("SILENT_NODE_DELAY").ifPresent(policy::silentNodeDelay);
    env.duration("CALM_INTERVAL").ifPresent(policy::calmInterval);
    return policy.probeLimits(new ProbeLimits(perMember, memberList)).build();
  }
}
