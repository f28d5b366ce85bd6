package dev.requorum.jetcd;

import static dev.requorum.ports.etcd.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberEndpoint;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A member that gives no status")
class PeersOnlyTest {

  /** An empty SETTINGS frame, with which each HTTP/2 server begins. */
  private static final String GREETING = "\0\0\0\4\0\0\0\0\0";

  private static final String NAMED = "HTTP/1.1 200 OK\r\nX-Etcd-Cluster-Id: 10a5\r\n\r\n[]";

  @AutoClose private final FakeMembers ports = new FakeMembers();
  @AutoClose private final EtcdChannels channels = new EtcdChannels();

  @Test
  @DisplayName("names its cluster at its peer port, and is connected if it greets after that look")
  void mute() throws IOException {
    ServerSocket client = ports.listen();
    MemberLook look = look(FakeMembers.url(client), ports.saying(NAMED), LocalCluster.WAIT_MAX);
    assertThat(look.servesPeersOnly()).succeedsWithin(LocalCluster.WAIT_MAX);
    assertThat(look.answer().peersOnly()).contains(ClusterId.parse("10a5"));
    look.close();

    MemberChannel next = channels.open(look.answer().endpoint());
    ports.say(client, GREETING);
    eventually("it is connected", LocalCluster.WAIT_MAX, next::isServed, served -> served);
  }

  @Test
  @DisplayName("but greets clients is only slow, and is waited for beside a quorum")
  void slow() throws IOException {
    MemberLook look = look(ports.saying(GREETING), ports.saying(NAMED), Duration.ofSeconds(2));
    look.answered().join();

    assertThat(look.answer().peersOnly()).isEmpty();
    assertThat(look.servesPeersOnly()).isNotDone();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "HTTP/1.1 404 Not Found\r\nX-Etcd-Cluster-Id: 10a5\r\n\r\n",
        "HTTP/1.1 200 OK\r\nX-Etcd-Cluster-Id: mine\r\n\r\n",
        "HTTP/1.1 200 OK\r\nContent-Length: 25\r\n\r\nX-Etcd-Cluster-Id: 10a5\r\n",
      })
  @DisplayName("names no cluster by any other answer at its peer port")
  void anythingElse(String answer) throws IOException {
    assertThat(named(ports.saying(answer))).isEmpty();
  }

  @Test
  @DisplayName("is not asked at a peer port whose address would have to be looked up")
  void names() throws IOException {
    assertThat(named(URI.create("http://localhost:" + ports.saying(NAMED).getPort()))).isEmpty();
  }

  private Optional<ClusterId> named(URI peer) {
    MemberEndpoint member = new MemberEndpoint("m0", peer, Optional.of(peer));
    return channels.askPeerPort(member, TimeLimit.of(Duration.ofSeconds(1))).join().cluster();
  }

  private MemberLook look(URI client, URI peer, Duration time) {
    MemberEndpoint member = new MemberEndpoint("m0", client, Optional.of(peer));
    return new MemberLook(member, TimeLimit.of(time), TimeLimit.of(time)).askAll(channels);
  }
}
