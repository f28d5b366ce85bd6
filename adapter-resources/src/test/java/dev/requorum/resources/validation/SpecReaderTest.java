package dev.requorum.resources.validation;

import static dev.requorum.resources.validation.SampleClusters.READER;
import static dev.requorum.resources.validation.SampleClusters.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.AttemptLimits;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.ClusterGoal.Scheme;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.record.Strategy;
import dev.requorum.resources.api.EtcdCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("O01")
@DisplayName("Reading a manifest")
@Tag("unit")
class SpecReaderTest {

  private static final String BUCKET =
      "destination: {provider: s3, secretRef: {name: s3}, s3: {bucket: b}}";

  @Test
  @DisplayName("gives goal, policy and image, with defaults for what is not given")
  void defaults() {
    ClusterRequest request = request(cluster("version: 3.6.16"));

    assertThat(request.goal())
        .isEqualTo(
            new ClusterGoal(
                new ClusterRef("test", "demo"),
                3,
                Scheme.HTTP,
                Optional.empty(),
                RecoveryWish.defaults().endingLeasesUpTo(Duration.ofMinutes(10))));
    assertThat(request.policy()).isEqualTo(RecoveryPolicy.defaults());
    assertThat(request.image()).isEqualTo("etcd:v3.6.16");
    assertThat(request(cluster("version: v3.7.0-rc.1, imageRegistry: here/etcd")).image())
        .isEqualTo("here/etcd:v3.7.0-rc.1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tls: {provider: vault} | spec.tls.provider must be auto or cert-manager, not "vault"
          tls: {provider: cert-manager} | spec.tls.providerCfg.certManagerCfg.issuerName must name an issuer of cert-manager, such as etcd-ca
          tls: {provider: cert-manager, providerCfg: {certManagerCfg: {issuerName: x, issuerKind: CA}}} | certManagerCfg.issuerKind must be Issuer or ClusterIssuer, not "CA"
          tls: {provider: cert-manager, providerCfg: {autoCfg: {}}} | spec.tls.providerCfg.autoCfg does not go with spec.tls.provider: cert-manager
          tls: {providerCfg: {certManagerCfg: {issuerName: ours}}} | spec.tls.providerCfg.certManagerCfg does not go with spec.tls.provider: auto
          tls: {providerCfg: {autoCfg: {validityDuration: soon}}} | autoCfg.validityDuration must be a duration such as 365d or 2160h, not "soon"
          tls: {providerCfg: {autoCfg: {validityDuration: 59m}}} | autoCfg.validityDuration must be from 1h to 3650d, not "59m"
          tls: {providerCfg: {autoCfg: {altNames: {dnsNames: [a b]}}}} | altNames.dnsNames must be DNS names such as etcd.example.com, not "a b"
          tls: {providerCfg: {autoCfg: {altNames: {ipAddresses: [x]}}}} | altNames.ipAddresses must be IP addresses such as 192.0.2.1, not "x"
          tls: {}, etcdOptions: [--listen-metrics-urls=http://x] | spec.etcdOptions must not set --listen-metrics-urls together with spec.tls
          version: v3.5.10 | spec.version must be 3.5.11 or newer, not 3.5.10
          version: latest | spec.version must be a version of etcd
          size: 0 | spec.size must be from 1 to 9, not 0
          size: null | spec.size must be from 1 to 9, not null
          etcdOptions: [--name=x, --debug, --data-dir=y] | spec.etcdOptions must not set --name=x, --data-dir=y
          storageSpec: {accessModes: ReadOnlyMany} | spec.storageSpec.accessModes must be ReadWriteOnce or ReadWriteMany
          storageSpec: {accessModes: ReadWriteMany, volumeSizeRequest: 1Gi} | spec.storageSpec.pvcName is required
          storageSpec: {} | spec.storageSpec.volumeSizeRequest must be at least 1Mi
          recovery: {gracePeriod: soon} | spec.recovery.gracePeriod must be a duration
          recovery: {gracePeriod: 25h} | spec.recovery.gracePeriod must be from 1s to 24h
          recovery: {gracePeriod: 10s, downGracePeriod: 5s} | spec.recovery.downGracePeriod must not be shorter than spec.recovery.gracePeriod
          recovery: {strategy: restore} | spec.recovery.strategy must be Restore or ForceNewCluster, not "restore"
          recovery: {mode: Always} | spec.recovery.mode must be Automatic, Approve or Never, not "Always"
          recovery: {maxAttempts: 11} | spec.recovery.maxAttempts must be from 1 to 10, not 11
          recovery: {attemptWindow: 59s} | spec.recovery.attemptWindow must be from 1m to 168h, not 59s
          recovery: {coolDown: 0s} | spec.recovery.coolDown must be from 1s to 24h, not 0s
          recovery: {revisionBump: 0} | spec.recovery.revisionBump must be from 1 to 1000000000000000, not 0
          backup: {every: 10s, BUCKET} | spec.backup.every must be from 1m to 30d, such as 1h, not "10s"
          backup: {every: soon, BUCKET} | spec.backup.every must be from 1m to 30d, such as 1h, not "soon"
          backup: {retention: 1h, BUCKET} | spec.backup.retention must be from 1d to 3650d
          backup: {every: 1h} | spec.backup.destination is required, such as
          backup: {destination: {provider: ftp}} | provider must be s3, gcs, azure or volume, not "ftp"
          backup: {destination: {provider: s3}} | spec.backup.destination.s3.bucket is required
          backup: {destination: {provider: s3, s3: {bucket: b}}} | needs secretRef, such as {name: s3}, or the serviceAccountName
          backup: {destination: {provider: volume}} | spec.backup.destination.volume.claimName is required
          CLAIMS, bootstrap: {} | must have exactly one of backup, snapshot, etcd, volumes and join
          CLAIMS, bootstrap: {volumes: {}, etcd: {}} | must have exactly one of backup, snapshot, etcd, volumes and join
          CLAIMS, bootstrap: {backup: {cluster: a}} | spec.bootstrap.backup.destination is required, such as
          CLAIMS, bootstrap: {backup: {cluster: a, before: noon, BUCKET}} | before must be a time such as 2026-12-23T09:00:00Z, not "noon"
          CLAIMS, bootstrap: {etcd: {endpoints: ["a:2379"]}} | endpoints must have one URL, such as http://old-etcd:2379
          recovery: {maxBackupAge: 1s} | spec.recovery.maxBackupAge must be from 1m to 365d, such as 2h, not "1s"
          bootstrap: {volumes: {}} | spec.bootstrap needs a spec.storageSpec with a claim for each member
          podTemplate: {spec: {env: [{name: A}, {name: A}]}} | spec.podTemplate.spec.env must not have "A" twice
          podTemplate: {spec: {volumeMounts: [{name: logs, mountPath: /logs}]}} | volumeMounts mounts the volume "logs": add it to spec.podTemplate.spec.volumes
          podTemplate: {spec: {sidecars: [{name: a, image: a, volumeMounts: [{name: logs}]}]}} | sidecars mounts the volume "logs"
          """)
  @DisplayName("refuses an invalid field, even if the API server let it in")
  void refused(String fields, String why) {
    assertThat(READER.refusal(cluster(fields)).orElseThrow()).contains(why);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gracePeriod: 5s                       | true  | PT5S  | PT10M   | 3  | PT1H   | 1000000000
          gracePeriod: 1h                       | true  | PT1H  | PT1H    | 3  | PT1H   | 1000000000
          downGracePeriod: 1h30m                | true  | PT1M  | PT1H30M | 3  | PT1H   | 1000000000
          gracePeriod: 5s, downGracePeriod: 5s  | true  | PT5S  | PT5S    | 3  | PT1H   | 1000000000
          gracePeriod: 1h, downGracePeriod: 10m | true  | PT1H  | PT1H    | 3  | PT1H   | 1000000000
          gracePeriod: soon                     | false | PT1M  | PT10M   | 3  | PT1H   | 1000000000
          gracePeriod: 25h                      | false | PT24H | PT24H   | 3  | PT1H   | 1000000000
          gracePeriod: 0s, downGracePeriod: 90s | false | PT1S  | PT1M30S | 3  | PT1H   | 1000000000
          gracePeriod: 2h, downGracePeriod: 1h  | false | PT2H  | PT2H    | 3  | PT1H   | 1000000000
          maxAttempts: 0, coolDown: 2d          | false | PT1M  | PT10M   | 1  | PT1H   | 1000000000
          maxAttempts: 99, attemptWindow: 30s   | false | PT1M  | PT10M   | 10 | PT1M   | 1000000000
          revisionBump: -5, attemptWindow: 999h | false | PT1M  | PT10M   | 3  | PT168H | 1
          """)
  @DisplayName("takes the limits of a recovery, and the nearest valid one for one that is refused")
  void policy(
      String fields,
      boolean valid,
      Duration grace,
      Duration down,
      int most,
      Duration window,
      long bump) {
    EtcdCluster cluster = cluster("recovery: {%s}".formatted(fields));
    AttemptLimits attempts = new AttemptLimits(most, window, Duration.ofMinutes(1));

    assertThat(READER.refusal(cluster).isEmpty()).isEqualTo(valid);
    assertThat(READER.request(cluster).orElseThrow().policy())
        .isEqualTo(RecoveryPolicy.defaults().withWindows(grace, down).withLimits(attempts, bump));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          recovery: {strategy: Restore, mode: Automatic}       | true  | AUTOMATIC | PT2H  | RESTORE
          recovery: {strategy: ForceNewCluster, mode: Approve} | true  | APPROVE   | PT2H  | FORCE_NEW_CLUSTER
          recovery: {mode: Never}                              | true  | NEVER     | PT2H  |
          recovery: {mode: Never, gracePeriod: soon}           | false | NEVER     | PT2H  |
          recovery: {mode: Approve, strategy: Best}            | false | APPROVE   | PT2H  |
          recovery: {mode: never, strategy: ForceNewCluster}   | false | APPROVE   | PT2H  | FORCE_NEW_CLUSTER
          backup: {every: 10m, BUCKET}                         | true  | AUTOMATIC | PT20M |
          backup: {BUCKET}, recovery: {maxBackupAge: 1d12h}    | true  | AUTOMATIC | PT36H |
          """)
  @DisplayName("takes mode, age of backups and strategy; an unknown mode asks a human")
  void wish(String fields, boolean valid, RecoveryWish.Mode mode, Duration age, Strategy strategy) {
    assertThat(READER.refusal(cluster(fields)).isEmpty()).isEqualTo(valid);
    assertThat(READER.request(cluster(fields)).orElseThrow().goal().recovery())
        .isEqualTo(
            new RecoveryWish(mode, Optional.ofNullable(strategy), Optional.empty(), age)
                .endingLeasesUpTo(Duration.ofMinutes(10)));
  }

  @ParameterizedTest
  @CsvSource({
    "10s, 12h, PT1M, P1D",
    "60d, 9999d, P30D, P3650D",
    "hourly, 1y, PT1H, P3650D",
    "'', '', PT1H, P30D"
  })
  @DisplayName("takes the nearest valid times of backups, and the longest for an unknown retention")
  void backups(String every, String retention, Duration interval, Duration kept) {
    String fields = "backup: {every: '%s', retention: '%s', BUCKET}".formatted(every, retention);

    assertThat(BackupAsked.by(cluster(fields)).orElseThrow())
        .returns(interval, BackupAsked::every)
        .returns(kept, BackupAsked::retention);
  }

  @Test
  @Tag("S21")
  @DisplayName("takes the goal and the annotations even of a refused one, if it has a size")
  void refusedButRecoverable() {
    EtcdCluster cluster = cluster("version: x, size: 5, tls: {}");
    cluster.getMetadata().getAnnotations().put(EtcdCluster.ACKNOWLEDGE_DATA_LOSS, "i-1");
    cluster.getMetadata().getAnnotations().put(EtcdCluster.APPROVE_RECOVERY, " 0123abcd ");

    ClusterGoal goal = READER.request(cluster).orElseThrow().goal();

    assertThat(goal.scheme()).isEqualTo(Scheme.HTTPS);
    assertThat(goal.size()).isEqualTo(5);
    assertThat(goal.acknowledgedIncident()).contains("i-1");
    assertThat(goal.recovery().approvedPlan()).contains("0123abcd");
    assertThat(READER.request(cluster("size: 0"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "3.6.16, --enable-v2, 3.5.36, Remove it",
    "3.6.16, -enable-v2=false, 3.5.36, Remove it",
    "3.6.16, --experimental-enable-v2v3=/v2, 3.5.36, Remove it",
    "3.6.16, --v2-deprecation=not-yet, 3.5.36, Remove it",
    "3.7.1, --enable-v2=true, 3.5.36, Remove it",
    "3.7.1, --experimental-corrupt-check-time=1h, 3.6.16, Its name is --corrupt-check-time now",
    "3.7.1, --experimental-initial-corrupt-check=true, 3.6.16, Use --feature-gates=InitialCorruptCheck=true",
    "3.7.1, --experimental-enable-lease-checkpoint-persist, 3.6.16, --feature-gates=LeaseCheckpointPersist=true",
    "3.8.0, --max-snapshots=5, 3.7.1, Remove it",
    "3.8.0, --v2-deprecation=write-only-skip-check, 3.6.16, Remove it",
  })
  @DisplayName("refuses an option that etcd no longer has, and only that, with what replaces it")
  void removedOption(String version, String option, String hasIt, String instead) {
    String fields = "version: %s, etcdOptions: [--corrupt-check-time=1h, '%s']";
    String name = option.replaceAll("^-*|=.*", "");

    assertThat(READER.refusal(cluster(fields.formatted(hasIt, option)))).isEmpty();
    assertThat(READER.refusal(cluster(fields.formatted(version, option))).orElseThrow())
        .startsWith(
            "spec.etcdOptions must not set --%s: etcd %.3s does not".formatted(name, version))
        .contains(instead)
        .hasSizeLessThan(250);
  }

  @ParameterizedTest
  @CsvSource({"365d, PT8760H", "100d12h, PT2412H", "8760h0m0s, PT8760H", "90m, PT1H30M"})
  @DisplayName("takes the validity as Go writes it, and the time for a new CA in whole seconds")
  void tls(String given, Duration validity) {
    var cluster = cluster("tls: {providerCfg: {autoCfg: {validityDuration: %s}}}".formatted(given));
    cluster.getMetadata().setAnnotations(Map.of(EtcdCluster.ROTATE_CA, "2026-01-31T12:00:00.7Z"));
    TlsAsked asked = TlsAsked.by(request(cluster).cluster()).orElseThrow();

    assertThat(asked.validity()).isEqualTo(validity);
    assertThat(asked.newCaSince()).contains(Instant.parse("2026-01-31T12:00:00Z"));
  }

  private static EtcdCluster cluster(String fields) {
    return SampleClusters.cluster(
        fields
            .replace("BUCKET", BUCKET)
            .replace("CLAIMS", "storageSpec: {volumeSizeRequest: 1Gi}"));
  }

  @Test
  @Tag("A01")
  @DisplayName("gives the border between sessions and other leases, and none for 0s")
  void sessions() {
    assertThat(
            request(cluster("recovery: {endLeasesUpTo: 90s}")).goal().recovery().longestSession())
        .contains(Duration.ofSeconds(90));
    assertThat(request(cluster("recovery: {endLeasesUpTo: 0s}")).goal().recovery().longestSession())
        .isEmpty();
  }
}
