package dev.requorum.operator;

import dev.requorum.resources.objects.ClusterObjects;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.Cloner;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.processing.event.rate.LinearRateLimiter;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/** Makes controllers that can be started and stopped alone. No namespaces means all. */
record Controllers(KubernetesClient client, Set<String> namespaces, ExecutorService threads) {

  /**
   * The limit for one resource. It is far above what a recovery needs. It protects the API server
   * from a cluster whose objects change all the time, such as when two controllers fight over them.
   */
  private static final int ROUNDS_PER_PERIOD = 20;

  private static final Duration PERIOD = Duration.ofSeconds(1);
  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
  private static final Duration LONGEST_RETRY = Duration.ofSeconds(30);
  private static final Duration THREADS_LIMIT = Duration.ofSeconds(2);

  /** A watch that fails ends the start at once, so this only ends a start that hangs. */
  private static final Duration FIRST_LIST_LIMIT = Duration.ofMinutes(10);

  /** Nothing here changes an object of the cache, so no round needs a copy. */
  private static final Cloner UNCHANGED =
      new Cloner() {
        @Override
        public <R extends HasMetadata> R clone(R object) {
          return object;
        }
      };

  /** Makes a controller without starting it. {@code events} sets its name and its filters. */
  <R extends HasMetadata> Operator of(
      Reconciler<R> reconciler, Consumer<ControllerConfigurationOverrider<R>> events) {
    Operator operator =
        new Operator(
            service ->
                service
                    .withKubernetesClient(client)
                    .withCloseClientOnStop(false)
                    .withResourceCloner(UNCHANGED)
                    .withExecutorService(threads)
                    .withCacheSyncTimeout(FIRST_LIST_LIMIT)
                    .withReconciliationTerminationTimeout(THREADS_LIMIT));
    operator.register(reconciler, controller -> events.accept(configure(controller)));
    return operator;
  }

  private <R extends HasMetadata> ControllerConfigurationOverrider<R> configure(
      ControllerConfigurationOverrider<R> controller) {
    if (!namespaces.isEmpty()) {
      controller.settingNamespaces(namespaces);
    }
    return controller
        .withFieldManager(ClusterObjects.FIELD_MANAGER)
        .withRateLimiter(new LinearRateLimiter(PERIOD, ROUNDS_PER_PERIOD))
        .withRetry(
            new GenericRetry()
                .withoutMaxAttempts()
                .setInitialInterval(FIRST_RETRY.toMillis())
                .setIntervalMultiplier(2)
                .setMaxInterval(LONGEST_RETRY.toMillis()));
  }
}
