package dev.requorum.programs.ship;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.programs.log.LoneEtcd;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.StatusRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The log of a real cluster of two")
class FollowedMemberTest {
  @Test
  @DisplayName("follows the member that does not lead, also after the leader has changed")
  void follower(@TempDir Path scratch) throws Exception {
    Map<String, URI> peers = Map.of("a", LoneEtcd.freeUrl(), "b", LoneEtcd.freeUrl());
    FutureTask<LoneEtcd> starting = new FutureTask<>(() -> start("b", peers, scratch));
    new Thread(starting).start();
    try (LoggedEtcd log = new LoggedEtcd(start("a", peers, scratch), scratch);
        LoneEtcd other = starting.get()) {
      boolean otherLeads = new MemberRevisions(other.channels, other.endpoint).standing().leads();
      LoneEtcd leader = otherLeads ? other : log.etcd;
      LoneEtcd follower = otherLeads ? log.etcd : other;
      log.ship(log.backUp(), List.of(leader.endpoint.clientUrl(), follower.endpoint.clientUrl()));
      log.put("before", 1, log.grant(600));
      log.awaitComplete();
      assertThat(leader.watches()).isZero();

      long id =
          MaintenanceGrpc.newBlockingStub(follower.channel)
              .status(StatusRequest.getDefaultInstance())
              .getHeader()
              .getMemberId();
      MaintenanceGrpc.newBlockingStub(leader.channel)
          .moveLeader(MoveLeaderRequest.newBuilder().setTargetID(id).build());

      log.await("it has moved", () -> leader.watchers() == 1 && follower.watchers() == 0);
      log.put("after", 1, 0);
      log.assertReplayed(log.awaitStored());
    }
  }

  private static LoneEtcd start(String name, Map<String, URI> peers, Path scratch)
      throws IOException {
    return new LoneEtcd(
        "3.6.16",
        scratch.resolve(name),
        "--name=" + name,
        "--listen-peer-urls=" + peers.get(name),
        "--initial-advertise-peer-urls=" + peers.get(name),
        "--initial-cluster=a=%s,b=%s".formatted(peers.get("a"), peers.get("b")));
  }
}
