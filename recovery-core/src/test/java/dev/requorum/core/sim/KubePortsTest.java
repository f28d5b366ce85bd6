package dev.requorum.core.sim;

import static dev.requorum.core.sim.World.ordinal;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.DiskReader;
import dev.requorum.ports.disk.ReadOrder;
import dev.requorum.ports.kubernetes.ArmingContract;
import dev.requorum.ports.kubernetes.DiskReaderContract;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.RestorationContract;
import dev.requorum.ports.kubernetes.RestorationWorld;
import dev.requorum.ports.kubernetes.VersionContract;
import dev.requorum.ports.kubernetes.VolumeReplacementContract;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadContract;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.kubernetes.WorkloadWorld;
import dev.requorum.ports.record.Backup;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;

@DisplayName("The simulated Kubernetes keeps the contracts of the ports")
class KubePortsTest {

  @Nested
  class Basics extends WorkloadContract {
    @Override
    protected WorkloadWorld world() {
      return new OneCluster();
    }
  }

  @Nested
  class Version extends VersionContract {
    @Override
    protected WorkloadWorld world() {
      return new OneCluster();
    }
  }

  @Nested
  class Arming extends ArmingContract {
    @Override
    protected WorkloadWorld world() {
      return new OneCluster();
    }
  }

  @Nested
  class Volumes extends VolumeReplacementContract {
    @Override
    protected WorkloadWorld world() {
      return new OneCluster();
    }
  }

  @Nested
  class Restores extends RestorationContract {
    @Override
    protected RestorationWorld world() {
      return new OneCluster();
    }
  }

  @Nested
  class Readings extends DiskReaderContract {
    @Override
    protected Disks disks() {
      return new OneCluster();
    }
  }

