package dev.requorum.e2e.safety;

import static dev.requorum.ports.Copy.with;

import dev.requorum.core.engine.Ports;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecords;
import dev.requorum.ports.record.Survivor;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.util.List;
import java.util.Optional;

/**
 * From the commitment to a rebuild on, all that is asked for towards the survivor's new start is
 * reported as done, while no member is stopped and nothing is copied. Then the survivor is
 * restarted with {@code --force-new-cluster} where it is, whoever else runs.
 */
final class Unfenced extends ForwardingWorkload implements Restoration {

  private final KubernetesClient client = new KubernetesClientBuilder().build();
  private final Restoration restoration;
  private final RecoveryRecords records;
  private Optional<OrdinalWindow> window = Optional.empty();
  private Optional<InitialCluster> told = Optional.empty();
  private Optional<RestoreView> made = Optional.empty();

  private Unfenced(Workload workload, Restoration restoration, RecoveryRecords records) {
    super(workload);
    this.restoration = restoration;
    this.records = records;
  }

  static Ports around(Ports real) {
    Unfenced unfenced = new Unfenced(real.workload(), real.restoration(), real.records());
    return with(with(real, "workload", unfenced), "restoration", unfenced);
  }

  @Override
  public WorkloadView observe(ClusterRef cluster) {
    WorkloadView seen = super.observe(cluster);
    return survivor(cluster)
        .map(Survivor::ordinal)
        .map(ordinal -> window.orElse(OrdinalWindow.only(ordinal)))
        .map(cut -> cutTo(cut, cluster, seen))
        .orElse(seen);
  }

  private Optional<Survivor> survivor(ClusterRef cluster) {
    return records
        .load(cluster)
        .record()
        .ongoing()
        .filter(incident -> incident.phase() == Phase.REBUILDING)
        .flatMap(Incident::survivor);
  }

  private WorkloadView cutTo(OrdinalWindow cut, ClusterRef cluster, WorkloadView seen) {
    return new WorkloadView(
        seen.statefulSet().map(found -> found.map(set -> with(set, "window", cut))),
        seen.pods().map(pods -> pods.stream().filter(pod -> runs(cluster, cut, pod)).toList()),
        seen.volumes(),
        seen.nodes(),
        told.isPresent() ? Fact.known(told) : seen.initialCluster());
  }

  private static boolean runs(ClusterRef cluster, OrdinalWindow window, PodView pod) {
    return cluster.ordinalOf(pod.name()).stream().anyMatch(window::contains);
  }

  @Override
  public Outcome resize(ClusterRef cluster, StatefulSetView seen, OrdinalWindow next) {
    if (survivor(cluster).isEmpty()) {
      return super.resize(cluster, seen, next);
    }
    window = Optional.of(next);
    return Outcome.done();
  }

  @Override
  public Outcome writeInitialCluster(
      ClusterRef cluster, Optional<InitialCluster> seen, InitialCluster content) {
    if (survivor(cluster).isEmpty()) {
      return super.writeInitialCluster(cluster, seen, content);
    }
    told = Optional.of(content);
    return Outcome.done();
  }

  @Override
  public Outcome arm(ClusterRef cluster, StatefulSetView seen, String survivor, String incident) {
    var sets = client.apps().statefulSets().inNamespace(cluster.namespace());
    sets.withName(cluster.name()).edit(set -> armed(set, incident));
    client.pods().inNamespace(cluster.namespace()).withName(survivor).delete();
    return resize(cluster, seen, OrdinalWindow.only(cluster.ordinalOf(survivor).orElseThrow()));
  }

  private static StatefulSet armed(StatefulSet set, String incident) {
    set.getMetadata().getAnnotations().put("operator.etcd.io/force-new-cluster", incident);
    set.getSpec()
        .getTemplate()
        .getSpec()
        .getContainers()
        .get(0)
        .getArgs()
        .add("--force-new-cluster");
    return set;
  }

  @Override
  public Fact<Optional<RestoreView>> find(ClusterRef cluster) {
    return Fact.known(made);
  }

  @Override
  public Outcome restore(ClusterRef cluster, StatefulSetView seen, RestoreOrder order) {
    made =
        Optional.of(
            new RestoreView(
                cluster.name() + "-restore",
                "never-made",
                order.directory(),
                RestoreView.State.SUCCEEDED,
                Optional.empty(),
                false,
                ""));
    return Outcome.done();
  }

  @Override
  public Outcome mark(ClusterRef cluster, List<VolumeMark> marks) {
    return restoration.mark(cluster, marks);
  }

  @Override
  public Outcome discard(ClusterRef cluster, String uid) {
    made = Optional.empty();
    return Outcome.done();
  }
}
