package dev.requorum.fabric8;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hashing;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Announcer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;

/**
 * Publishes announcements as Kubernetes Events on the EtcdCluster.
 *
 * <p>The name of an Event follows from the cluster's uid and the announcement's key, so no process
 * can create it twice. The API server forgets Events, by default after an hour. This process still
 * remembers its last {@value #REMEMBERED} announcements then.
 *
 * <p>RBAC: {@code etcdclusters} get; {@code events} create.
 */
public final class Fabric8Announcer implements Announcer {

  private static final int REMEMBERED = 1024;
  private static final String COMPONENT = "requorum";

  private record Made(ClusterRef cluster, String key) {}

  private final ApiServer api;
  private final String instance;
  private final boolean onStatefulSets;
  private final Cache<Made, Boolean> made =
      CacheBuilder.newBuilder().maximumSize(REMEMBERED).build();

  /** {@code instance} names this process of the operator, for example by its pod. */
  public Fabric8Announcer(KubernetesClient client, String instance) {
    this(client, instance, false);
  }

  private Fabric8Announcer(KubernetesClient client, String instance, boolean onStatefulSets) {
    this.api = new ApiServer(client);
    this.instance = instance;
    this.onStatefulSets = onStatefulSets;
  }

  /** For clusters without an EtcdCluster: the Events are on their StatefulSets. */
  public static Fabric8Announcer onStatefulSets(KubernetesClient client, String instance) {
    return new Fabric8Announcer(client, instance, true);
  }

  @Override
  public void announce(ClusterRef cluster, Announcement announcement) {
    Made mark = new Made(cluster, announcement.key());
    if (made.getIfPresent(mark) != null) {
      return;
    }
    ClusterReader objects = new ClusterReader(api, cluster);
    String kind = onStatefulSets ? "StatefulSet" : "EtcdCluster";
    String what = "announce " + announcement.reason().word() + " on " + kind + " " + cluster;
    HasMetadata subject =
        (onStatefulSets ? objects.statefulSet() : objects.etcdCluster())
            .orElseThrow(() -> new PortFailure(what, "it does not exist"));
    api.create(what, event(subject, announcement));
    made.put(mark, true);
  }

  private Event event(HasMetadata subject, Announcement announcement) {
    String at = announcement.at().toString();
    String identity = subject.getMetadata().getUid() + "/" + announcement.key();
    var hash = Hashing.sha256().hashString(identity, StandardCharsets.UTF_8);
    return new EventBuilder()
        .withNewMetadata()
        .withName("%s.%.16s".formatted(subject.getMetadata().getName(), hash))
        .withNamespace(subject.getMetadata().getNamespace())
        .endMetadata()
        .withNewInvolvedObject()
        .withApiVersion(subject.getApiVersion())
        .withKind(subject.getKind())
        .withNamespace(subject.getMetadata().getNamespace())
        .withName(subject.getMetadata().getName())
        .withUid(subject.getMetadata().getUid())
        .endInvolvedObject()
        .withType(announcement.warning() ? "Warning" : "Normal")
        .withReason(announcement.reason().word())
        .withMessage(announcement.message())
        .withFirstTimestamp(at)
        .withLastTimestamp(at)
        .withCount(1)
        .withNewSource(COMPONENT, null)
        .withReportingComponent(COMPONENT)
        .withReportingInstance(instance)
        .build();
  }
}
