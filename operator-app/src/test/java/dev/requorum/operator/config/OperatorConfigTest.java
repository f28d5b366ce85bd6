package dev.requorum.operator.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The settings")
@Tag("unit")
class OperatorConfigTest {

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "'', namespaces, []",
    "'', lease.enabled, true",
    "'', lease.namespace, requorum",
    "'', lease.identity, requorum-0",
    "'WATCH_NAMESPACES=a, b', namespaces, '[a, b]'",
    "LEASE_NAMESPACE=other, lease.namespace, other",
    "LEASE_DURATION=1m, lease.duration, PT1M",
    "HTTP_PORT=, httpPort, 8080",
    "HTTP_PORT=0, httpPort, 0",
    "CLUSTER_DOMAIN=k8s.example.com, domain, k8s.example.com",
    "PROBE_LIMIT=5s, policy.probeLimits.perMember, PT5S",
    "INCIDENT_INTERVAL=3s, policy.incidentInterval, PT3S",
    "POD_NAME=;POD_NAMESPACE=;LEADER_ELECTION=false, lease.enabled, false",
  })
  @DisplayName("come from the environment, or have a default")
  void read(String variables, String setting, String value) {
    assertThat(with(variables)).extracting(setting).hasToString(value);
  }

  @ParameterizedTest(name = "{0}={1}")
  @CsvSource({
    "HTTP_PORT,http",
    "HTTP_PORT,70000",
    "RECONCILE_THREADS,0",
    "LEASE_DURATION,fast",
    "LEASE_DURATION,0s",
    "LEASE_DURATION,8s",
    "LEASE_RETRY_PERIOD,10s",
    "LEADER_ELECTION,yes",
    "MEMBER_LIST_LIMIT,31s",
    "CLUSTER_DOMAIN,.cluster.local",
    "PROBE_LIMIT,-1s",
    "POD_NAME,''",
    "POD_NAMESPACE,''",
  })
  @DisplayName("name a variable that is invalid or missing")
  void refused(String variable, String value) {
    assertThatThrownBy(() -> with(variable + "=" + value))
        .isInstanceOf(StartFailure.class)
        .hasMessageContaining(variable);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "search requorum.svc.cluster.local svc.cluster.local cluster.local, cluster.local",
    "search requorum.svc.k8s.example.com svc.k8s.example.com k8s.example.com lan, k8s.example.com",
    "search\trequorum.svc.corp   svc.corp corp, corp",
    "search requorum.svc.k8s.svc.corp svc.k8s.svc.corp k8s.svc.corp, k8s.svc.corp",
    "search svc.example.com example.com,",
    "'# search svc.not.this',",
    "domain example.com,",
  })
  @DisplayName("take the DNS domain in which a pod searches for Services")
  void domain(String search, String domain, @TempDir Path etc) throws IOException {
    Path file = etc.resolve("resolv.conf");
    assertThat(Environment.clusterDomain(file)).isEmpty();
    Files.write(file, List.of("nameserver 10.96.0.10", search, "options ndots:5"));
    assertThat(Environment.clusterDomain(file).orElse(null)).isEqualTo(domain);
  }

  private static OperatorConfig with(String variables) {
    var all = new HashMap<>(Map.of("POD_NAME", "requorum-0", "POD_NAMESPACE", "requorum"));
    all.putAll(Splitter.on(';').omitEmptyStrings().withKeyValueSeparator('=').split(variables));
    return OperatorConfig.of(all);
  }
}
