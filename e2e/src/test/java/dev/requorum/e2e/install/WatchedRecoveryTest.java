package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.fixture.LocalOperator;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.e2e.world.WorldProcess;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Alerts, dashboard and plugin")
class WatchedRecoveryTest extends Scenario {
  private static final Path MONITORING = Terminal.REPOSITORY.resolve("deploy/monitoring");
  private static final String PROMETHEUS =
      """
      global: {scrape_interval: 1s, evaluation_interval: 1s}
      rule_files: [rules.yaml]
      scrape_configs:
        - job_name: requorum-metrics
          honor_labels: %s
          static_configs: [{targets: ["%s:8080"], labels: {namespace: requorum}}]
      """;

  private final Instant begun = Instant.now();
  @TempDir private Path home;

  @Test
  @DisplayName("have alerts that pass the tests of promtool, each with a section of the manual")
  void alerts() throws Exception {
    Terminal terminal = Terminal.with(home, "promtool");
    JsonNode rules = spec("alerts.yaml");
    terminal.write("rules.yaml", rules.toString());
    Path tests = Files.copy(Path.of("src/test/resources/alerts-test.yaml"), home.resolve("tests"));

    assertThat(terminal.type("promtool test rules tests")).contains("SUCCESS");
    assertThat(tests).content().contains(rules.findValuesAsText("alert"));
    for (String url : rules.findValuesAsText("runbook_url")) {
      String heading = url.replaceAll(".*#", "# ").replace('-', ' ') + "\n";
      assertThat(Path.of("../docs/quorum-lost.md")).content().containsIgnoringCase(heading);
    }
  }

  @Test
  @Tag(ASSURANCE)
  @DisplayName("show a lost quorum that waits while the cluster is paused, and its recovery")
  void recovery() throws IOException {
    startPrometheus(Terminal.with(home, "kubectl", "prometheus"));
    BackupBucket bucket = new BackupBucket(site.world(), namespace, false);
    afterTest(bucket::close);
    start(
        Application.compacting("--quota-backend-bytes=1000000"),
        bucket.backup("30d"),
        "backup: {continuous: {every: 1s}}");
    member(1).writeSixKeys();
    cluster.awaitCondition("BackedUp", "True");
    cluster.awaitCondition("DisksFast", "True");
    loseWhilePaused();

    WorldProcess watch = run("watch", "kubectl requorum watch demo -n " + namespace);
    Await.until("the plugin watches", LIMIT, () -> !watch.log().isBlank(), watch::log);
    cluster.annotate(EtcdCluster.PAUSED, "false");
    cluster.awaitPhase("ScalingOut");
    cluster.release(List.of(0, 2));

    Await.until("the end", LIMIT, () -> watch.log().contains("PossibleDataLoss"), watch::log);
    assertThat(watch.log())
        .containsSubsequence("Detecting", "Rebuilding", "ScalingOut", "Completed");
    awaitSeries("requorum_leader_changes_total > 0");
    awaitSeries("min_over_time(requorum_recovery_phase{phase='Completed'}[5s]) == 1");
    String alerts = spec("alerts.yaml").findValuesAsText("expr").toString();
    Pattern.compile("requorum_\\w+").matcher(alerts).results().forEach(m -> awaitSeries(m.group()));
    queryDashboard();
  }

  private void loseWhilePaused() {
    another("another").create(TLS, "size: 1, paused: true");
    cluster.annotate(EtcdCluster.PAUSED, "true");
    cluster.awaitEvents("Paused");
    cluster.holdDown(List.of(0, 2));

    awaitSeries(
        "ALERTS{alertname='RequorumQuorumLost', alertstate='firing', namespace='%s', name='demo'}"
            .formatted(namespace));
    assertThat(cluster.phase()).isEmpty();
    assertThat(another("another").member(0).pod().get()).isNull();
    WorldProcess status = run("status", "kubectl requorum status -n " + namespace);
    assertThat(status.awaitEnd(LIMIT)).as(status::log).isZero();
    assertThat(status.log())
        .containsSubsequence("\n! " + namespace, "demo", "Paused", "\n  " + namespace, "another")
        .containsSubsequence(
            "another", "Otherwise: Creating the StatefulSet", "explain demo -n " + namespace);
  }

  /** Keeps the answers, from which scripts/dashboard-picture draws. */
  private void queryDashboard() throws IOException {
    String text = Files.readString(MONITORING.resolve("dashboard.json"));
    JsonNode dashboard = parse(text.replace("$namespace", namespace).replace("$name", "demo"));
    assertThat(dashboard.findParents("expr")).isNotEmpty();
    for (JsonNode target : dashboard.findParents("expr")) {
      ((ObjectNode) target).set("series", awaitSeries(target.get("expr").asText()));
    }
    for (String query : dashboard.findValuesAsText("query")) {
      if (query.startsWith("label_values(")) {
        awaitSeries(query.substring(query.indexOf('(') + 1, query.lastIndexOf(',')));
      }
    }
    Files.writeString(Path.of("target/dashboard.json"), dashboard.toString());
  }

  private void startPrometheus(Terminal terminal) throws IOException {
    useOperator(Map.of("DISK_INTERVAL", "5s"));
    String target = site.world().addressOf(LocalOperator.party(namespace).name());
    JsonNode honorLabels = spec("servicemonitor.yaml").findValue("honorLabels");
    terminal.write("rules.yaml", spec("alerts.yaml").toString());
    terminal.write("prometheus.yml", PROMETHEUS.formatted(honorLabels, target));
    run("prometheus", "prometheus --config.file=prometheus.yml --storage.tsdb.path=data");
  }

  /** Waits until a query has had a result at any time since the test began. */
  private JsonNode awaitSeries(String query) {
    return Await.untilPresent(
        query,
        LIMIT,
        () -> Optional.of(ask(query).at("/data/result")).filter(found -> !found.isEmpty()),
        () -> ask(query));
  }

  private JsonNode ask(String query) {
    String url =
        "http://%s:9090/api/v1/query_range?step=1&start=%s&end=%s&query="
            .formatted(site.world().addressOf("prometheus"), begun, Instant.now());
    try {
      var connection =
          URI.create(url + URLEncoder.encode(query, StandardCharsets.UTF_8))
              .toURL()
              .openConnection();
      connection.setConnectTimeout(10_000);
      connection.setReadTimeout(10_000);
      return Serialization.unmarshal(connection.getInputStream(), JsonNode.class);
    } catch (IOException e) {
      return TextNode.valueOf(e.toString());
    }
  }

  /** Starts a command on a host of its own, with the rights of the operator. */
  private WorldProcess run(String host, String command) {
    var environment =
        Map.of(
            "HOME",
            home.toString(),
            "PATH",
            home + ":" + home.resolve("deploy") + ":" + System.getenv("PATH"),
            "KUBECONFIG",
            site.world().kubeconfigFor(namespace, "requorum").toString());
    var process =
        site.world().startProcess(host, List.of("sh", "-c", "cd; exec " + command), environment);
    afterTest(process::kill);
    return process;
  }

  private static JsonNode spec(String file) throws IOException {
    return parse(Files.readString(MONITORING.resolve(file))).get("spec");
  }

  private static JsonNode parse(String text) {
    return Serialization.unmarshal(text, JsonNode.class);
  }
}
