package dev.requorum.e2e.year;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.application.UserClient;
import dev.requorum.e2e.fixture.AgeKey;
import dev.requorum.e2e.fixture.DiskLoss;
import dev.requorum.e2e.fixture.KeysOnDemand;
import dev.requorum.e2e.fixture.RestoreOnDemand;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Makes each {@link Change} as the manual says, and returns when it is done. */
final class Owner {

  static final String OLDER = "3.5.36";
  static final String NEWER = TestCluster.VERSION;

  /** The fields of the spec that it has changed. */
  final Set<String> changed = new HashSet<>();

  private final Year year;
  private final TestCluster cluster;

  Owner(Year year, TestCluster cluster) {
    this.year = year;
    this.cluster = cluster;
  }

  void change(String fields) {
    Yaml.parse(fields).fieldNames().forEachRemaining(changed::add);
    cluster.change(fields);
  }

  void moveToTls() {
    change("tls: {provider: auto}");
    cluster.awaitMessage("CertificatesValid", "URLs until");
    cluster.await(
        "the shared certificate works beside plain text",
        () ->
            cluster.member(0).tryPut("shared", "1")
                && cluster.condition("CertificatesValid").getMessage().contains("URLs until"));
    cluster.await(
        "plain text has ended",
        () -> !cluster.condition("CertificatesValid").getMessage().contains("http://"));
    awaitEndOfGuessableTokens();
    year.addUser("certified", "login: Certificate");
  }

  void replaceCa() {
    Map<String, String> former = cluster.certificate("client").require().getData();
    cluster.annotate("operator.etcd.io/rotate-ca", now());
    cluster.awaitMessage("CertificatesValid", "step 1 of 3");
    cluster.awaitMessage("CertificatesValid", "step 2 of 3");
    cluster.await(
        "the CA is replaced",
        () -> !cluster.condition("CertificatesValid").getMessage().contains("step"));
    assertThat(cluster.certificate("client").require().getData()).isNotEqualTo(former);
  }

  void turnClientCertificatesOffAndOn() {
    restarting(() -> change("auth: {clientCertificates: false}"));
    restarting(() -> change("auth: {clientCertificates: true}"));
    awaitEndOfGuessableTokens();
  }

  private void awaitEndOfGuessableTokens() {
    cluster.await(
        "the members restart once more",
        () ->
            !cluster
                .statefulSet()
                .require()
                .getMetadata()
                .getAnnotations()
                .containsKey("operator.etcd.io/guessable-tokens"));
  }

  /** Also edits one Secret, and prunes another. */
  void changeUsers() {
    change("auth: {namespaces: [{name: %s, prefixes: ['']}]}".formatted(cluster.namespace()));
    TestUser mail = year.addUser("mail", "login: Password");
    mail.secret().delete();
    Yaml.patch(year.shop().secret(), "stringData: {password: chosen-by-the-owner}");
    TestUser gone = new TestUser(cluster, "gone").apply("login: Password").awaitReady();
    UserClient former = new UserClient(gone);
    gone.resource().delete();
    cluster.await("the deleted user is refused", () -> !former.mayRead("gone/key"));
  }

  void rotateSecrets() {
    cluster.annotate(EtcdCluster.ROTATE_SECRETS, now());
    cluster.awaitCondition("SecretsRotated", "False");
    cluster.await(
        "the former logins end",
        () -> !cluster.condition("SecretsRotated").getMessage().matches("Step [12] .*"));
    cluster.awaitCondition("SecretsRotated", "True");
  }

  void replaceVolumes() {
    replacing(
        TestMember::claimUid,
        () -> {
          change("storageSpec: {volumeSizeRequest: 2Gi, storageClassName: network}");
          cluster.await(
              "new claims get the new class",
              () ->
                  "network"
                      .equals(
                          cluster
                              .statefulSet()
                              .require()
                              .getSpec()
                              .getVolumeClaimTemplates()
                              .get(0)
                              .getSpec()
                              .getStorageClassName()));
          String wish = "metadata: {annotations: {operator.etcd.io/replace-volume: 'true'}}";
          cluster.members().forEach(member -> Yaml.patch(member.claim(), wish));
        });
    deleteFormerVolumes();
  }

  void runVersion(String version) {
    restarting(() -> change("version: " + version));
    cluster.await(
        "all members run " + version,
        () -> cluster.status().members.stream().allMatch(member -> version.equals(member.version)));
  }

  void changeOptions() {
    restarting(
        () ->
            change(
                "etcdOptions: [--bcrypt-cost=4, --snapshot-count=5000], compaction: {keep: 2h}, imageRegistry: gcr.io/etcd-development/etcd"));
  }

  void restart() {
    restarting(
        () ->
            change("podTemplate: {metadata: {annotations: {restartedAt: '%s'}}}".formatted(now())));
  }

  void changeSettings() {
    change(
        """
        taskPods: {metadata: {labels: {team: data}}}
        clientService: {labels: {team: data}}
        networkPolicy: {clients: [{ipBlock: {cidr: 0.0.0.0/0}}]}
        upkeep: {window: '22:00-04:00'}
        recovery: {endLeasesUpTo: 5m}
        """);
  }

