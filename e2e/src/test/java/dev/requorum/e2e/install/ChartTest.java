package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The chart")
class ChartTest {

  private static final String TEMPLATE = "helm template requorum deploy/chart -n requorum ";

  private static final String ALL_ON =
      "--set 'monitoring.enabled=true,monitoring.etcd=true,watchNamespaces={etcd},admissionPolicy.enabled=true,admissionPolicy.secrets={etcd-*}'";

  private Terminal terminal;

  @BeforeEach
  void open(@TempDir Path home) throws Exception {
    terminal = Terminal.with(home, "helm", "kubectl");
  }

  @ParameterizedTest(name = "Helm {0}")
  @ValueSource(ints = {3, 4})
  @DisplayName("passes helm lint, also as a package")
  void lint(int helm) throws Exception {
    terminal.useHelm(helm);
    terminal.type("helm package deploy/chart; helm lint --strict deploy/chart ./*.tgz " + ALL_ON);
  }

  @Test
  @DisplayName("makes the same objects with Helm 3 as with Helm 4")
  void helm3() throws Exception {
    Map<String, ObjectNode> withHelm4 = objects(TEMPLATE + ALL_ON);
    terminal.useHelm(3);

    assertThat(terminal.type("helm version --short")).startsWith("v3.");
    assertThat(objects(TEMPLATE + ALL_ON))
        .containsKey("ValidatingAdmissionPolicy /requorum")
        .isEqualTo(withHelm4);
  }

  @Test
  @DisplayName("has no symbolic link, which Flux would drop, and its copies are up to date")
  void copies() throws Exception {
    assertThat(terminal.type("find deploy/chart/ -type l")).isEmpty();
    assertThat(
            terminal.attempt(
                "for copy in install.yaml monitoring; do diff -rq deploy/{,chart/}$copy; done 2>&1"))
        .as("deploy/generate.sh writes the copies")
        .isEmpty();
  }

  @ParameterizedTest
  @DisplayName(
      "makes the same objects as the manifests, except that it keeps the definitions and has no namespace")
  @CsvSource({
    "'', cat deploy/install.yaml",
    "--set monitoring.enabled=true, cat deploy/install.yaml; echo ---; kubectl kustomize deploy/monitoring",
    "--set monitoring.etcd=true, cat deploy/install.yaml; echo ---; cat deploy/monitoring/etcd.yaml",
    "--set watchNamespaces={etcd}, kubectl kustomize ."
  })
  void sameObjects(String values, String manifests) throws Exception {
    terminal.write(
        "kustomization.yaml",
        """
        resources: [deploy/namespaced, deploy/base/nodes, deploy/base/flowschema, deploy/base/users]
        labels: [pairs: {app.kubernetes.io/name: requorum}]
        """);
    Map<String, ObjectNode> expected = objects(manifests);
    expected.remove("Namespace /requorum");
    expected.forEach(
        (name, object) -> {
          if (name.startsWith("CustomResourceDefinition")) {
            object.withObject("/metadata/annotations").put("helm.sh/resource-policy", "keep");
          }
        });

    Map<String, ObjectNode> made = objects(TEMPLATE + values);

    assertThat(made).containsOnlyKeys(expected.keySet());
    made.forEach((name, object) -> assertThat(object).as(name).isEqualTo(expected.get(name)));
  }

  @Test
  @DisplayName("applies each value, in any namespace")
  void values() throws Exception {
    terminal.write(
        "values.yaml",
        """
        image: {repository: "example.com:5000/operator", tag: "7", pullPolicy: Always}
        imagePullSecrets: [name: registry]
        replicas: 1
        resources: {limits: {memory: 1Gi}}
        watchNamespaces: [a, b]
        settings: {RECONCILE_THREADS: 8}
        monitoring: {enabled: true, logBehindSeconds: 120, labels: {release: stack}}
        """);

    Map<String, ObjectNode> made = objects(TEMPLATE + "-n ops -f values.yaml");

    assertThat(made.get("Deployment ops/requorum").toString().replace('"', '\''))
        .contains(
            "'image':'example.com:5000/operator:7'",
            "'imagePullPolicy':'Always'",
            "'imagePullSecrets':[{'name':'registry'}]",
            "'replicas':1",
            "'limits':{'memory':'1Gi'}",
            "'WATCH_NAMESPACES','value':'a,b'",
            "'RECONCILE_THREADS','value':'8'");
    assertThat(made.keySet())
        .contains("Role a/requorum-clusters", "RoleBinding b/requorum-clusters")
        .doesNotContain("PodDisruptionBudget ops/requorum");
    assertThat(made.get("PrometheusRule ops/requorum").toString())
        .contains("(requorum_log_overdue_seconds) > 120");
    assertThat(made.values())
        .noneMatch(object -> object.findValuesAsText("namespace").contains("requorum"))
        .filteredOn(object -> object.at("/metadata/labels/release").asText().equals("stack"))
        .extracting(object -> object.get("kind").asText())
        .containsExactly("ConfigMap", "PrometheusRule", "ServiceMonitor");
  }

