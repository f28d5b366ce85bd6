package dev.requorum.e2e.scenario.nodes;

import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.OwnCluster;
import dev.requorum.e2e.world.Party;
import dev.requorum.fabric8.controlplane.Await;

/** Strikes nodes behind the back of Kubernetes, in the local world or in our own cluster. */
record Nodes(Site site) {
  Nodes {
    if (Site.isCluster()) {
      OwnCluster.require();
    }
  }

  /** Its processes are dead when this returns. */
  void powerOff(String node) {
    act(() -> site.world().node(node).kill(), "off", node);
  }

  void powerOn(String node) {
    act(() -> site.world().node(node).revive(), "on", node);
  }

  /** The API server no longer hears it. Its pods go on, and it still starts their containers. */
  void silence(String node) {
    act(() -> site.world().cut(Party.node(node), Party.apiServer()), "silence", node);
  }

  void hear(String node) {
    act(() -> site.world().heal(Party.node(node), Party.apiServer()), "hear", node);
  }

  /** Ends a member's process, and keeps nodes from starting it. Its pod stays in the API. */
  void hold(TestMember member) {
    act(() -> member.local().hold(), "hold", member.cluster().namespace(), member.name());
  }

  void release(TestMember member) {
    act(() -> member.local().release(), "release", member.cluster().namespace(), member.name());
  }

  /** Waits until it reports, and the controller manager has removed its taints. */
  void awaitReady(String name) {
    var node = site.client().nodes().withName(name);
    Await.until(
        name + " is ready",
        TestCluster.LIMIT,
        () -> node.isReady() && node.require().getSpec().getTaints().isEmpty(),
        node::get);
  }

  private static void act(Runnable inWorld, String... onCluster) {
    if (Site.isCluster()) {
      OwnCluster.run("node.sh", onCluster);
    } else {
      inWorld.run();
    }
  }
}
