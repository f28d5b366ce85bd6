package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.ServedCertificates;
import dev.requorum.ports.etcd.ServedCertificatesContract;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A simulated member")
class CertificatesTest extends ServedCertificatesContract {

  private final World world = Sandbox.of(1).world;
  private final Pod pod = world.member(0).pod().orElseThrow();

  @Test
  @DisplayName("is restarted once when its Secrets are made anew, and then trusts their CA")
  void secretsDeleted() {
    Sandbox three = Sandbox.of(3);
    World of = three.world;
    of.kube.serveOverTls();
    of.running().forEach(one -> one.pod.delete());
    IntStream.range(0, 60).forEach(second -> three.tick());
    List<String> before = of.running().map(one -> one.pod.uid).toList();

    of.certificates.delete();
    for (int turn = 0; turn < 60; turn++) {
      of.certificates.repair(three.ports().workload(), of.operator(0), of.now());
      three.tick();
    }
    assertThat(of.running().toList())
        .hasSize(3)
        .allMatch(one -> of.certificates.acceptsOperator(one) && !before.contains(one.pod.uid));
    assertThat(three.acts())
        .containsExactlyInAnyOrder("Restart demo-0", "Restart demo-1", "Restart demo-2");
  }

  @Override
  protected ServedCertificates served() {
    return world.certificates;
  }

  @Override
  protected MemberEndpoint member() {
    return new MemberEndpoint(pod.name, URI.create("https://" + pod.ip + ":2379"));
  }

  @Override
  protected MemberEndpoint absentMember() {
    return new MemberEndpoint("demo-1", URI.create("https://192.0.2.1:2379"));
  }

  @Override
  protected String renew() {
    pod.files = Optional.of(new Certificates.Mounted(Set.of(0, 1), 1));
    return "1";
  }
}
