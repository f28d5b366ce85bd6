package dev.requorum.e2e.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Binaries;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hunts would pass if these faults had no effect. Scenarios prove the rest of the world. */
@Tag("assurance")
@DisplayName("A member in the local world")
class WorldFaultsTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Party CLIENT = Party.process("faults-client");
  private static final String POD =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: faults, namespace: default}
      spec:
        containers:
          - name: etcd
            image: etcd:v3.6.16
            args: ["--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://0.0.0.0:2379"]
      """;

  private final World world = World.shared();
  private final WorldPod member = world.pod("default", "faults");
  private final Resource<HasMetadata> pod = world.client().resource(POD);

  @BeforeEach
  void start() {
    pod.create();
    awaitWrites(true);
  }

  @AfterEach
  void delete() {
    pod.withGracePeriod(0).delete();
    Await.until("it ends", LIMIT, () -> member.process().isEmpty(), pod::get);
  }

  @Test
  @DisplayName("takes no writes while it is paused, held down, or cut off in one direction")
  void stops() {
    member.pause();
    takesNoWritesUntil(member::resume);
    member.hold();
    takesNoWritesUntil(member::release);
    takesNoWritesUntil(world.cutOneWay(member.party(), CLIENT));
  }

  @Test
  @DisplayName("is started again after it was killed")
  void restarts() {
    WorldProcess first = member.process().orElseThrow();
    member.kill();
    assertThat(first.isAlive()).isFalse();
    awaitWrites(true);
  }

  @Test
  @DisplayName("takes no write in time while its link is slow")
  void slowLink() {
    assumeTrue(WorldPod.canSlowLink(), "SKIPPED: the kernel or tc has no token bucket filter");
    takesNoWritesUntil(member.slowLink(32));
  }

  @Test
  @DisplayName("takes no write in time while its disk is slow")
  void slowDisk() {
    assumeTrue(WorldPod.canSlowDisk(), "SKIPPED: no strace, or it may not attach itself");
    Runnable mend = member.slowDisk(Duration.ofSeconds(3));
    awaitWrites(false);
    mend.run();
    awaitWrites(true);
  }

  private void takesNoWritesUntil(Runnable repair) {
    assertThat(writes()).isFalse();
    repair.run();
    awaitWrites(true);
  }

  private void awaitWrites(boolean accepted) {
    Await.until(
        "writes are accepted: " + accepted,
        LIMIT,
        () -> member.process().isPresent() && writes() == accepted,
        pod::get);
  }

  private boolean writes() {
    List<String> put =
        List.of(Binaries.path("etcdctl").toString(), "put", "key", "x".repeat(50_000));
    var settings =
        Map.of("ETCDCTL_ENDPOINTS", member.address() + ":2379", "ETCDCTL_COMMAND_TIMEOUT", "2s");
    return world.startProcess(CLIENT.name(), put, settings).awaitEnd(LIMIT) == 0;
  }
}
