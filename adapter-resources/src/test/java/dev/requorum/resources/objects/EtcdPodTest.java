package dev.requorum.resources.objects;

import static dev.requorum.resources.validation.SampleClusters.request;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.resources.validation.SampleClusters;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("O02")
@DisplayName("A member's pod")
@Tag("unit")
class EtcdPodTest {

  @Test
  @Tag("S16")
  @DisplayName("gets the operator's arguments, then the owner's, and no flag to force a cluster")
  void args() {
    assertThat(etcd("etcdOptions: [--debug]").getArgs())
        .containsExactly(
            "--name=$(POD_NAME)",
            "--listen-peer-urls=http://0.0.0.0:2380",
            "--listen-client-urls=http://0.0.0.0:2379",
            "--initial-advertise-peer-urls=http://$(POD_NAME).demo.$(POD_NAMESPACE).svc.cluster.local:2380",
            "--advertise-client-urls=http://$(POD_NAME).demo.$(POD_NAMESPACE).svc.cluster.local:2379",
            "--debug");
  }

  @Test
  @DisplayName("serves over TLS alone if the manifest asks for it, and demands certificates")
  void tls() {
    Container etcd = etcd("tls: {}");

    assertThat(etcd.getArgs())
        .contains("--client-cert-auth", "--peer-client-cert-auth")
        .filteredOn(argument -> argument.contains("http://"))
        .containsExactly("--listen-metrics-urls=http://0.0.0.0:2381");
    assertThat(etcd.getVolumeMounts())
        .extracting("mountPath")
        .containsExactly("/var/lib/etcd", "/etc/etcd-certs/server", "/etc/etcd-certs/peer");
  }

  @Test
  @DisplayName("tells etcdctl how to reach the member over TLS, and nothing in plain text")
  void etcdctl() {
    assertThat(etcd("tls: {}").getEnv())
        .extracting("name")
        .endsWith("ETCDCTL_ENDPOINTS", "ETCDCTL_CACERT", "ETCDCTL_CERT", "ETCDCTL_KEY");
    assertThat(etcd("").getEnv()).extracting("name").containsExactly("POD_NAME", "POD_NAMESPACE");
  }

  @Test
  @Tag("A05")
  @DisplayName("compacts as the manifest asks")
  void compaction() {
    assertThat(etcd("compaction: {keep: 1h}").getArgs())
        .endsWith("--auto-compaction-mode=periodic", "--auto-compaction-retention=1h");
    assertThat(etcd("compaction: {revisions: 9}").getArgs())
        .endsWith("--auto-compaction-mode=revision", "--auto-compaction-retention=9");
  }

  @Test
  @Tag("A03")
  @DisplayName(
      "takes the operator's tokens only if it asks clients for no certificate. Peers always need one")
  void tokens() {
    assertThat(etcd("tls: {}, auth: {enabled: false}")).isEqualTo(etcd("tls: {}"));
    assertThat(etcd("tls: {}, auth: {}, etcdOptions: [--enable-grpc-gateway]").getArgs())
        .doesNotContain(EtcdTokens.arg())
        .endsWith("--enable-grpc-gateway=false");
    assertThat(etcd("auth: {}").getArgs()).contains(EtcdTokens.arg());
    assertThat(etcd("tls: {}, auth: {clientCertificates: false}").getArgs())
        .contains(EtcdTokens.arg(), "--peer-client-cert-auth")
        .noneMatch(option -> option.matches("--(client-cert-auth|trusted-ca-file).*"));
  }

