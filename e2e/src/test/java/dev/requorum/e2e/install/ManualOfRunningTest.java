package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.OnRealNodes;
import dev.requorum.e2e.stage.OwnCluster;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.S3Server;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("With the commands of the documentation, the owner of a cluster")
@OnRealNodes
@Tag(Scenario.ASSURANCE)
@InOrder
class ManualOfRunningTest extends ManualScenario {

  private static final String END_OF_PLAIN_TEXT = "2026-12-31T12:00:00Z";

  @Test
  @Order(1)
  @DisplayName("moves it to TLS at a time of their choice, and trusts a second CA")
  void moveToTls() throws Exception {
    operator();
    cluster.start();
    type("get-started.md", "etcdctl put");
    terminal.type("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=company -out ca.crt");
    type("certificates.md", "company-ca");

    cluster.change("tls: {providerCfg: {autoCfg: {caBundleSecret: company-ca}}}");
    cluster.awaitMessage("CertificatesValid", "http:// and https:// URLs until");
    String annotate = shown("certificates.md", "plain-text-until");
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    String tomorrow = now.plus(1, ChronoUnit.DAYS).toString();
    terminal.type(annotate.replace(END_OF_PLAIN_TEXT, tomorrow));
    cluster.awaitMessage("CertificatesValid", tomorrow);
    List<String> servingBoth = pods();
    terminal.type(annotate.replace(END_OF_PLAIN_TEXT, now.toString()));
    awaitRestartOf(servingBoth);

    assertThat(type("get-started.md", "etcdctl get")).contains("world");
  }

  @Test
  @Order(2)
  @DisplayName("uses etcdctl in pods of the first release, and plainly once they have restarted")
  void olderPods() throws Exception {
    List<String> pods = pods();
    terminal.type(
        "kubectl -n %s set env statefulset/demo ETCDCTL_{ENDPOINTS,CACERT,CERT,KEY}-"
            .formatted(namespace));
    awaitRestartOf(pods);
    assertThat(terminal.refusal(shown("get-started.md", "etcdctl get")))
        .contains("context deadline exceeded");
    assertThat(type("certificates.md", "--cacert")).contains("world");

    pods = pods();
    type("clusters.md", "restartedAt");
    awaitRestartOf(pods);

    assertThat(type("get-started.md", "etcdctl get")).contains("world");
  }

  @Test
  @Order(3)
  @DisplayName("turns authentication on, and frees the database")
  void usersAndSpace() throws Exception {
    assertThat(type("certificates.md", "auth enable")).contains("Authentication Enabled");

    assertThat(type("clusters.md", "ctl compact")).contains("compacted", "Finished defragmenting");
  }

  @Test
  @Order(4)
  @DisplayName("backs it up, and takes it back to that backup")
  void backup(@TempDir Path files) throws Exception {
    try (var s3 = S3Server.start(OwnCluster.HOST, files, new S3Server.Access("id", "key"))) {
      Path bucket = backUpTo(s3);

      assertThat(type("backups.md", "requorum backup demo")).contains("Succeeded");

      assertThat(bucket).isDirectoryRecursivelyContaining("glob:**.db.gz");
      cluster.awaitCondition("BackedUp", "True");
      assertThat(type("backups.md", "BackedUp")).contains("The last backup is from");
      Instant beforeMistake = Instant.now();
      member(0).etcdctl("del", "hello");
      terminal.type(
          "echo yes | "
              + shown("go-back.md", "demo -n etcd --at")
                  .replace("2026-12-23T09:14:07Z", beforeMistake.toString()));
      assertThat(type("get-started.md", "etcdctl get")).contains("world");
      cluster.acknowledgeLoss();
      cluster.change("backup: null");
    }
  }

  @Test
  @Order(5)
  @DisplayName("replaces one member, and then the volumes of all")
  void replaceVolumes() throws Exception {
    String formerId = member(1).status().memberId();
    type("quorum-lost.md", "delete pvc");
    member(1).awaitReplaced(formerId);

    List<String> claims = cluster.each(TestMember::claimUid);
    type("clusters.md", "replace-volume");
    cluster.await(
        "all claims are new",
        () -> cluster.each(TestMember::claimUid).stream().noneMatch(claims::contains));
    cluster.awaitHealthy();

    assertThat(type("get-started.md", "etcdctl get")).contains("world");
  }

  @Test
  @Order(6)
  @DisplayName("replaces the StatefulSet, and begins to replace the CA")
  void replaceStatefulSetAndCa() throws Exception {
    String former = cluster.statefulSet().require().getMetadata().getUid();
    type("install.md", "--cascade=orphan");
    cluster.await(
        "there is a new StatefulSet",
        () -> !cluster.statefulSet().require().getMetadata().getUid().equals(former));
    cluster.awaitHealthy();

    List<String> pods = pods();
    type("certificates.md", "rotate-ca");
    awaitRestartOf(pods);

    assertThat(type("get-started.md", "etcdctl get")).contains("world");
  }
}
