package dev.requorum.e2e.move;

import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.world.Unchecked;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A StatefulSet {@code old} beside a cluster, with the labels and the two Services of a chart. It
 * runs etcd's own image, and mounts the Secret {@code old} at {@code /secret}.
 */
public record OldStatefulSet(TestCluster beside, String scheme, Map<String, String> login)
    implements OldEtcd {
  private static final String MANIFEST =
      """
      {apiVersion: v1, kind: Service, metadata: {name: old-headless},
       spec: {clusterIP: None, publishNotReadyAddresses: true, selector: LABELS, ports: [{name: client, port: 2379, targetPort: client}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: old}, spec: {selector: LABELS, ports: [{name: client, port: 2379, targetPort: client}]}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: old, labels: {app.kubernetes.io/managed-by: Helm}}
      spec:
        replicas: 3
        serviceName: old-headless
        podManagementPolicy: Parallel
        selector: {matchLabels: LABELS}
        volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 4Gi}}}}]
        template:
          metadata: {labels: LABELS}
          spec:
            enableServiceLinks: false
            volumes: [{name: secret, secret: {secretName: old}}]
            containers:
              - name: etcd
                image: gcr.io/etcd-development/etcd:v%s
                command: [/usr/local/bin/etcd]
                ports: [{name: client, containerPort: 2379}, {name: peer, containerPort: 2380}]
                readinessProbe: {httpGet: {path: /readyz, port: 2381}, periodSeconds: 1}
                volumeMounts: [{name: data, mountPath: /data}, {name: secret, mountPath: /secret}]
                env:
                  - {name: MY_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
      """;

  /** Starts it with more variables, and the files in a directory as its Secret. */
  public void start(Map<String, String> more, Path files) {
    SecretBuilder secret = new SecretBuilder().withNewMetadata().withName("old").endMetadata();
    Stream.of(files.toFile().listFiles())
        .forEach(
            file ->
                secret.addToStringData(
                    file.getName(), Unchecked.call(() -> Files.readString(file.toPath()))));
    beside.client().resource(secret.build()).create();
    Map<String, String> variables = new TreeMap<>(more);
    variables.putAll(
        Map.of(
            "ETCD_NAME",
            "$(MY_POD_NAME)",
            "ETCD_DATA_DIR",
            "/data/etcd",
            "ETCD_LISTEN_CLIENT_URLS",
            scheme + "://0.0.0.0:2379",
            "ETCD_LISTEN_PEER_URLS",
            scheme + "://0.0.0.0:2380",
            "ETCD_LISTEN_METRICS_URLS",
            "http://0.0.0.0:2381",
            "ETCD_ADVERTISE_CLIENT_URLS",
            url("$(MY_POD_NAME)", 2379) + "," + service(),
            "ETCD_INITIAL_ADVERTISE_PEER_URLS",
            url("$(MY_POD_NAME)", 2380),
            "ETCD_INITIAL_CLUSTER",
            Stream.of("old-0", "old-1", "old-2")
                .map(pod -> pod + "=" + url(pod, 2380))
                .collect(Collectors.joining(","))));
    StringBuilder manifest =
        new StringBuilder(
            MANIFEST
                .formatted(VERSION)
                .replace(
                    "LABELS", "{app.kubernetes.io/name: etcd, app.kubernetes.io/instance: old}"));
    variables.forEach(
        (name, value) ->
            manifest.append("            - {name: %s, value: '%s'}\n".formatted(name, value)));
    beside.site().apply(beside.namespace(), "---\n" + manifest);
    beside.await(
        "the old members serve",
        () ->
            statefulSet().require().getStatus().getReadyReplicas() == 3
                && !etcdctl("member list").isEmpty());
  }

  public Resource<StatefulSet> statefulSet() {
    return beside.client().apps().statefulSets().withName("old");
  }

  @Override
  public String endpoint() {
    return Site.isCluster() ? service() : url("old-0", 2379);
  }

  @Override
  public List<String> addresses() {
    return OldEtcd.behind(beside.client(), "old");
  }

  private String service() {
    return "%s://old.%s.svc.cluster.local:2379".formatted(scheme, beside.namespace());
  }

  private String url(String pod, int port) {
    return "%s://%s.old-headless.%s.svc.cluster.local:%d"
        .formatted(scheme, pod, beside.namespace(), port);
  }
}
