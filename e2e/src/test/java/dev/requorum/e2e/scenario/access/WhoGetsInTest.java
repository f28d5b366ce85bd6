package dev.requorum.e2e.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import dev.requorum.e2e.application.UserClient;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.e2e.stage.CertManager;
import dev.requorum.e2e.stage.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("A03")
@Tag(Scenario.ASSURANCE)
@DisplayName("The table of who gets in, in docs/security.md,")
class WhoGetsInTest extends Scenario {
  private static final String HEAD =
      "| The cluster has | A client has | gRPC | HTTP gateway | Peer port | Metrics |\n|---|---|---|---|---|---|\n";
  private static final String BUNDLE =
      "tls: {provider: auto, providerCfg: {autoCfg: {caBundleSecret: company}}}";
  private static final String ISSUER =
      "tls: {provider: cert-manager, providerCfg: {certManagerCfg: {issuerKind: Issuer, issuerName: company}}}";

  private final OtherCa company = new OtherCa("company");
  private final OtherCa strangers = new OtherCa("strangers");

  /** One cluster, and its rows. */
  private final class Mode {
    private final String words;
    private final TestCluster its;
    private final Credentials credentials;
    private final StringBuilder rows = new StringBuilder();

    Mode(String words, String name, String... fields) {
      this.words = words;
      this.its = another(name);
      this.credentials = new Credentials(its);
      its.create(ObjectArrays.concat("size: 1, etcdOptions: [--bcrypt-cost=4]", fields));
    }

    Mode row(String credential, Map<String, String> files) {
      String cells = String.join(" | ", new Visitor(its, files).visit());
      rows.append(
          "| %s | %s | %s |\n"
              .formatted(rows.isEmpty() ? words : "", credential, cells)
              .replace("|  |", "| |"));
      return this;
    }

    Mode ready() {
      its.awaitCondition("Ready", "True");
      return row("nothing", Map.of());
    }

    Mode certificates(String of) {
      return row("`<name>-client-tls`", credentials.sharedCertificate())
          .row(
              "a certificate of %s, without a common name".formatted(of),
              company.client("O=company"))
          .row("the same, with a name that is no user", company.client("CN=web"))
          .row("the same, with the name `requorum`", company.client("CN=requorum"))
          .row("a certificate of any other CA", strangers.client("CN=requorum"));
    }

    TestUser user(String name, String login) {
      return new TestUser(its, its.name() + "-" + name)
          .apply("login: %s, access: [{prefix: shop/, permission: Read}]".formatted(login))
          .awaitReady();
    }

    Map<String, String> deletedUser(String login) {
      TestUser user = user("deleted", login);
      Map<String, String> files = user.files();
      user.resource().delete();
      its.await("the user is removed", () -> !credentials.client(files).mayRead("shop/key"));
      return files;
    }

    Mode users() {
      TestUser user = user("user", "Password");
      Map<String, String> former = user.files();
      user.secret().delete();
      Yaml.patch(user.resource(), "metadata: {annotations: {again: '1'}}");
      its.await("it has a new login", () -> new UserClient(user).mayRead("shop/key"));
      row("the Secret of an EtcdUser", user.files());
      row("its former Secret, after a [new login](users.md#get-a-new-login)", former);
      if (former.containsKey("tls.crt")) {
        row("only the certificate in that", Credentials.only(former, "tls.crt", "tls.key"));
      }
      return row("the Secret of a deleted EtcdUser", deletedUser("Password"))
          .row("only the password in `<name>-auth`", credentials.administrator())
          .row(
              "a token signed with the key in `<name>-auth`",
              credentials.tokenOf(credentials.tokenKey()));
    }

    /** One row stands for all that was in the Secrets, so they must all get equally far. */
    Mode rotated() {
      List<Map<String, String>> former =
          new ArrayList<>(List.of(user("user", "Password").files(), credentials.administrator()));
      String formerKey = credentials.tokenKey();
      if (credentials.hasTls()) {
        former.addAll(List.of(credentials.sharedCertificate(), credentials.secret("-peer-tls")));
      }
      credentials.rotate();
      credentials.awaitRotated();
      former.add(credentials.tokenOf(formerKey));
      assertThat(former.stream().map(files -> new Visitor(its, files).visit()).distinct())
          .hasSize(1);
      return row(
          "any of the cluster's former Secrets, after a [rotation](#after-a-leak)", former.get(0));
    }

    Mode turnedOff() {
      its.awaitCondition("Ready", "True");
      Map<String, String> deleted = deletedUser("Certificate");
      its.change("auth: {enabled: false}");
      its.awaitMessage("AuthenticationOn", "also with that of a deleted user");
      its.await(
          "the member has its gateway",
          () ->
              its.isHealthy()
                  && !its.member(0).container().getArgs().contains("--enable-grpc-gateway=false"));
      return ready().row("the Secret of a deleted EtcdUser", deleted);
    }
  }

  @BeforeEach
  void otherCas() {
    CertManager.require(site);
    useOperator(Map.of("CA_OVERLAP", "1s"));
    client.resource(company.secret("company")).create();
    apply(
        "---\n{apiVersion: cert-manager.io/v1, kind: Issuer, metadata: {name: company}, spec: {ca: {secretName: company}}}");
  }

  @Test
  @DisplayName("is what etcd 3.6 does")
  void newer() throws IOException {
    assertAsOnThePage("version: " + TestCluster.VERSION);
  }

  @Test
  @DisplayName("is what etcd 3.5 does")
  void older() throws IOException {
    assertAsOnThePage("version: 3.5.36");
  }

  private void assertAsOnThePage(String version) throws IOException {
    Mode plain = new Mode("neither `tls` nor `auth`", "plain", version);
    Mode auth = new Mode("`auth`", "auth", version, "auth: {}");
    Mode tls = new Mode("`tls`", "tls", version, BUNDLE);
    Mode both = new Mode("`tls` and `auth`", "both", version, BUNDLE, "auth: {}");
    Mode passwords =
        new Mode(
            "`tls`, and `auth` with `clientCertificates: false`",
            "passwords",
            version,
            BUNDLE,
            "auth: {clientCertificates: false}");
    Mode off =
        new Mode(
            "`tls`, and `auth` with `enabled: false`", "turned-off", version, BUNDLE, "auth: {}");
    Mode issued = new Mode("`tls` from a shared issuer", "issued", version, ISSUER);
    Mode issuedAuth = new Mode("the same, and `auth`", "issued-auth", version, ISSUER, "auth: {}");
    String bundle = "`caBundleSecret`";

    List<Supplier<Mode>> visits =
        List.of(
            plain::ready,
            () -> auth.ready().users().rotated(),
            () -> tls.ready().certificates(bundle),
            () -> both.ready().certificates(bundle).users().rotated(),
            () -> passwords.ready().certificates(bundle).users().rotated(),
            off::turnedOff,
            () -> issued.ready().certificates("the issuer"),
            () -> issuedAuth.ready().certificates("the issuer"));
    List<CompletableFuture<Mode>> running =
        visits.stream()
            .map(visit -> CompletableFuture.supplyAsync(visit, task -> new Thread(task).start()))
            .toList();
    String table =
        HEAD + running.stream().map(mode -> mode.join().rows).collect(Collectors.joining());

    Path made = Files.writeString(Path.of("target", "who-gets-in.md"), table);
    String page = Files.readString(Path.of("..", "docs", "security.md"));
    assertThat(page.substring(Math.max(0, page.indexOf(HEAD))).split("(?<=\n)\n", 2)[0])
        .as("the page, compared with e2e/%s", made)
        .isEqualTo(table);
  }
}
