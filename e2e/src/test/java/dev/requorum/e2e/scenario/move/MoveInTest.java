package dev.requorum.e2e.scenario.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.install.Terminal;
import dev.requorum.e2e.move.MoveOwner;
import dev.requorum.e2e.move.OldEtcd;
import dev.requorum.e2e.move.OldStatefulSet;
import dev.requorum.e2e.move.SteadyClient;
import dev.requorum.e2e.stage.OwnCluster;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.stage.WithOwnOperator;
import dev.requorum.e2e.world.Command;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithOwnOperator
@Tag(Scenario.ASSURANCE)
@Tag("M02")
@DisplayName("A running etcd moves in")
class MoveInTest extends MoveScenario {
  @Test
  @DisplayName(
      "from a StatefulSet that is set up as by Bitnami's chart, as the manual says, and is repaired afterwards")
  void withPassword() throws Exception {
    terminal.type(
        "openssl genrsa -out secret/jwt-token.pem 2048; printf not-a-secret >secret/etcd-root-password");
    OldStatefulSet old =
        new OldStatefulSet(
            cluster, "http", Map.of("ETCDCTL_USER", "root", "ETCDCTL_PASSWORD", "not-a-secret"));
    old.start(
        Map.of(
            "BITNAMI_DEBUG",
            "false",
            "ETCD_AUTH_TOKEN",
            "jwt,priv-key=/secret/jwt-token.pem,sign-method=RS256,ttl=10m",
            "ETCD_QUOTA_BACKEND_BYTES",
            "4294967296"),
        secret);
    Stream.of("user add root:not-a-secret", "user add shop:of-shop", "auth enable")
        .forEach(old::etcdctl);
    SteadyClient steady = clientOf(old);
    MoveOwner owner = ownerOf(old);
    apply(
        Terminal.shown("move-in.md", "kind: EtcdCluster")
            .replace("http://old.etcd.svc:2379", old.endpoint()));
    owner.followUntil("--quota-backend-bytes=4294967296");
    assertThat(cluster.condition("Ready").getReason()).isEqualTo("MoveRefused");
    cluster.change(
        "etcdOptions: ['--quota-backend-bytes=4294967296'], recovery: {gracePeriod: 5s}",
        backups());
    owner.followUntil("MovePlanned");
    assertThat(terminal.type(shown("move-in.md", "requorum explain")))
        .contains("each helm upgrade", "tokens", "point Service old at", "approve-move=");
    assertThat(cluster.statefulSet().get()).isNull();

    owner.followUntil("learner");
    assertThat(cluster.status().backup.latest).isNotNull();
    owner.followUntil("All new members vote", killingOperator());
    assertThat(owner.explanation()).contains("MoveAwaitsOwner", "There is a way back");
    terminal.type(shown("move-in.md", "kind: EndpointSlice"));
    awaitOldName();
    owner.followUntil(END);
    assertMovedIn();
    assertLostNothing(steady);
    assertThat(old.etcdctl("user list")).contains("shop");
    assertThat(client.persistentVolumeClaims().list().getItems()).hasSize(6);

    cluster.loseDisks(List.of(1, 2));
    cluster.awaitCompleted();
    assertThat(member(2).read("steady/0")).hasSize(1);
  }

  private void awaitOldName() {
    String name = "old-2.old-headless.%s.svc.cluster.local".formatted(namespace);
    String address = client.services().withName("demo-client").require().getSpec().getClusterIP();
    cluster.await(
        name + " leads to the new members",
        () ->
            (Site.isCluster()
                    ? OwnCluster.run("host.sh", "getent", "hosts", name)
                    : Command.run("getent", "hosts", name))
                .startsWith(address + " "));
  }

  @Test
  @DisplayName("from a StatefulSet with its own CA and users by certificate, as kamaji-etcd has")
  void withOwnCa() throws Exception {
    terminal.type(
        """
        openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN=old-ca -keyout ca.key -out ca.crt
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=root -CA ca.crt -CAkey ca.key -keyout secret/tls.key -out secret/tls.crt \\
          -addext basicConstraints=CA:FALSE -addext 'subjectAltName=DNS:old,DNS:old.%1$s,DNS:old-headless.%1$s,DNS:*.old-headless.%1$s'
        cp ca.crt secret
        """
            .formatted(namespace + ".svc.cluster.local"));
    OldStatefulSet old =
        new OldStatefulSet(
            cluster,
            "https",
            Map.of(
                "ETCDCTL_CACERT",
                secret + "/ca.crt",
                "ETCDCTL_CERT",
                secret + "/tls.crt",
                "ETCDCTL_KEY",
                secret + "/tls.key"));
    Map<String, String> tls = new HashMap<>();
    for (String port : List.of("ETCD_", "ETCD_PEER_")) {
      tls.putAll(
          Map.of(
              port + "TRUSTED_CA_FILE",
              "/secret/ca.crt",
              port + "CERT_FILE",
              "/secret/tls.crt",
              port + "KEY_FILE",
              "/secret/tls.key",
              port + "CLIENT_CERT_AUTH",
              "true"));
    }
    old.start(tls, secret);
    Stream.of("user add root --no-password", "auth enable").forEach(old::etcdctl);
    SteadyClient steady = clientOf(old);
    terminal.type(shown("move-in.md", "demo-ca-tls"));
    join(old, Terminal.shown("move-in.md", "altNames"), backups())
        .followUntil(END, killingOperator());
    assertMovedIn();
    assertLostNothing(steady);
  }

  @Test
  @DisplayName("from bare processes with automatic peer TLS, and is upgraded afterwards")
  void fromMachines() throws Exception {
    OldMachines old = new OldMachines(cluster, terminal.home());
    afterTest(old);
    SteadyClient steady = clientOf(old);
    join(old).followUntil(END, killingOperator());
    assertMovedIn();
    assertLostNothing(steady);

    cluster.change("version: " + TestCluster.VERSION);
    cluster.await(
        "all members are upgraded",
        () -> TestCluster.VERSION.equals(cluster.status().currentVersion) && cluster.isHealthy());
    assertThat(member(0).container().getArgs()).doesNotContain("--peer-auto-tls");
  }

  @Test
  @DisplayName("from another EtcdCluster, but not with the operator's own login there")
  void fromEtcdCluster() {
    TestCluster source = another("old");
    source.start("size: 1, auth: {}");
    source.awaitCondition("AuthenticationOn", "True");
    Map<String, String> keys = source.member(0).writeSixKeys();
    OldEtcd old = new OnePod(source.member(0).pod().require().getStatus().getPodIP());
    MoveOwner owner = join(old, "auth: {}, version: " + TestCluster.VERSION);
    owner.followUntil("The source refuses the operator");
    cluster.change("bootstrap: {join: {secretRef: {name: old-auth}}}");
    owner.followUntil(END);
    source.delete();
    assertMovedIn();
    assertThat(member(2).has(keys)).isTrue();
  }

  private record OnePod(String address) implements OldEtcd {
    @Override
    public String endpoint() {
      return "http://" + addresses().get(0);
    }

    @Override
    public List<String> addresses() {
      return List.of(address + ":2379");
    }

    @Override
    public Map<String, String> login() {
      return Map.of();
    }
  }
}
