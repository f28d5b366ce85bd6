package dev.requorum.core.sim;

import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.ServedCertificates;
import dev.requorum.ports.etcd.ServedCertificatesContract;
import java.net.URI;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;

@DisplayName("A simulated member")
class CertificatesTest extends ServedCertificatesContract {

  private final World world = Sandbox.of(1).world;
  private final Pod pod = world.member(0).pod().orElseThrow();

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
