package dev.requorum.operator.deploy;

import static dev.requorum.resources.world.OperatorWorld.patchStatus;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.resources.world.OnCall;
import dev.requorum.resources.world.Program;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each credential contains "hush". */
@DisplayName("kubectl requorum report")
class PluginReportTest {

  private static final String SPEC =
      """
      etcdOptions: [--snapshot-count=5000], podTemplate: {metadata: {annotations: {vault: hush}}},
      backup: {destination: {provider: s3, secretRef: {name: keys}, proxy: 'http://me:p@ss/hush@proxy:3128', s3: {bucket: bucket}}}
      """;

  private static final String MEMBER =
      """
      {apiVersion: v1, kind: Pod,
       metadata: {name: demo-0, labels: {app: demo, controller: demo}, annotations: {operator.etcd.io/member: kept, note: 'a "hush"'}},
       spec: {containers: [
         {name: etcd, image: 'etcd:3', args: [--name=demo-0, --dsn=hush, -p, hush],
          env: [{name: ANY, value: "one\\nhush"}, {name: KEY, valueFrom: {secretKeyRef: {name: keys, key: id}}}],
          readinessProbe: {httpGet: {port: 1, httpHeaders: [{name: X, value: hush}]}}},
         {name: late, image: a, command: [sh, -c, login hush]}],
         volumes: [{name: a, secret: {secretName: keys}}, {name: b, csi: {driver: d, volumeAttributes: {any: hush}}}]}}
      """;

  private static final String LOG =
      """
      elected leader at term 2
      GET https://me:hush@host/path and https://host/file?sig=hush&more=hush failed
      ETCD_ROOT_PASSWORD=hush AWS_SECRET_ACCESS_KEY="a hush" --password hush Authorization: Bearer hush
      {"token":"a \\"hush","nested":"{\\"password\\":\\"hush\\"}"} eyJhush.hush.hush AGE-SECRET-KEY-1hush
      -----BEGIN EC PRIVATE KEY-----
      hush
      -----END EC PRIVATE KEY-----
      {"kvpList": [{"cluster":"%1$s\\/demo"}],"formattedMessage":"of this cluster: https:\\/\\/me:hush@host"}
      {"kvpList": [{"cluster":"%1$s\\/stranger"}]}
      """;

  private final TestCluster cluster = new TestCluster("demo");
  @TempDir private Path home;
  private OnCall user;

  @BeforeEach
  void create() throws IOException {
    cluster.create(SPEC);
    cluster.edit(
        it ->
            it.getMetadata()
                .setAnnotations(
                    Map.of(
                        "kubectl.kubernetes.io/last-applied-configuration", "{\"a\": \"hush\"}")));
    user = new OnCall(home, cluster);
  }

  @Test
  @DisplayName("has the objects, Events and logs of the cluster, and no credentials")
  void collects() throws Exception {
    addObjects();
    user.may("get, list", "'*'");
    user.findsInLogs(LOG.formatted(cluster.namespace()));

    Map<String, String> files = unpack(user.runs("report"));

    assertThat(
            files.values().stream()
                .flatMap(String::lines)
                .filter(line -> line.matches(".*(hush|aHVzaA|stranger).*")))
        .isEmpty();
    assertThat(files.get("missing.txt")).contains("operator/lease.json").hasLineCount(1);
    assertThat(files.keySet())
        .contains(
            "explain.txt",
            "version.txt",
            "etcdbackups.json",
            "operator/pods.json",
            "operator/requorum-0.operator.log",
            "logs/demo-0.etcd.previous.log")
        .doesNotContain("logs/demo-0.late.log");
    assertThat(files.get("etcdcluster.json"))
        .contains("--snapshot-count=5000", "http://REDACTED@proxy:3128");
    assertThat(files.get("pods.json"))
        .contains("--name=demo-0", "\"kept\"", "\"ANY\"", "\"secretName\": \"keys\"");
    assertThat(files.get("events.txt")).contains("Pod/demo-2 Warning Failed");
    assertThat(files.get("logs/demo-0.etcd.log"))
        .contains("elected leader at term 2", "host/path", "of this cluster");
    files.forEach(
        (name, text) -> {
          if (name.endsWith(".json")) {
            assertThat(Serialization.unmarshal(text, GenericKubernetesResource.class).getKind())
                .isNotBlank();
          }
        });
  }

  @Test
  @DisplayName("goes on without rights, and says what is missing")
  void withoutRights() throws Exception {
    Program plugin = user.runs("report");
    Map<String, String> files = unpack(plugin);

    assertThat(files)
        .containsOnlyKeys("etcdcluster.json", "explain.txt", "version.txt", "missing.txt");
    assertThat(files.get("missing.txt"))
        .contains("pods.json: Error from server (Forbidden)", "events.txt: ");
    assertThat(plugin.errors()).contains(files.get("missing.txt").lines().toList());
  }

  private void addObjects() {
    String namespace = cluster.namespace();
    var admin = cluster.world().admin();
    admin
        .resource(Serialization.unmarshal("---\n" + MEMBER, Pod.class))
        .inNamespace(namespace)
        .create();
    patchStatus(
        cluster.object(Pod.class, "-0"),
        """
        containerStatuses: [{name: late, state: {waiting: {}}},
          {name: etcd, state: {running: {}}, lastState: {terminated: {exitCode: 1, message: 'password=hush'}}}]
        """);
    cluster
        .world()
        .add(namespace, Pod.class, "stranger", "spec: {containers: [{name: a, image: a}]}");
    cluster
        .world()
        .add(
            namespace, Pod.class, "requorum-0", "spec: {containers: [{name: operator, image: a}]}");
    var operator = admin.pods().inNamespace(namespace).withName("requorum-0");
    Kubectl.patch(operator, "metadata: {labels: {app.kubernetes.io/component: operator}}");
    patchStatus(operator, "containerStatuses: [{name: operator, state: {running: {}}}]");
    cluster.world().add(namespace, Secret.class, "keys", "stringData: {id: hush}");
    cluster.askForBackup("now");
    String event =
        "type: Warning, reason: Failed, message: 'no way to https://me:hush@host', involvedObject: {kind: Pod, namespace: %s, name: %s}";
    Stream.of("demo-2", "stranger")
        .forEach(
            pod ->
                cluster.world().add(namespace, Event.class, pod, event.formatted(namespace, pod)));
  }

  private Map<String, String> unpack(Program plugin) throws Exception {
    String archive = plugin.result().strip();
    Program.run(home, "tar", "-xzf", archive).result();
    Path root = home.resolve(archive.replace(".tar.gz", ""));
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(root.relativize(file).toString(), Files.readString(file));
      }
    }
    return files;
  }
}
