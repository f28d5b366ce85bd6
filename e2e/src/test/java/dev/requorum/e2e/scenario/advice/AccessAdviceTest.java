package dev.requorum.e2e.scenario.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.world.BackupBucket;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("A03")
@DisplayName("A cluster with spec.auth")
class AccessAdviceTest extends AdviceScenario {

  @Test
  @DisplayName(
      "says that users can get around their roles in its version, until the owner takes another")
  void vulnerable() {
    start("size: 1, version: 3.5.11, auth: {}");
    Map<String, String> keys = member(0).writeSixKeys();

    assertThat(awaitShown(cluster, "VersionVulnerable")).contains("3.5.11", "v3.5.33");
    assertThat(cluster.awaitEvents("VersionVulnerable")).hasSize(1);
    assertThat(cluster.status().explanation.text).contains("v3.5.33");
    cluster.awaitCondition("Ready", "True");

    cluster.change("version: 3.5.36");

    cluster.awaitCondition("AccessEnforced", "True");
    awaitHealthyWith(cluster, keys);
  }

  @Test
  @DisplayName("says that its gateway is open until the members have restarted")
  void restartAwaited() {
    start();
    Map<String, String> keys = member(0).writeSixKeys();

    cluster.change("auth: {}");

    assertThat(awaitShown(cluster, "RestartAwaited")).contains("HTTP gateway");
    cluster.awaitCondition("AccessEnforced", "True");
    assertThat(cluster.each(TestMember::container))
        .allMatch(etcd -> etcd.getArgs().contains("--enable-grpc-gateway=false"));
    awaitHealthyWith(cluster, keys);
  }

  @Test
  @DisplayName(
      "takes its own shared certificate if it starts from the backup of another, or demands certificates only later")
  void sharedCertificate() {
    BackupBucket bucket = new BackupBucket(site.world(), namespace, false);
    afterTest(bucket::close);
    // Only its backup is needed.
    startUnused("size: 1, auth: {clientCertificates: false}", bucket.backup("30d"));
    cluster.awaitCondition("AuthenticationOn", "True");
    Map<String, String> keys = member(0).writeSixKeys();
    new BackupOnDemand(cluster).make();
    TestCluster copy = forThisTest("copy");

    copy.create(
        TLS, "size: 1, auth: {}, bootstrap: {backup: {cluster: demo}}", bucket.backup("30d"));
    cluster.change("auth: {clientCertificates: true}");

    cluster.await(
        "it demands certificates",
        () -> member(0).container().getArgs().contains("--enable-grpc-gateway=false"));
    awaitHealthyWith(cluster, keys);
    awaitHealthyWith(copy, keys);
  }
}
