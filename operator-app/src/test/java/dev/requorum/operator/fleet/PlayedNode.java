package dev.requorum.operator.fleet;

import static dev.requorum.resources.world.OperatorWorld.patchStatus;

import dev.requorum.resources.objects.Ownership;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.Binding;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Plays scheduler, volume binder and kubelet of one node. Members run as soon as they are made. */
final class PlayedNode implements AutoCloseable, ResourceEventHandler<HasMetadata> {

  private static final String READY = "conditions: [{type: Ready, status: 'True'}]";
  private static final String RUNNING =
      """
      phase: Running, podIP: %1$s, podIPs: [{ip: %1$s}],
      containerStatuses: [{name: etcd, ready: true, state: {running: {startedAt: '%2$s'}}}],
      """;

  private final OperatorWorld world = OperatorWorld.shared();
  private final ExecutorService threads = Executors.newFixedThreadPool(16);
  private final String namespace;
  private final List<SharedIndexInformer<?>> watches;

  /** The node is named like the namespace. */
  PlayedNode(String namespace) {
    this.namespace = namespace;
    world.add(null, Node.class, namespace, "status: {%s}".formatted(READY));
    var members = world.admin().pods().inNamespace(namespace).withLabel(Ownership.CONTROLLER);
    var claims = world.admin().persistentVolumeClaims().inNamespace(namespace);
    watches = List.of(members.inform(this), claims.inform(this));
  }

  private void run(HasMetadata pod) {
    String member = pod.getMetadata().getName();
    world.add(namespace, Binding.class, member, "target: {name: %s}".formatted(namespace));
    String[] parts = member.split("-");
    String ip = PlayedMembers.address(Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
    patchStatus(world.admin().resource(pod), RUNNING.formatted(ip, Instant.now()) + READY);
  }

  void failReadiness(String member) {
    patchStatus(
        world.admin().pods().inNamespace(namespace).withName(member),
        "conditions: [{type: Ready, status: 'False'}]");
  }

  private void bind(PersistentVolumeClaim claim) {
    claim.getSpec().setVolumeName("pv-" + claim.getMetadata().getUid());
    claim.getMetadata().setResourceVersion(null);
    world.admin().resource(claim).update();
    patchStatus(world.admin().resource(claim), "phase: Bound, capacity: {storage: 5Gi}");
  }

  @Override
  public void onAdd(HasMetadata made) {
    threads.execute(
        made instanceof PersistentVolumeClaim claim ? () -> bind(claim) : () -> run(made));
  }

  @Override
  public void onUpdate(HasMetadata before, HasMetadata now) {}

  @Override
  public void onDelete(HasMetadata object, boolean unknown) {}

  @Override
  public void close() {
    watches.forEach(SharedIndexInformer::close);
    threads.shutdownNow();
  }
}
