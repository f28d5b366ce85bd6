package dev.requorum.resources.backup;

import dev.requorum.core.backup.SegmentName;
import dev.requorum.fabric8.backup.BackupPodSettings;
import dev.requorum.fabric8.backup.HistoryContainer;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.fabric8.task.Task;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.jetcd.TlsIdentities;
import dev.requorum.jetcd.Tokens;
import dev.requorum.ports.PortFailure;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.Ownership;
import dev.requorum.resources.objects.ShortHash;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplate;
import io.fabric8.kubernetes.api.model.PodTemplateBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the PodTemplate {@code <name>-backups}, from which {@code deploy/kubectl-requorum} creates
 * the pod that lists backups, and {@code <name>-history} for the pod that reads the log. They are
 * not in the status, because the right to write a status would then be a right to have any pod
 * created.
 *
 * <p>RBAC: {@code podtemplates} get, create, patch.
 */
record ListingTemplate(ApiServer api, String image) {

  /** The uid and the generation of the EtcdCluster, with a slash between them. */
  private static final String MADE_FOR = "operator.etcd.io/made-for";

  private static final String HASH = "operator.etcd.io/template-hash";
  private static final Logger LOG = LoggerFactory.getLogger(ListingTemplate.class);

  /** Writes what has changed. A failure is only logged: no backup depends on the template. */
  void keep(EtcdCluster cluster) {
    if (ManifestBackups.obstacle(cluster).isPresent()) {
      return;
    }
    try {
      write(cluster, wanted(cluster, Task.LISTING, ListingPodCommand.pod(cluster, image)));
      BackupPodSettings settings =
          ManifestBackups.of(cluster)
              .orElseThrow()
              .podSettings(TlsIdentities.none(), Tokens.none());
      if (settings.files().logged()) {
        var reader =
            new HistoryContainer(
                settings,
                cluster.backupRecord(),
                SegmentName.timelines(cluster.ref(), cluster.uid()));
        write(
            cluster,
            wanted(
                cluster,
                Task.HISTORY,
                ListingPodCommand.pod(cluster, Task.HISTORY, pod -> reader.in(pod, image))));
      }
    } catch (PortFailure e) {
      LOG.atWarn()
          .addKeyValue("cluster", cluster.ref().toString())
          .log(
              "the template for kubectl requorum backups or history is not written: {}",
              e.getMessage());
    }
  }

  private void write(EtcdCluster cluster, PodTemplate wanted) {
    ObjectMeta ours = wanted.getMetadata();
    String what = "write " + Owners.describe(wanted);
    Optional<PodTemplate> live = api.find(PodTemplate.class, ours.getNamespace(), ours.getName());
    if (live.isPresent()
        && !Ownership.isOwned(cluster, live.get())
        && !Ownership.isLeft(cluster, live.get())) {
      throw new PortFailure(what, Ownership.nameTaken(live.get()));
    }
    var noted = live.map(found -> found.getMetadata().getAnnotations()).orElse(Map.of());
    if (!noted.entrySet().containsAll(ours.getAnnotations().entrySet())) {
      api.call(what, ApiServer.resource(api.client(), wanted).forceConflicts()::serverSideApply);
    }
  }

  private static PodTemplate wanted(EtcdCluster cluster, Task kind, Pod pod) {
    String hash = ShortHash.of(TaskJson.write(pod));
    ObjectMeta metadata = Ownership.metadata(cluster, kind.podName(cluster.name()));
    metadata.setAnnotations(
        Map.of(MADE_FOR, cluster.uid() + "/" + cluster.getMetadata().getGeneration(), HASH, hash));
    return new PodTemplateBuilder()
        .withMetadata(metadata)
        .withTemplate(new PodTemplateSpec(pod.getMetadata(), pod.getSpec()))
        .build();
  }
}
