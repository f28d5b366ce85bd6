package dev.requorum.operator.fleet;

import dev.requorum.resources.objects.Ownership;
import dev.requorum.resources.world.OperatorWorld;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Lets each backup pod of a namespace succeed after a while. */
record PlayedBackupPods(String namespace, Duration duration) implements ResourceEventHandler<Pod> {

  static void play(String namespace, Duration duration) {
    var pods = OperatorWorld.shared().admin().pods().inNamespace(namespace);
    pods.withoutLabel(Ownership.CONTROLLER).inform(new PlayedBackupPods(namespace, duration));
  }

  @Override
  public void onAdd(Pod pod) {
    String owner = pod.getMetadata().getOwnerReferences().get(0).getName();
    var backup = new PlayedBackup(new TestCluster(OperatorWorld.shared(), namespace, owner));
    CompletableFuture.delayedExecutor(duration.toMillis(), TimeUnit.MILLISECONDS)
        .execute(() -> backup.succeed(1000));
  }

  @Override
  public void onUpdate(Pod before, Pod now) {}

  @Override
  public void onDelete(Pod pod, boolean unknown) {}
}