  /** Columns: the manifest; a field of the pod, with ETCD for its container; its value, if any. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    # it is restricted, and says why it ended
    '' | spec/automountServiceAccountToken | false
    '' | spec/securityContext/runAsNonRoot | true
    '' | spec/securityContext/seccompProfile/type | RuntimeDefault
    '' | ETCD/securityContext | {allowPrivilegeEscalation:false,capabilities:{drop:[ALL]},readOnlyRootFilesystem:true}
    '' | ETCD/terminationMessagePolicy | FallbackToLogsOnError
    # how it starts and gets ready
    '' | ETCD/command | [/usr/local/bin/etcd]
    '' | ETCD/envFrom | [{configMapRef:{name:demo-state}}]
    '' | ETCD/readinessProbe/httpGet | {path:/readyz,port:2379}
    tls: {} | ETCD/readinessProbe/httpGet/port | 2381
    version: v3.5.36, etcdOptions: [--enable-v2=true] | ETCD/readinessProbe/httpGet/port | 2381
    version: v3.5.36, etcdOptions: [--enable-v2=false] | ETCD/readinessProbe/httpGet/port | 2379
    tls: {} | spec/volumes/1/secret/secretName | demo-server-tls
    tls: {} | spec/volumes/2/secret/secretName | demo-peer-tls
    # where its data is
    '' | ETCD/volumeMounts | [{mountPath:/var/lib/etcd,name:etcd-data,subPathExpr:$(POD_NAME)}]
    '' | spec/volumes | [{emptyDir:{},name:etcd-data}]
    storageSpec: {volumeSizeRequest: 1Gi} | spec/volumes | ''
    storageSpec: {volumeSizeRequest: 1Gi, accessModes: ReadWriteMany, pvcName: all} | spec/volumes | [{name:etcd-data,persistentVolumeClaim:{claimName:all}}]
    # it avoids the nodes and zones of the others, and has no limits
    '' | spec/affinity/podAntiAffinity/PREFERRED/topologyKey | kubernetes.io/hostname
    '' | spec/topologySpreadConstraints/0/topologyKey | topology.kubernetes.io/zone
    '' | spec/topologySpreadConstraints/0/whenUnsatisfiable | ScheduleAnyway
    '' | ETCD/resources | {requests:{cpu:50m,memory:128Mi}}
    # the manifest replaces defaults field by field, but not the labels of the selector
    podTemplate: {metadata: {labels: {team: a, app: b}}} | metadata/labels | {team:a,app:demo,controller:demo}
    podTemplate: {metadata: {annotations: {b: c}}} | metadata/annotations | {b:c}
    podTemplate: {spec: {affinity: {nodeAffinity: {}}}} | spec/affinity/nodeAffinity | {}
    podTemplate: {spec: {affinity: {nodeAffinity: {}}}} | spec/affinity/podAntiAffinity/PREFERRED/topologyKey | kubernetes.io/hostname
    podTemplate: {spec: {topologySpreadConstraints: []}} | spec/topologySpreadConstraints | ''
    podTemplate: {spec: {resources: {limits: {memory: 1Gi}}}} | ETCD/resources | {limits:{memory:1Gi}}
    podTemplate: {spec: {priorityClassName: high}} | spec/priorityClassName | high
    podTemplate: {spec: {imagePullSecrets: [{name: login}]}} | spec/imagePullSecrets | [{name:login}]
    podTemplate: {spec: {securityContext: {runAsUser: 1000}}} | spec/securityContext/runAsUser | 1000
    podTemplate: {spec: {securityContext: {runAsUser: 1000}}} | spec/securityContext/fsGroup | 65532
    podTemplate: {spec: {runAsPlatformUser: true}} | spec/securityContext | {fsGroupChangePolicy:OnRootMismatch,runAsNonRoot:true,seccompProfile:{type:RuntimeDefault}}
    podTemplate: {spec: {schedulerName: own}} | spec/schedulerName | own
    podTemplate: {spec: {serviceAccountName: own}} | spec/serviceAccountName | own
    # what the manifest adds
    podTemplate: {spec: {env: [{name: GOGC, value: '50'}]}} | ETCD/env/2 | {name:GOGC,value:50}
    podTemplate: {spec: {volumes: [{name: logs, emptyDir: {}}]}} | spec/volumes/1 | {emptyDir:{},name:logs}
    podTemplate: {spec: {volumes: [{name: logs}], volumeMounts: [{name: logs, mountPath: /logs}]}} | ETCD/volumeMounts/1 | {mountPath:/logs,name:logs}
    podTemplate: {spec: {sidecars: [{name: a, image: a, securityContext: {readOnlyRootFilesystem: false}}]}} | spec/containers/1/securityContext | {allowPrivilegeEscalation:false,capabilities:{drop:[ALL]},readOnlyRootFilesystem:false}
    podTemplate: {spec: {sidecars: [{name: a, image: a, restartPolicy: Always}]}} | spec/initContainers/0/name | a
    """)
  @DisplayName("has the fields that follow from the manifest")
  void fields(String manifest, String field, String value) {
    String preferred = "preferredDuringSchedulingIgnoredDuringExecution/0/podAffinityTerm";
    String path = "/" + field.replace("ETCD", "spec/containers/0").replace("PREFERRED", preferred);
    String json = new ObjectMapper().valueToTree(template(manifest)).at(path).toString();

    assertThat(json.replace("\"", "")).isEqualTo(value);
  }

  @Test
  @DisplayName("has no volume or variable whose name a manifest could take")
  void reservedNames() {
    PodSpec pod = template("tls: {}, auth: {clientCertificates: false}").getSpec();
    Stream<String> taken =
        Stream.concat(
            pod.getVolumes().stream()
                .map(volume -> "volumes: [{name: %s}]".formatted(volume.getName())),
            pod.getContainers().get(0).getEnv().stream()
                .map(variable -> "env: [{name: %s}]".formatted(variable.getName())));

    assertThat(taken)
        .hasSizeGreaterThan(4)
        .allMatch(
            field ->
                SampleClusters.READER
                    .refusal(SampleClusters.cluster("podTemplate: {spec: {%s}}".formatted(field)))
                    .isPresent());
  }

  private static Container etcd(String fields) {
    return template(fields).getSpec().getContainers().get(0);
  }

  private static PodTemplateSpec template(String fields) {
    Serving serving = fields.contains("tls") ? Serving.TLS : Serving.PLAIN_TEXT;
    return new EtcdPod(request(SampleClusters.cluster(fields)), false, serving).template(false);
  }
}