  void useAnotherBucket() {
    change(year.openBucket().endpoint());
  }

  /** The former key stays in the Secret, for the backups that it has encrypted. */
  void useAnotherKey() {
    var secret = cluster.client().secrets().withName("backup-key");
    Secret former = secret.get();
    if (former != null) {
      Yaml.patch(secret, "data: {former.txt: '%s'}".formatted(former.getData().get("key.txt")));
    }
    change(
        "backup: {compression: zstd, %s}"
            .formatted(AgeKey.create().storeIn(cluster, "backup-key", "key.txt")));
  }

  void pause() {
    change("paused: true");
    cluster.await(
        "it is paused", () -> cluster.condition("Progressing").getReason().equals("Paused"));
    year.awaitLogged();
    change("paused: false");
  }

  void getKeysBack() {
    new UserClient(year.shop()).put("shop/order", "paid");
    long before = year.awaitLogged();
    cluster.member(0).etcdctl("del", "shop/order");
    new KeysOnDemand(cluster, "orders")
        .ask("prefix: shop/, revision: " + before)
        .approve()
        .await("Succeeded");
    assertThat(new UserClient(year.shop()).get("shop/order")).contains("paid");
  }

  void upgradeOperator() {
    year.upgradeOperator();
  }

  /** As GitOps does it, with a manifest that would restore a backup if the claims were gone. */
  void createAgain() {
    List<Map<String, String>> secrets = clientSecrets();
    change(
        "bootstrap: "
            + (cluster.resource().require().getSpec().bootstrap == null
                ? "{backup: {cluster: %s, emptyIfNone: true}}".formatted(cluster.name())
                : "{}"));
    EtcdCluster manifest = cluster.resource().require();
    cluster.delete();
    cluster.await(
        "its pods are gone",
        () ->
            cluster.statefulSet().get() == null
                && cluster
                    .client()
                    .pods()
                    .withLabel("app", cluster.name())
                    .list()
                    .getItems()
                    .isEmpty());
    manifest.setMetadata(new ObjectMetaBuilder().withName(cluster.name()).build());
    manifest.setStatus(null);
    cluster.client().resource(manifest).create();
    cluster.awaitHealthy();
    assertThat(clientSecrets()).as("the Secrets of its clients").isEqualTo(secrets);
  }

  private List<Map<String, String>> clientSecrets() {
    return Stream.of("-auth", "-client-tls")
        .flatMap(
            name ->
                Stream.ofNullable(cluster.client().secrets().withName(cluster.name() + name).get()))
        .map(Secret::getData)
        .toList();
  }

  void goBack() {
    long before = year.awaitLogged();
    new UserClient(year.shop()).put("shop/mistake", "made");
    RestoreOnDemand restore = new RestoreOnDemand(cluster, "back").ask("revision: " + before);
    restore.approve();
    restore.await("Succeeded");
    cluster.awaitCompleted();
    assertThat(cluster.member(0).read("shop/mistake")).isEmpty();
  }

  void deleteClaims() {
    replacing(
        TestMember::claimUid, () -> cluster.members().forEach(member -> member.claim().delete()));
    deleteFormerVolumes();
  }

  void loseMember() {
    TestMember lost = cluster.member(1);
    String id = lost.status().memberId();
    lost.destroyVolume();
    lost.pod().withGracePeriod(0).delete();
    lost.awaitReplaced(id);
  }

  void loseQuorum() {
    cluster.loseDisks(List.of(1, 2));
    cluster.awaitCompleted();
  }

  void loseAllDisks() {
    int attempts = cluster.attempts();
    cluster.loseAllDisks();
    cluster.await(
        "a rebuild begins",
        () -> {
          DiskLoss.approveDespiteNewVolumes(cluster);
          return cluster.attempts() > attempts;
        });
    cluster.awaitCompleted();
  }

  /** Returns when the former data is deleted. */
  void acknowledgeLoss() {
    cluster.acknowledgeLoss();
    cluster.awaitCondition("DataLossPossible", "False");
    cluster.await(
        "the former data is deleted",
        () ->
            cluster.members().stream()
                .allMatch(member -> member.claimAnnotation(ClaimAnnotations.KEPT).isEmpty()));
  }

  private void deleteFormerVolumes() {
    cluster.client().persistentVolumes().list().getItems().stream()
        .filter(volume -> "Released".equals(volume.getStatus().getPhase()))
        .filter(volume -> cluster.namespace().equals(volume.getSpec().getClaimRef().getNamespace()))
        .forEach(volume -> cluster.client().resource(volume).delete());
  }

  private void restarting(Runnable change) {
    replacing(TestMember::podUid, change);
  }

  /** Waits until each member has another pod or claim than before the change. */
  private void replacing(Function<TestMember, String> uid, Runnable change) {
    List<String> former = cluster.each(uid);
    change.run();
    cluster.await(
        "each member has another one",
        () -> cluster.each(uid).stream().noneMatch(former::contains));
    year.awaitReady();
  }

  private static String now() {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