  @ParameterizedTest
  @DisplayName("lowers the default CPU request to a lower limit, and keeps a request of the user")
  @CsvSource({
    "{limits: {cpu: 200m}}, 200m",
    "{limits: {cpu: 0.1}}, 0.1",
    "{limits: {cpu: 1}}, 250m",
    "{limits: {cpu: 1500m}}, 250m",
    "{limits: null}, 250m",
    "'{requests: {cpu: 50m}, limits: {cpu: 200m}}', 50m",
    "'{requests: null, limits: {cpu: 200m}}', ''",
    "null, ''"
  })
  void cpuRequest(String resources, String request) throws Exception {
    terminal.write("values.yaml", "resources: " + resources);

    assertThat(operator("-f values.yaml").at("/resources/requests/cpu").asText())
        .isEqualTo(request);
  }

  @ParameterizedTest
  @DisplayName("changes only the given time of a probe, and none if the value is missing")
  @ValueSource(strings = {"startupProbe", "livenessProbe", "readinessProbe"})
  void probes(String probe) throws Exception {
    JsonNode expected = operator("");
    assertThat(operator("--set %s=null".formatted(probe))).isEqualTo(expected);

    expected.withObject("/" + probe).put("timeoutSeconds", 42);
    assertThat(operator("--set %s.timeoutSeconds=42".formatted(probe))).isEqualTo(expected);
  }

  @Test
  @DisplayName("can leave the FlowSchema out")
  void withoutFlowSchema() throws Exception {
    assertThat(objects(TEMPLATE + "--set flowSchema.enabled=false"))
        .containsKey("Deployment requorum/requorum")
        .doesNotContainKey("FlowSchema /requorum-leader");
  }

  @Test
  @DisplayName("can keep the roles for users out of view, edit and admin")
  void withoutAggregation() throws Exception {
    Map<String, ObjectNode> made = objects(TEMPLATE + "--set userRoles.aggregate=false");

    assertThat(made).containsKeys("ClusterRole /requorum-view", "ClusterRole /requorum-edit");
    assertThat(made.values()).noneMatch(object -> object.toString().contains("aggregate-to"));
  }

  @ParameterizedTest
  @DisplayName("refuses a bad value and names it")
  @CsvSource({
    "replicaCount=1, replicaCount",
    "replicas=0, /replicas",
    "monitoring=true, /monitoring",
    "livenessProbe.periodSeconds=0, /livenessProbe/periodSeconds",
    "image.repository=operator:7, into image.tag",
    "watchNamespaces={*}, watchNamespaces has \"*\"",
    "admissionPolicy.secret={a}, secret",
    "admissionPolicy.secrets={My Keys}, admissionPolicy.secrets has \"My Keys\": list names such as etcd-*",
    "admissionPolicy.images={example.com/etcd}, such as registry.example.com/etcd:*",
    "admissionPolicy.issuers={etcd}, such as ClusterIssuer/etcd",
    "settings.logLevel=DEBUG, such as LOG_LEVEL",
    "settings.WATCH_NAMESPACES=a, use watchNamespaces",
    "settings.LEADER_ELECTION=false, LEADER_ELECTION cannot be set"
  })
  void badValue(String value, String message) throws Exception {
    assertThat(terminal.refusal(TEMPLATE + "--set '" + value + "'")).contains(message);
  }

  private JsonNode operator(String values) throws Exception {
    return objects(TEMPLATE + values)
        .get("Deployment requorum/requorum")
        .at("/spec/template/spec/containers/0");
  }

  private Map<String, ObjectNode> objects(String command) throws Exception {
    Map<String, ObjectNode> objects = new TreeMap<>();
    for (String document : terminal.type(command).split("(?m)^---$")) {
      if (!document.isBlank()) {
        ObjectNode object = Serialization.unmarshal(document, ObjectNode.class);
        JsonNode metadata = object.get("metadata");
        objects.put(
            "%s %s/%s"
                .formatted(
                    object.get("kind").asText(),
                    metadata.path("namespace").asText(),
                    metadata.get("name").asText()),
            object);
      }
    }
    return objects;
  }
}
