package dev.requorum.fabric8.controlplane;

import static dev.requorum.fabric8.controlplane.Kubectl.patch;

import dev.requorum.fabric8.BackupSource;
import dev.requorum.fabric8.Fabric8DiskReader;
import dev.requorum.fabric8.Fabric8Restoration;
import dev.requorum.fabric8.task.ReadingPod;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.DiskReader;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.ports.disk.ReadOrder;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.DiskReaderContract;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.RestorationWorld;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.kubernetes.WorkloadWorld;
import dev.requorum.ports.record.Backup;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The world of the restoration's contract on a real control plane. */
public final class ControlPlaneRestorationWorld
    implements RestorationWorld, BackupSource, DiskReaderContract.Disks {

  /** The operator's image. */
  public static final String OPERATOR = "requorum/operator:test";

  private final ControlPlane plane = ControlPlane.shared();
  private final ControlPlaneWorld workloads = new ControlPlaneWorld();
  private Optional<Backup> newest = Optional.empty();

  @Override
  public Optional<Backup> newest(ClusterRef cluster) {
    return newest;
  }

  @Override
  public PodSpec fetching(ClusterRef cluster, String backup, PodSpec pod) {
    return pod;
  }

  @Override
  public Restoration restoration() {
    return new Fabric8Restoration(plane.operator(), OPERATOR, this);
  }

  @Override
  public Restoration restorationBlindTo(WorkloadPart part) {
    String resource = part == WorkloadPart.VOLUMES ? "persistentvolumes" : "pods";
    return new Fabric8Restoration(plane.operatorWithout(resource), OPERATOR, this);
  }

  @Override
  public void backUp(ClusterRef cluster, Backup backup) {
    newest = Optional.of(backup);
  }

  @Override
  public OptionalInt sessions() {
    return OptionalInt.of(3);
  }

  @Override
  public boolean rehearsesRestores() {
    return true;
  }

  @Override
  public boolean discardsEmptyVolumes() {
    return true;
  }

  @Override
  public void keepVolume(ClusterRef cluster, String member) {
    patch(new Kubectl(cluster).volumeOf(member), "spec: {persistentVolumeReclaimPolicy: Retain}");
  }

  @Override
  public void release(String volume) {
    patch(Kubectl.volume(volume), "spec: {claimRef: null}");
  }

  @Override
  public void deleteVolume(String volume) {
    patch(Kubectl.volume(volume), "metadata: {finalizers: null}");
    Kubectl.volume(volume).delete();
  }

  @Override
  public WorkloadWorld workloads() {
    return workloads;
  }

  @Override
  public String refusePods(ClusterRef cluster) {
    Kubectl kubectl = new Kubectl(cluster);
    var quota = kubectl.draft(ResourceQuota.class, "team", "spec: {hard: {limits.cpu: 100}}");
    quota.create();
    patch(quota, "status: {hard: {limits.cpu: 100}, used: {limits.cpu: 0}}");
    var pod = kubectl.draft(Pod.class, "any", "spec: {containers: [{name: any, image: any}]}");
    Kubectl.awaitRefusal(pod, "must specify limits.cpu");
    return "must specify limits.cpu";
  }

  @Override
  public void run(ClusterRef cluster) {
    report(cluster, "Running", "running: {}");
  }

  @Override
  public void succeed(ClusterRef cluster) {
    report(
        cluster,
        "Succeeded",
        "terminated: {exitCode: 0, message: '%d'}".formatted(sessions().orElseThrow()));
  }

  @Override
  public void fail(ClusterRef cluster, String words) {
    String log = Serialization.asJson("{\"level\":\"info\"}\nError: " + words + "\n");
    report(cluster, "Failed", "terminated: {exitCode: 1, message: " + log + "}");
  }

  @Override
  public void doomVolume(ClusterRef cluster, String member) {
    plane.pauseControllers();
    new Kubectl(cluster).claim(member).delete();
  }

  @Override
  public DiskReader reader() {
    return new Fabric8DiskReader(plane.operator(), OPERATOR);
  }

  @Override
  public DiskContent finish(ClusterRef cluster, ReadOrder order) {
    MemberId member = new MemberId(-2);
    DiskContent found =
        new DiskContent(
            Optional.of(new DiskContent.Owner(new ClusterId(-1), member)),
            Optional.of(new DiskContent.Log(new LogPosition(3, 50), false)),
            Optional.of(new DiskContent.Database(new LogPosition(3, 48), 40, List.of(member))),
            "",
            new DiskContent.Space(1L << 33, 1L << 32));
    String state =
        "terminated: {exitCode: 0, message: " + Serialization.asJson(TaskJson.write(found)) + "}";
    new Kubelets(new Kubectl(cluster))
        .report(ReadingPod.name(order.member(), order.stamp()), "Succeeded", state);
    return found;
  }

  private static void report(ClusterRef cluster, String phase, String state) {
    new Kubelets(new Kubectl(cluster)).report(cluster.name() + "-restore", phase, state);
  }
}
