package dev.requorum.ports.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Copy;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.InitialCluster.State;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What every {@link Workload} guarantees: looking, resizing, pods, claims and nodes. */
public abstract class WorkloadContract extends WorkloadFixture {

  /** A world that this test alone uses until it ends. */
  protected abstract WorkloadWorld world();

  @Test
  @DisplayName("A cluster is seen with StatefulSet, pods, claims and nodes. Absence is known, too")
  void wholeView() {
    givenCluster(world(), 3);
    assertThat(set().window()).isEqualTo(new OrdinalWindow(0, 3));
    assertThat(set().armed()).isFalse();
    assertThat(set().storage()).isEqualTo(Storage.CLAIM_PER_MEMBER);
    assertThat(state()).isEmpty();
    assertThat(pods())
        .hasSize(3)
        .allMatch(pod -> pod.ready() && pod.running() && pod.ip().isPresent())
        .noneMatch(pod -> pod.terminating() || pod.forceFlag() || pod.outdated())
        .map(pod -> pod.node().flatMap(view()::node).orElseThrow())
        .allMatch(node -> node.reporting() && !node.outOfService());
    assertThat(volumes()).hasSize(3).allMatch(volume -> volume.bound() && !volume.terminating());
    assertThat(volume(last).claim()).isEqualTo("etcd-data-" + last);

    cluster = world.nothing();
    assertThat(view().statefulSet()).isEqualTo(ABSENT);
    assertThat(pods()).isEmpty();
    assertThat(volumes()).isEmpty();
    assertThat(state()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(WorkloadPart.class)
  @DisplayName("A part that cannot be read is unknown, never absent, and says why")
  void blindness(WorkloadPart part) {
    givenCluster(world(), 1);
    WorkloadView view = world.blindTo(part).observe(cluster);

    assertThat(part.of(view).why().orElseThrow()).isNotBlank();
    assertThat(WorkloadPart.values())
        .filteredOn(other -> part != WorkloadPart.STATEFUL_SET || other != WorkloadPart.VOLUMES)
        .allMatch(other -> other == part || other.of(view).isKnown());
  }

  @Test
  @DisplayName("A look says which node still has the volume of a deleted claim")
  void formerVolume() {
    givenCluster(world(), 1);
    String claim = volume(first).uid();
    String node = pod(first).node().orElseThrow();
    WorkloadQuery query = WorkloadQuery.of(Set.of(claim, "unknown"), Set.of());
    world.attachVolume(cluster, first);
    assertThat(workload.observe(cluster, query).nodeOfFormerVolume(claim)).isEmpty();

    world.silence(node);
    world.deletePodAndVolume(cluster, first);
    world.settle(cluster);

    assertThat(workload.observe(cluster, query).nodeOfFormerVolume(claim)).contains(node);
    assertThat(workload.observe(cluster, query).nodeOfFormerVolume("unknown")).isEmpty();
  }

  @Test
  @DisplayName("A look has the last heartbeat of each node that it is asked for")
  void heartbeat() {
    givenCluster(world(), 1);
    String node = pod(first).node().orElseThrow();
    Instant at = Instant.parse("2026-01-31T12:00:00.25Z");
    world.renewLease(node, at);

    WorkloadView view = workload.observe(cluster, WorkloadQuery.of(Set.of(), Set.of(node, "gone")));

    assertThat(view.heartbeat(node)).contains(at);
    assertThat(view.heartbeat("gone")).isEmpty();
  }

  @Test
  @Tag("S06")
  @DisplayName("A pod that came and went between two looks is not among the unchanged ones")
  void unchangedPods() {
    givenCluster(world(), 2);
    resize(0, 1);
    world.settle(cluster);
    String never = cluster.memberName(5);
    Set<String> members = Set.of(first, last, never);
    String earlier = workload.observe(cluster).podsVersion().orElseThrow();

    resize(0, 2);
    world.settle(cluster);
    resize(0, 1);
    world.settle(cluster);
    String later = workload.observe(cluster).podsVersion().orElseThrow();

    assertThat(pods()).extracting(PodView::name).containsExactly(first);
    assertThat(workload.unchangedPods(cluster, members, earlier, later))
        .containsExactlyInAnyOrder(first, never);
    assertThat(workload.unchangedPods(cluster, members, later, later)).isEqualTo(members);
    assertThat(workload.unchangedPods(cluster, members, later, earlier)).isEmpty();
  }

  @Test
  @Tag("S06")
  @Tag("S24")
  @DisplayName(
      "A resize to one ordinal keeps that pod and all claims. A second one changes nothing")
  void resizeToOneOrdinal() {
    givenCluster(world(), 3);
    StatefulSetView seen = set();
    List<VolumeView> volumes = volumes();
    String uid = pod(last).uid();

    resize(2, 1);
    world.settle(cluster);
    assertThat(pods()).extracting(PodView::uid).containsExactly(uid);
    // A volume is detached when its pod ends.
    assertThat(volumes())
        .usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes(".*attachedTo")
        .isEqualTo(volumes);
    assertThat(set().window()).isEqualTo(OrdinalWindow.only(2));

    long generation = set().generation();
    resize(2, 1);
    assertDone(workload.resize(cluster, seen, OrdinalWindow.only(2)));
    assertThat(set().generation()).isEqualTo(generation);
  }

  @Test
  @DisplayName(
      "An act is refused on another StatefulSet or a changed spec, but not a changed status")
  void staleStatefulSet() {
    givenCluster(world(), 2);
    StatefulSetView seen = set();
    StatefulSetView former = Copy.with(seen, "uid", "of-another-uid");
    assertRefused(workload.resize(cluster, former, OrdinalWindow.only(3)));
    assertRefused(workload.disarm(cluster, former));
    assertThat(set()).isEqualTo(seen);

    world.changeStatus(cluster);
    assertDone(workload.resize(cluster, seen, OrdinalWindow.only(0)));

    StatefulSetView fresh = set();
    world.changeSpec(cluster);
    assertRefused(workload.resize(cluster, fresh, OrdinalWindow.only(1)));
    assertThat(set().window()).isEqualTo(OrdinalWindow.only(0));
  }

  @Test
  @Tag("S06")
  @DisplayName("An act that was decided before a rebuild was called off is refused, however late")
  void calledOff() {
    givenCluster(world(), 2);
    StatefulSetView seen = set();

    assertDone(workload.callOff(cluster, seen, "i-1"));
    assertThat(set().calledOff()).contains("i-1");
    assertDone(workload.callOff(cluster, seen, "i-1"));
    assertRefused(workload.resize(cluster, seen, OrdinalWindow.only(1)));
    assertRefused(workload.callOff(cluster, seen, "i-0"));
    assertThat(set().window()).isEqualTo(seen.window());
    resize(1, 1);
    assertRefused(workload.callOff(cluster, seen, "i-2"));
  }

  @Test
  @DisplayName("Only the pod that was seen is restarted, at once if its node is gone")
  void restart() {
    givenCluster(world(), 1);
    String uid = pod(first).uid();
    assertDone(workload.restartPod(cluster, cluster.memberName(7), "any"));
    assertRefused(workload.restartPod(cluster, first, "of-another-uid"));
    assertThat(pod(first).terminating()).isFalse();

    assertDone(workload.restartPod(cluster, first, uid));
    assertDone(workload.restartPod(cluster, first, uid));
    world.settle(cluster);
    PodView next = pod(first);
    assertThat(next).matches(PodView::running).doesNotReturn(uid, PodView::uid);

    world.removeNode(node(first));
    assertThat(view().isOrphaned(next)).isTrue();
    assertDone(workload.restartPod(cluster, first, next.uid()));
    assertThat(pods()).extracting(PodView::uid).doesNotContain(next.uid());
  }

  @Test
  @DisplayName(
      "Only the claim that was seen is discarded, if no pod has it and no ordinal wants it")
  void discard() {
    givenCluster(world(), 3);
    String uid = volume(last).uid();
    assertRefused(workload.discardVolume(cluster, last, uid));
    resize(0, 2);
    assertRefused(workload.discardVolume(cluster, last, uid));
    world.settle(cluster);
    assertRefused(workload.discardVolume(cluster, last, "another"));
    assertThat(volume(last)).returns(uid, VolumeView::uid).returns(false, VolumeView::terminating);

    assertDone(workload.discardVolume(cluster, last, uid));
    world.settle(cluster);
    assertThat(view().volume(last)).isEmpty();
    assertDone(workload.discardVolume(cluster, last, uid));

    world.deletePod(cluster, first);
    assertRefused(workload.discardVolume(cluster, first, volume(first).uid()));
    assertThat(volumes()).hasSize(2).noneMatch(VolumeView::terminating);
  }

  @Test
  @Tag("S24")
  @DisplayName("A claim that was deleted and created again has another uid")
  void anotherClaim() {
    givenCluster(world(), 2);
    VolumeView former = volume(first);
    VolumeView other = volume(last);
    world.deletePodAndVolume(cluster, first);
    world.settle(cluster);

    assertThat(volume(first).claim()).isEqualTo(former.claim());
    assertThat(volume(first).uid()).isNotEqualTo(former.uid());
    assertThat(volume(last)).isEqualTo(other);
  }

  @Test
  @DisplayName("A node is seen to fall silent, to be put out of service, and to be gone")
  void nodes() {
    givenCluster(world(), 1);
    String node = node(first);

    world.silence(node);
    assertThat(view().node(node)).contains(new NodeView(node, false, false));
    world.takeOutOfService(node);
    assertThat(view().node(node)).contains(new NodeView(node, false, true));
    world.removeNode(node);
    assertThat(view().nodes().isKnown()).isTrue();
    assertThat(view().node(node)).isEmpty();
  }

  @Test
  @DisplayName("A pod whose etcd crashed neither runs nor is ready, and says why and how often")
  void crashedPod() {
    givenCluster(world(), 1);
    int restarts = pod(first).restarts();
    world.crash(cluster, first, "CrashLoopBackOff");

    assertThat(pod(first)).returns(false, PodView::running).returns(false, PodView::ready);
    assertThat(pod(first).restarts()).isGreaterThan(restarts);
    assertThat(pod(first).detail()).contains("CrashLoopBackOff");
  }

  @Test
  @Tag("S06")
  @Tag("S13")
  @DisplayName("The initial cluster is read as it was written, and never written over a newer one")
  void initialCluster() {
    givenCluster(world(), 1);
    InitialCluster sealed = InitialCluster.sealed();
    var two =
        new InitialCluster(State.EXISTING, Map.of("a-0", URL, "a-1", URI.create("http://b:1")));
    for (InitialCluster content : List.of(sealed, two, two, sealed)) {
      write(content);
      assertThat(state()).contains(content);
    }

    InitialCluster other = new InitialCluster(State.NEW, Map.of("a-1", URL));
    for (var stale : List.of(Optional.<InitialCluster>empty(), Optional.of(two))) {
      assertRefused(workload.writeInitialCluster(cluster, stale, other));
      assertThat(state()).contains(sealed);
      assertDone(workload.writeInitialCluster(cluster, stale, sealed));
    }
  }

  @Test
  @DisplayName(
      "A write of the initial cluster that comes late is refused, even if the content is the same again")
  void lateInitialCluster() {
    givenCluster(world(), 1);
    InitialCluster ticket = new InitialCluster(State.EXISTING, Map.of("a-0", URL));
    write(InitialCluster.sealed());
    WorkloadView beforeTicket = view();
    write(ticket);
    write(InitialCluster.sealed());
    assertRefused(writeAsOf(beforeTicket, ticket));

    WorkloadView beforeCallOff = view();
    assertDone(workload.callOff(cluster, set(), "i-1"));
    assertRefused(writeAsOf(beforeCallOff, ticket));
    assertThat(state()).contains(InitialCluster.sealed());

    assertDone(writeAsOf(view(), ticket));
    assertThat(state()).contains(ticket);
  }

  @Test
  @DisplayName("To have the missing pods tried again voids no decision on the StatefulSet")
  void podsRetried() {
    givenCluster(world(), 1);
    StatefulSetView seen = set();

    assertDone(workload.retryPods(cluster, seen, Instant.EPOCH));

    assertThat(set()).isEqualTo(seen);
  }

  private Outcome writeAsOf(WorkloadView seen, InitialCluster content) {
    return workload.writeInitialCluster(cluster, seen.told(), content, seen.versions());
  }

  @Test
  @DisplayName("An initial cluster that was edited into garbage names nobody, and can be rewritten")
  void handEditedInitialCluster() {
    givenCluster(world(), 1);
    write(InitialCluster.sealed());
    String twice = "a=http://b:1,a=http://c:1";
    for (String text :
        List.of("", "garbage", "a-0=", "=http://a:2380", "a-0=http://a:1,,", twice)) {
      world.editInitialCluster(cluster, text);
      assertThat(state().orElseThrow().isSealed()).as(text).isFalse();
      assertThat(state().orElseThrow().members()).as(text).isEmpty();
      write(InitialCluster.sealed());
      assertThat(state()).contains(InitialCluster.sealed());
    }
  }
}
