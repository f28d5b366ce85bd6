package dev.requorum.resources.certificates;

import static dev.requorum.ports.etcd.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.fabric8.controlplane.Daemon;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.JetcdMemberProbe;
import dev.requorum.jetcd.PresentedCertificates;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.ProbeLimits;
import dev.requorum.ports.etcd.ServedCertificates;
import dev.requorum.ports.etcd.ServedCertificatesContract;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.ClusterApi;
import dev.requorum.resources.validation.SampleClusters;
import dev.requorum.resources.validation.TlsAsked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A real etcd with the certificates that the operator makes")
@SuppressWarnings("TimeInStaticInitializer") // the CAs are valid for years
class EtcdOverTlsTest extends ServedCertificatesContract {

  private static final ClusterRef DEMO = new ClusterRef("test", "demo");
  private static final KeyedCertificate CA = KeyedCertificate.newCa("demo", Instant.now());
  private static final KeyedCertificate OTHER_CA = KeyedCertificate.newCa("other", Instant.now());

  @AutoClose private static Daemon etcd;
  private static Path directory;
  private static URI clientUrl;
  private static URI peerUrl;

  @BeforeAll
  static void start() throws IOException {
    try (ServerSocket client = listen();
        ServerSocket peer = listen()) {
      clientUrl = url(client);
      peerUrl = url(peer);
    }
    directory = Files.createTempDirectory("requorum-tls");
    write(CertificateUse.SERVER, Instant.now());
    write(CertificateUse.PEER, Instant.now());
    String options =
        """
        --data-dir=%1$s/data --unsafe-no-fsync --initial-cluster=default=%3$s
        --listen-client-urls=%2$s --advertise-client-urls=%2$s --client-cert-auth
        --listen-peer-urls=%3$s --initial-advertise-peer-urls=%3$s --peer-client-cert-auth
        --cert-file=%1$s/SERVER --key-file=%1$s/SERVER --trusted-ca-file=%1$s/CA
        --peer-cert-file=%1$s/PEER --peer-key-file=%1$s/PEER --peer-trusted-ca-file=%1$s/CA
        """
            .formatted(directory, clientUrl, peerUrl);
    etcd = new Daemon(Binaries.path("etcd-3.6.16"), directory, List.of(options.split("\\s")));
    eventually(
        "etcd answers",
        Duration.ofMinutes(1),
        etcd::lastWords,
        log -> ask(CA, DEMO, clientUrl).status().isKnown());
  }

  @Test
  @DisplayName("is unknown to a client of another CA, and under the name of another cluster")
  void strangers() {
    assertThat(ask(OTHER_CA, DEMO, clientUrl).status().value()).isEmpty();
    assertThat(ask(CA, new ClusterRef("test", "other"), clientUrl).tlsFailure()).isPresent();
  }

  @Test
  @DisplayName("names its cluster at its peer port while it serves no clients")
  void peerPort() throws IOException {
    try (ServerSocket mute = listen()) {
      assertThat(ask(CA, DEMO, url(mute)).peersOnly()).isPresent();
      assertThat(ask(OTHER_CA, DEMO, url(mute)).peersOnly()).isEmpty();
      assertThat(ask(CA, new ClusterRef("test", "other"), url(mute)).tlsFailure()).isPresent();
    }
  }

  @Test
  @DisplayName("cannot be asked once its certificate has expired, and takes a new one at once")
  void expired() throws IOException {
    write(CertificateUse.SERVER, Instant.now().minus(Duration.ofDays(366)));
    assertThat(ask(CA, DEMO, clientUrl).status().why().orElseThrow())
        .endsWith("its certificate has expired");

    write(CertificateUse.SERVER, Instant.now());
    assertThat(ask(CA, DEMO, clientUrl).status().why()).isEmpty();
  }

  @Test
  @DisplayName(
      "shows at both ports whether it shares a CA with a client. An expired certificate shows nothing")
  void sharesCa() throws IOException {
    Instant now = Instant.now();
    TlsIdentity own = issue(CA, CertificateUse.PEER, now);
    var trustsAnother = new TlsIdentity(own.certificate(), own.key(), OTHER_CA.pem().certificate());
    for (URI url : List.of(clientUrl, peerUrl)) {
      assertThat(sharesCa(own, url)).contains(true);
      assertThat(sharesCa(issue(OTHER_CA, CertificateUse.PEER, now), url)).contains(false);
      assertThat(sharesCa(trustsAnother, url)).contains(false);
      assertThat(sharesCa(issue(CA, CertificateUse.PEER, now.minus(Duration.ofDays(366))), url))
          .isEmpty();
    }
    assertThat(sharesCa(own, absentMember().clientUrl())).isEmpty();
    write(CertificateUse.SERVER, now.minus(Duration.ofDays(366)));
    Optional<Boolean> expired = sharesCa(issue(CA, CertificateUse.PEER, now), clientUrl);
    write(CertificateUse.SERVER, now);
    assertThat(expired).isEmpty();
  }

  private Optional<Boolean> sharesCa(TlsIdentity identity, URI url) {
    return new PresentedCertificates(any -> Optional.of(identity)).sharesCa(member(), url).value();
  }

  @Override
  protected ServedCertificates served() {
    Optional<TlsIdentity> identity = Optional.of(issue(CA, CertificateUse.OPERATOR, Instant.now()));
    return new PresentedCertificates(any -> identity);
  }

  @Override
  protected MemberEndpoint member() {
    return new MemberEndpoint("demo-0", clientUrl, Optional.of(peerUrl), Optional.of(DEMO));
  }

  @Override
  protected MemberEndpoint absentMember() {
    try (ServerSocket closed = listen()) {
      return new MemberEndpoint("demo-1", url(closed), Optional.empty(), Optional.of(DEMO));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected String renew() {
    return assertDoesNotThrow(() -> write(CertificateUse.SERVER, Instant.now()));
  }

  private static MemberAnswer ask(KeyedCertificate signer, ClusterRef cluster, URI client) {
    var member = new MemberEndpoint("demo-0", client, Optional.of(peerUrl), Optional.of(cluster));
    ProbeLimits limits = new ProbeLimits(Duration.ofSeconds(2), Duration.ofSeconds(2));
    Optional<TlsIdentity> identity =
        Optional.of(issue(signer, CertificateUse.OPERATOR, Instant.now()));
    try (EtcdChannels channels = new EtcdChannels(any -> identity)) {
      return new JetcdMemberProbe(channels).probe(List.of(member), limits).answers().get("demo-0");
    }
  }

  private static TlsIdentity issue(KeyedCertificate signer, CertificateUse use, Instant at) {
    EtcdCluster cluster = SampleClusters.cluster("tls: {}");
    TlsAsked asked = TlsAsked.by(cluster).orElseThrow();
    TlsRound round =
        new TlsRound(new ClusterApi(null, cluster), asked, "cluster.local", true, at, null);
    TlsIdentity pem = signer.issue(CertificateProfile.of(use, round), at).pem();
    return new TlsIdentity(pem.certificate(), pem.key(), CA.pem().certificate());
  }

  private static String write(CertificateUse use, Instant at) throws IOException {
    TlsIdentity pem = issue(CA, use, at);
    Files.writeString(directory.resolve(use.name()), pem.certificate() + pem.key());
    Files.writeString(directory.resolve("CA"), pem.trusted());
    return pem.certificate();
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
  }

  private static URI url(ServerSocket socket) {
    return URI.create("https://127.0.0.1:" + socket.getLocalPort());
  }
}
