package dev.requorum.ports.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** The cluster of one test of a Kubernetes contract, and the ways to look at it and change it. */
abstract class WorkloadFixture {

  static final Fact<?> ABSENT = Fact.known(Optional.empty());
  static final URI URL = URI.create("http://m:2380");

  WorkloadWorld world;
  Workload workload;
  ClusterRef cluster;

  /** The names of the members with the lowest and the highest ordinal. */
  String first;

  String last;

  void givenCluster(WorkloadWorld in, int size) {
    world = in;
    cluster = world.cluster(size);
    workload = world.workload();
    first = cluster.memberName(0);
    last = cluster.memberName(size - 1);
  }

  /** Without the version of the pods, which a write to any object of Kubernetes can change. */
  WorkloadView view() {
    return workload.observe(cluster).withPodsVersion(Optional.empty());
  }

  StatefulSetView set() {
    return view().statefulSet().value().orElseThrow().orElseThrow();
  }

  List<PodView> pods() {
    return view().pods().value().orElseThrow();
  }

  PodView pod(String member) {
    return view().pod(member).orElseThrow();
  }

  String node(String member) {
    return pod(member).node().orElseThrow();
  }

  List<VolumeView> volumes() {
    return view().volumes().value().orElseThrow();
  }

  VolumeView volume(String member) {
    return view().volume(member).orElseThrow();
  }

  Optional<InitialCluster> state() {
    return view().initialCluster().value().orElseThrow();
  }

  void write(InitialCluster content) {
    assertDone(workload.writeInitialCluster(cluster, state(), content));
  }

  void resize(int start, int replicas) {
    assertDone(workload.resize(cluster, set(), new OrdinalWindow(start, replicas)));
  }

  void stopAll() {
    resize(cluster.ordinalOf(last).orElseThrow(), 0);
    world.settle(cluster);
  }

  static void assertDone(Outcome outcome) {
    assertThat(outcome).isEqualTo(Outcome.done());
  }

  static void assertRefused(Outcome outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Refused.class);
  }
}
