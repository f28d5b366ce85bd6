package dev.requorum.fabric8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Announcer;
import dev.requorum.ports.AnnouncerContract;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import io.fabric8.kubernetes.api.model.Event;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Announcements as Kubernetes Events")
class Fabric8AnnouncerTest extends AnnouncerContract {

  private static final Instant AT = Instant.parse("2026-01-31T12:00:00.5Z");
  private static final Announcement STARTED =
      new Announcement("i1-started", false, Reason.RECOVERY_STARTED, "m", AT);

  @Override
  protected Announcer announcer() {
    return new Fabric8Announcer(ControlPlane.shared().operator(), "requorum-0");
  }

  @Override
  protected ClusterRef newCluster() {
    return Kubectl.newCluster();
  }

  @Override
  protected List<Seen> seen(ClusterRef cluster) {
    List<Event> events = new Kubectl(cluster).list(Event.class);
    return events.stream()
        .map(e -> new Seen("Warning".equals(e.getType()), e.getReason(), e.getMessage()))
        .toList();
  }

  @Test
  @DisplayName("An Event names the EtcdCluster, the time of the announcement, and its sender")
  void event() {
    Kubectl kubectl = new Kubectl(newCluster());
    announcer().announce(kubectl.cluster(), STARTED);

    assertThat(kubectl.list(Event.class))
        .singleElement()
        .returns("EtcdCluster", event -> event.getInvolvedObject().getKind())
        .returns("demo", event -> event.getInvolvedObject().getName())
        .doesNotReturn(null, event -> event.getInvolvedObject().getUid())
        .returns("requorum", event -> event.getSource().getComponent())
        .returns("requorum", Event::getReportingComponent)
        .returns("requorum-0", Event::getReportingInstance)
        .returns("2026-01-31T12:00:00Z", Event::getFirstTimestamp);
  }

  @Test
  @DisplayName("It fails without a cluster, and is made again for a new one of the same name")
  void recreated() {
    ClusterRef cluster = newCluster();
    announcer().announce(cluster, STARTED);
    new Kubectl(cluster).etcdCluster().delete();
    Announcer next = announcer();
    assertThatThrownBy(() -> next.announce(cluster, STARTED)).isInstanceOf(PortFailure.class);

    new Kubectl(cluster).etcdCluster().create();
    next.announce(cluster, STARTED);
    assertThat(seen(cluster)).hasSize(2);
  }
}