  /** A world has one cluster, which is made when it is asked for. */
  private static final class OneCluster
      implements WorkloadWorld, RestorationWorld, DiskReaderContract.Disks {

    private static final ClusterRef NOTHING = new ClusterRef("etcd", "nothing");

    private Sandbox sandbox = Sandbox.of(1);

    private ControlPlane kube() {
      return sandbox.world.kube;
    }

    private static Object unlessNothing(Interceptor.Call call) throws Throwable {
      return call.name().equals("observe") && call.arguments()[0].equals(NOTHING)
          ? new WorkloadView(
              Fact.known(Optional.empty()),
              Fact.known(List.of()),
              Fact.known(List.of()),
              Fact.known(List.of()),
              Fact.known(Optional.empty()))
          : call.proceed();
    }

    @Override
    public Workload workload() {
      return Interceptor.around(sandbox.ports(), OneCluster::unlessNothing).workload();
    }

    @Override
    public Restoration restoration() {
      return sandbox.ports().restoration();
    }

    @Override
    public DiskReader reader() {
      return sandbox.world.diskPods;
    }

    @Override
    public DiskContent finish(ClusterRef cluster, ReadOrder order) {
      sandbox.world.diskPods.second();
      sandbox.world.diskPods.second();
      return sandbox.world.diskPods.content(sandbox.world.member(order.member()).data());
    }

    @Override
    public Workload blindTo(WorkloadPart part) {
      sandbox.hide(part);
      return workload();
    }

    @Override
    public Restoration restorationBlindTo(WorkloadPart part) {
      sandbox.hide(part);
      return restoration();
    }

    @Override
    public void backUp(ClusterRef cluster, Backup backup) {
      sandbox.world.buckets.backUp(backup, sandbox.world.etcd.running.get(0));
    }

    @Override
    public void keepVolume(ClusterRef cluster, String member) {
      sandbox.world.member(member).keepVolume();
    }

    @Override
    public OptionalInt sessions() {
      return OptionalInt.of(RestorePod.SESSIONS);
    }

    @Override
    public boolean discardsEmptyVolumes() {

      return true;
    }

    /** The simulated kubelet has done so. */
    @Override
    public void attachVolume(ClusterRef cluster, String member) {}

    @Override
    public void renewLease(String node, Instant at) {
      kube().machine(node).orElseThrow().heartbeat = at;
    }

    @Override
    public void release(String persistentVolume) {}

    @Override
    public void deleteVolume(String persistentVolume) {
      kube().everyClaim.values().removeIf(claim -> claim.volume.name.equals(persistentVolume));
    }

    @Override
    public boolean rehearsesRestores() {
      return true;
    }

    @Override
    public String refusePods(ClusterRef cluster) {
      kube().refusesPods = true;
      return ControlPlane.REFUSAL;
    }

    @Override
    public WorkloadWorld workloads() {
      return this;
    }

    @Override
    public ClusterRef cluster(int size) {
      sandbox = new Sandbox(size, 1, Volume.Kind.NETWORK);
      kube().initialCluster = Optional.empty();
      return Sandbox.CLUSTER;
    }

    @Override
    public ClusterRef nothing() {
      return NOTHING;
    }

    @Override
    public void settle(ClusterRef cluster) {
      IntStream.range(0, 6).forEach(second -> sandbox.tick());
    }

    @Override
    public void changeSpec(ClusterRef cluster) {
      kube().generation++;
    }

    @Override
    public void changeStatus(ClusterRef cluster) {
      sandbox.write();
    }

    @Override
    public void deletePod(ClusterRef cluster, String pod) {
      sandbox.deletePodByForce(ordinal(pod));
    }

    @Override
    public void deletePodAndVolume(ClusterRef cluster, String member) {
      sandbox.loseVolume(ordinal(member));
    }

    @Override
    public void deleteClaim(ClusterRef cluster, String member) {
      doomVolume(cluster, member);
    }

    @Override
    public void doomVolume(ClusterRef cluster, String member) {
      kube().claims.get(member).terminating = true;
    }

    @Override
    public void bindVolumeToNode(ClusterRef cluster, String member) {
      replaceVolume(member, Volume.Kind.LOCAL);
    }

    @Override
    public void bindVolumeToZone(ClusterRef cluster, String member) {
      machineOf(member).zone = ordinal(member) + 100;
      replaceVolume(member, Volume.Kind.ZONAL);
    }

    @Override
    public void askForAnotherVolume(ClusterRef cluster, String member) {
      sandbox.world.member(member).rejectVolume();
    }

    private void replaceVolume(String member, Volume.Kind kind) {
      Claim claim = kube().claims.get(member);
      claim.volume = new Volume(kind, claim.uid);
      claim.volume.provision(machineOf(member));
    }

    private Machine machineOf(String member) {
      return machine(kube().pod(member).orElseThrow().node.orElseThrow());
    }

    @Override
    public boolean keeps(String persistentVolume) {
      return kube().everyClaim.values().stream()
          .anyMatch(claim -> claim.volume.name.equals(persistentVolume) && claim.volume.kept);
    }

    @Override
    public void crash(ClusterRef cluster, String pod, String reason) {
      sandbox.breakProcess(ordinal(pod));
      settle(cluster);
    }

    @Override
    public void run(ClusterRef cluster) {
      sandbox.tick();
    }

    @Override
    public void succeed(ClusterRef cluster) {
      sandbox.tick();
    }

    @Override
    public void fail(ClusterRef cluster, String words) {
      kube().restore.orElseThrow().end(Optional.of(words));
    }

    private Machine machine(String node) {
      return kube().machines.stream()
          .filter(one -> one.node.equals(node))
          .findFirst()
          .orElseThrow();
    }

    @Override
    public void removeNode(String node) {
      sandbox.deleteNode(machine(node).place);
    }

    @Override
    public void addNode(String node) {
      sandbox.reconnectOrAddNode(machine(node).place);
    }

    @Override
    public void addNodeInZoneOf(String node) {
      machine(node).node += "-next";
      addNode(node + "-next");
    }

    @Override
    public void silence(String node) {
      sandbox.cutOff(machine(node).place);
    }

    @Override
    public void takeOutOfService(String node) {
      machine(node).outOfService = true;
    }

    @Override
    public void editInitialCluster(ClusterRef cluster, String members) {
      kube().initialCluster =
          Optional.of(new InitialCluster(InitialCluster.State.EXISTING, Map.of()));
    }

    @Override
    public Object restOfSpec(ClusterRef cluster) {
      return kube().template.number();
    }
  }
}
